/** Prints seeded tries with their answers. Its arguments are ids of challenges, and the number of tries. */
import type { TryAnswer } from '../../src/features/course/challenges/model/presentation.ts';
import type { GameState } from '../../src/features/course/challenges/service/state.ts';
import { challenge } from './challenges.ts';
import { playTries } from './tries.ts';

function listFacts({ scene: { run } }: GameState, cursor: number): string {
  const events = run.recording.slice(0, cursor).filter(({ kind }) => kind === 'replica');
  const { replicas, clients, broken } = run.frame(cursor);
  const states = replicas.map(({ id, status, behaviour, glyph }) => {
    const decided = events
      .flatMap(({ replica, effects }) => (replica === id ? effects : []))
      .filter(({ kind }) => kind === 'commit')
      .map(({ digest }) => run.recording.log.values.letterAt(digest, cursor) ?? '-');
    const faults = [status, behaviour].filter((word) => word !== 'up' && word !== 'honest');
    return [`R${id}`, ...faults, `view ${glyph?.view ?? '?'}`, `[${decided.slice(0, 8)}]`].join(' ');
  });
  const requests = clients.flatMap(({ id, request }) => (request ? `${id} ${request.state}` : []));
  return [...states, ...requests, ...(broken ? [`violates ${broken.property}`] : [])].join('; ');
}

function printAnswer(heading: string, { shot, line, event }: TryAnswer, game: GameState): void {
  const source = line === null ? 'NARRATOR' : `line ${line}${shot.point ? ', with its point' : ''}`;
  console.log(`  ${heading} (${source}): ${shot.caption}`);
  if (event) console.log(`    Back to before ${event.name} (${event.ms} ms): ${listFacts(game, shot.to)}`);
}

const words = process.argv.slice(2);
const count = Number(words.find((word) => /^\d+$/.test(word)) ?? 20);
for (const id of words.filter((word) => /^[a-z][\w-]*$/.test(word)))
  for await (const { title, game, answer, early, balances } of playTries(challenge(id), count)) {
    console.log(`\n${id}, ${title}: ${game.turns.join('; ')}`);
    console.log(`  ${game.outcome} (${game.ticks}): ${listFacts(game, game.scene.cursor)}`);
    if (early) printAnswer(`Hopeless after turn ${early.game.turns.length}`, early.answer, game);
    if (answer === null) console.log(`  ${game.says} ${balances}`);
    else if (answer.line !== early?.answer.line) printAnswer('Answer', answer, game);
  }
