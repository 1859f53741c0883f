/**
 * `play` for a challenge file: its solution and misconceptions, doing nothing, a search, and a class's seeds.
 */

import { type Cli, exit } from '../../../../cli/cli.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { readChallenge } from '../../../course/challenges/model/challenge.ts';
import { NEXT_TRY } from '../../../course/challenges/model/challenge-state.ts';
import type { TryAnswer } from '../../../course/challenges/model/presentation.ts';
import { compareScores, scoreWords } from '../../../course/challenges/model/score.ts';
import {
  SAME_FOR_ALL,
  type SeedTrial,
  seedSummary,
  seedWarnings,
  turnsToCopy,
} from '../../../course/challenges/model/seed-trial.ts';
import { beginGame } from '../../../course/challenges/service/begin.ts';
import { buildChecklist } from '../../../course/challenges/service/describe-game.ts';
import { answerTry } from '../../../course/challenges/service/explain/answer.ts';
import { playingShot } from '../../../course/challenges/service/explain/shots.ts';
import { rehearse, runRehearsal } from '../../../course/challenges/service/play-solution.ts';
import { beatPar } from '../../../course/challenges/service/search.ts';
import { isSameForAll, trySeed } from '../../../course/challenges/service/seeds.ts';
import { computeScore, type GameState } from '../../../course/challenges/service/state.ts';
import { describeDetails } from '../../../course/lessons/model/describe-details.ts';
import { limits } from '../../../course/script/model/limits.ts';
import type { ScriptLine } from '../../../course/script/model/lines.ts';
import { expectedError } from '../../../course/script/model/mistake.ts';
import { atLine } from '../../../course/script/service/at-line.ts';
import { createBudget } from '../../../course/script/service/budget.ts';
import { onOneLine } from '../../grading/model/reports.ts';

const MARKS = { done: '[x]', open: '[ ]', lost: '[-]' } as const;
const OUTCOMES = { idle: 'doing nothing solves it', unsolved: 'no solution was found', mistake: '' } as const;

/** @param search how many tries may look for a better score than the par */
export async function playChallenge(cli: Cli, text: string, seed: number | undefined, search: number) {
  const challenge = readChallenge({ id: '', text });
  const { title } = challenge;
  const begun = await beginGame(challenge, seed);
  const { task, how, hints } = begun.words;
  cli.out(`${[title, task, how, ...hints.map((hint) => `Hint: ${hint}`)].filter(Boolean).join('\n')}\n`);
  const details = describeDetails((await playingShot(begun)).focus);
  if (details !== null) cli.out(`${details}\n`);
  let code: number = exit.asExpected;
  for await (const fault of checkSections(cli, begun, search)) {
    cli.err(`${fault}\n`);
    code = exit.notAsExpected;
  }
  return code;
}

/** Plays and prints the sections. A try that meets its limit ends the check, because the others would too. */
async function* checkSections(cli: Cli, begun: GameState, search: number): AsyncGenerator<string, void> {
  const { par, solution, misconceptions } = begun.challenge;
  const { spend } = createBudget('check');
  const limit = `a try of at most ${groupDigits(limits.tryEvents)} events`;
  for (const section of [solution ?? [], misconceptions].flat()) {
    const { game, hopeless } = await print(cli, begun, section);
    const [isSolved, at] = [game.outcome === 'solved', `at line ${section.line}`];
    if (game.isCutOff) return yield `expected ${limit}, found more (lower "end:" or the replicas), ${at}`;
    await atLine(section, () => spend(game.events));
    if (section === solution && hopeless !== null)
      yield `expected a solution that is never called hopeless, found that ${hopeless}`;
    if (section !== solution) {
      if (isSolved) yield `expected a misconception that fails, found that it solves, ${at}`;
    } else if (!isSolved || compareScores(computeScore(game), par) !== 0)
      yield `expected a solution with ${scoreWords(par)}, found ${result(game)}, ${at}`;
    else if (await isSameForAll(game)) cli.out(`\n${SAME_FOR_ALL}\n`);
  }
  const idle = await runRehearsal(begun);
  if (idle.isCutOff) cli.out(`\nDoing nothing: ${idle.says}\n`);
  if (idle.outcome === 'solved') yield 'doing nothing solves the challenge';
  const showTry = (number: number) => cli.showStatus?.(() => `Try ${number} of ${search} to beat the par…`);
  const better = search > 0 ? await beatPar(begun, search, showTry) : null;
  if (better !== null) yield `${scoreWords(computeScore(better))} beat the par: ${better.turns.join('; ')}`;
  else if (search > 0) cli.out(`\nNone of ${groupDigits(search)} tries beats the par.\n`);
}

/** Plays the seed of each name, and prints what is unfair. */
export async function playSeeds(cli: Cli, text: string, names: readonly string[], tries: number) {
  const challenge = readChallenge({ id: '', text });
  if (challenge.seed !== 'by name')
    throw expectedError('"seed: by name" for the seeds of a class', challenge.seed, challenge.head.line);
  await beginGame(challenge);
  const trials: SeedTrial[] = [];
  cli.out(`${challenge.title}\n`);
  for (const name of names) {
    cli.showStatus?.(() => `Tested ${trials.length} of ${names.length} seeds.`);
    const trial = await trySeed(challenge, name, turnsToCopy(trials), tries);
    trials.push(trial);
    if (trial.outcome !== 'solved')
      cli.out(`  ${onOneLine(name)} (seed ${trial.seed}): ${trial.problem ?? OUTCOMES[trial.outcome]}\n`);
  }
  const warnings = seedWarnings(trials, tries);
  cli.out(`${seedSummary(trials)}\n`);
  for (const warning of warnings) cli.err(`${onOneLine(warning.text)}\n`);
  return warnings.length === 0 ? exit.asExpected : exit.notAsExpected;
}

interface PlayedSection {
  readonly game: GameState;
  /** Where an explanation first says that the try can no longer succeed. */
  readonly hopeless: string | null;
}

/** Prints each turn, and each explanation after the turn at which the page first shows it. */
async function print(cli: Cli, begun: GameState, section: ScriptLine): Promise<PlayedSection> {
  cli.out(`\n${section.text}\n`);
  let game = begun;
  let earlier: GameState[] = [];
  let shown: TryAnswer | null = null;
  let hopeless: string | null = null;
  for await (game of listGames(begun, section)) {
    cli.out(await formatGameState(game));
    if (game.turns.at(-1) === NEXT_TRY) earlier = [];
    const answer = await answerTry(game, earlier);
    earlier.push(game);
    if (answer !== null && answer.line !== shown?.line) cli.out(formatAnswer(answer, game));
    if (answer !== null && game.outcome === null)
      hopeless ??= `an explanation does so ${describeMoment(game)}, at line ${answer.line}`;
    shown = answer;
  }
  cli.out(`  ${result(game)}\n`);
  return { game, hopeless };
}

async function* listGames(begun: GameState, section: ScriptLine): AsyncGenerator<GameState, void> {
  yield begun;
  yield* rehearse(begun, section);
}

function formatAnswer({ line, shot }: TryAnswer, { outcome }: GameState): string {
  const source = line === null ? 'The narrator explains' : `Explanation at line ${line}`;
  return `    ${source}${outcome === null ? ' (hopeless)' : ''}: ${shot.caption}\n`;
}

function describeMoment({ turns }: GameState): string {
  return turns.length === 0 ? 'at the start' : `after turn ${turns.length}`;
}

async function formatGameState(game: GameState): Promise<string> {
  const { turns, elapsed, scene, says } = game;
  const items = (await buildChecklist(game)).map(({ text, state }) => `${MARKS[state]} ${text}`);
  const when = `${groupDigits(Math.round(elapsed / 1000))} ms, event ${scene.cursor}`;
  const line = `  ${turns.at(-1) ?? 'Start'} (${when})  ${items.join('  ')}\n`;
  return says === null ? line : `${line}    ${says}\n`;
}

function result(game: GameState): string {
  return `${game.outcome === 'solved' ? 'solved' : 'not solved'} with ${scoreWords(computeScore(game))}`;
}
