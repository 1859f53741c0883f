/** Ticks the checklist at one moment, and says whether the try is over. */

import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import { requireLine, singleLine } from '../../script/model/lines.ts';
import { claimHolds, fillBlanks } from '../../script/service/script-state.ts';
import { type ChecklistItem, hasContradiction, type ReceivedStatement } from '../model/challenge-state.ts';
import { type GameState, hidesLiar } from './state.ts';

/** Statements are looked for in this many events. The first slot is over long before. */
const MAX_EVENTS = 200;

export async function judgeGame(before: GameState): Promise<GameState> {
  const game = hidesLiar(before) ? withEvidence(before) : before;
  const { challenge, scene, elapsed } = game;
  const isEnd = elapsed >= challenge.endMs * 1000;
  const ticks: ChecklistItem['state'][] = [];
  for (const [at, { claim }] of challenge.goal.entries()) {
    const isLatched = claim.key === 'once' && game.ticks[at] === 'done';
    const isDone = isLatched || ((isEnd || claim.key !== 'at the end') && (await claimHolds(scene, claim)));
    ticks.push(isDone ? 'done' : isEnd || claim.key === 'always' ? 'lost' : 'open');
  }
  const lost = challenge.goal[ticks.indexOf('lost')];
  if (lost === undefined)
    return ticks.includes('open') ? { ...game, ticks } : recordGoalReached({ ...game, ticks });
  const explain = singleLine(lost.label.lines, 'explain');
  const explained = explain && (await fillBlanks(scene, explain));
  // That sentence is in English.
  const lateLie = challenge.language === undefined ? game.lateLie : undefined;
  const says = [explained, lateLie].join(' ').trim();
  return { ...game, ticks, outcome: 'failed', says: says || null };
}

/** The same acts in another order or at other moments are no new try. */
async function recordGoalReached(game: GameState): Promise<GameState> {
  const { challenge, moves, liars, turns } = game;
  const acts = JSON.stringify([...new Set(moves)].sort());
  if (game.counted.some((score) => score.acts === acts)) return { ...game, outcome: 'again', says: null };
  const counted = [...game.counted, { acts, liars: liars.length, moves: moves.length, turns: turns.length }];
  if (counted.length < challenge.tries) return { ...game, counted, outcome: 'tried', says: null };
  const says = await fillBlanks(game.scene, requireLine(challenge.head, 'success'));
  return { ...game, counted, outcome: 'solved', says };
}

/** The goal of a hidden liar reads the evidence by these names. */
function withEvidence(game: GameState): GameState {
  const { scene, asked, isCaught } = game;
  const statements = statementsTo(scene.run, asked, scene.cursor, game.statements);
  const names = new Map(scene.names)
    .set('asked', asked.length)
    .set('contradictions', Number(hasContradiction(statements)))
    .set('caught', Number(isCaught));
  return { ...game, statements, scene: { ...scene, names } };
}

/** Adds the first proposal or vote that some replicas have received from each other one. */
function statementsTo(
  run: PageRun,
  replicas: readonly ReplicaId[],
  cursor: number,
  known: readonly ReceivedStatement[],
): readonly ReceivedStatement[] {
  const { manifest } = run.assembly;
  const types = manifest.messages
    .filter(({ hue }) => hue === 'proposal' || hue === 'vote1')
    .map(({ type }) => type);
  const found = [...known];
  for (const event of run.recording.slice(0, Math.min(cursor, MAX_EVENTS))) {
    if (event.kind !== 'replica' || event.input.kind !== 'message' || !replicas.includes(event.replica))
      continue;
    const { from, message } = event.input.envelope;
    const { type, view, slot, digest } = manifest.summary(message);
    if (typeof from !== 'number' || !types.includes(type) || view !== 0 || slot === null || digest === null)
      continue;
    if (found.some((statement) => statement.from === from && statement.to === event.replica)) continue;
    const payment = run.frame(event.index + 1).payments[digest] ?? 'nothing';
    const letter = run.recording.log.values.letterAt(digest, cursor);
    found.push({ from, to: event.replica, slot, digest, letter, payment });
  }
  return found;
}
