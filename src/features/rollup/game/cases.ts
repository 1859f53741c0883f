/** The same story in each kind of rollup, played to its end by an able challenger. */
import type { RollupScript } from '../model/play/scripts.ts';
import { compareWords } from '../text/compared.ts';
import type { RollupEvent } from '../text/rollup.ts';
import { bestChoice, type End, startGame } from './game.ts';

export type Kind = keyof typeof compareWords.kinds;
export type ComparedCase = keyof typeof compareWords.cases;

export interface CaseResult {
  readonly kind: Kind;
  readonly events: readonly RollupEvent[];
  readonly end: End;
  /** The tick in which the first withdrawal was paid. */
  readonly paid: number | undefined;
}

export function playCases(what: ComparedCase): readonly CaseResult[] {
  return (Object.keys(compareWords.kinds) as Kind[]).map((kind) => playCase(kind, what));
}

export function playCase(kind: Kind, what: ComparedCase): CaseResult {
  const story: RollupScript = {
    ...(kind !== 'rollup' && { type: kind }),
    ...(what !== 'honest' && { steals: true, hidesData: 'always' }),
  };
  const game = startGame('hidden-data', 'watcher', 8, story);
  const events: RollupEvent[] = [];
  while (game.moment.end === null) {
    const first = bestChoice(game.moment);
    const trusts =
      first === 'demand' ? what === 'unasked' : first === 'challenge' && kind === 'simulated-validity';
    game.choose(trusts ? 'trust' : first);
    events.push(...game.moment.events.filter(({ did }) => did !== 'halve'));
  }
  return { kind, events, end: game.moment.end, paid: game.moment.reached.paid };
}
