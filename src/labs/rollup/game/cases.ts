/** The same story in each kind of rollup, played to its end by an able challenger. */
import type { Story } from '../model/play/stories.ts';
import { compareWords } from '../text/compared.ts';
import type { RollupDeed } from '../text/rollup.ts';
import { type End, startGame } from './game.ts';

export type Kind = keyof typeof compareWords.kinds;
export type Case = keyof typeof compareWords.cases;

export interface Played {
  readonly kind: Kind;
  readonly deeds: readonly RollupDeed[];
  readonly end: End;
  /** The tick in which the first withdrawal was paid. */
  readonly paid: number | undefined;
}

export function playCases(what: Case): readonly Played[] {
  return (Object.keys(compareWords.kinds) as Kind[]).map((kind) => playCase(kind, what));
}

export function playCase(kind: Kind, what: Case): Played {
  const story: Story = {
    ...(kind !== 'rollup' && { type: kind }),
    ...(what !== 'honest' && { steals: true, hidesData: 'always' }),
  };
  const game = startGame('hidden-data', 'watcher', 8, story);
  const deeds: RollupDeed[] = [];
  while (game.moment.end === null) {
    const [first = 'next'] = game.moment.choices;
    const trusts =
      first === 'demand' ? what === 'unasked' : first === 'challenge' && kind === 'simulated-validity';
    game.choose(trusts ? 'trust' : first === 'right' ? 'rest' : first);
    deeds.push(...game.moment.deeds.filter(({ did }) => did !== 'halve'));
  }
  return { kind, deeds, end: game.moment.end, paid: game.moment.reached.paid };
}
