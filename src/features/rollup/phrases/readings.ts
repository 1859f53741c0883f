/** The claims and values of a rollup. They read what its figure shows. */
import { wholeDollar } from '../../../core/kernel/assets.ts';
import { furthestReplica } from '../../../session/frames/furthest.ts';
import type { LabPhrase, LabPhrases } from '../../../session/run/lab-phrases.ts';
import type { ClaimedRoots } from '../game/bisection.ts';
import { limits } from '../model/bridge/limits.ts';
import { type BatchStatus, batchStatusAt } from '../service/batch-status.ts';

const names = { sequencer: 'the sequencer', watcher: 'the challenger' } as const;
const sides = ['sequencer', 'watcher'] as const;

export function parts(figure: string): readonly string[] {
  if (figure !== 'dispute' && figure !== 'unwatched') return [];
  return ['status', 'Alice', 'Bob', ...Object.values(names), 'the main ledger', 'start', 'middle', 'end'];
}

export const claims: LabPhrases['claims'] = [
  statusPhrase('the batch waits', ({ batch }) => batch === 'waits'),
  ...(['disputed', 'final', 'taken back'] as const).map((state) =>
    statusPhrase(`the batch is ${state}`, ({ batch }) => batch === state),
  ),
  statusPhrase('a disputed step is false', ({ searches }) => {
    const latest = searches.at(-1);
    return latest !== undefined && isAgreed(latest.low) && !isAgreed(latest.high);
  }),
];

export const values: LabPhrases['values'] = [
  statusPhrase('ticks left', ({ batch, window }) => (batch === 'waits' || batch === 'disputed' ? window : 0)),
  statusPhrase('steps of the batch', ({ searches }) => searches.at(-1)?.steps ?? null),
  statusPhrase('first disputed step', ({ searches }) => {
    const latest = searches.at(-1);
    return latest === undefined ? null : latest.low.step + 1;
  }),
  statusPhrase('middle step', ({ searches }) => searches.at(-1)?.middle?.step ?? null),
  statusPhrase('last disputed step', ({ searches }) => searches.at(-1)?.high.step ?? null),
  statusPhrase('halvings', ({ searches }) => Math.max(0, searches.length - 1)),
  ...sides.flatMap((side) => [
    statusPhrase(`balance of Alice by ${names[side]}`, ({ searches }) => {
      const roots = searches.at(-1)?.high;
      return inUsd(roots?.alice[roots[side]]);
    }),
    statusPhrase(`bond of ${names[side]}`, () =>
      inUsd(side === 'watcher' ? limits.challengerBond : limits.sequencerBond),
    ),
    statusPhrase(`gain of ${names[side]}`, ({ end }) => inUsd(end?.gains[side])),
  ]),
  statusPhrase('gain of Alice', ({ end }) => inUsd(end?.gains.alice)),
];

function statusPhrase<Result>(form: string, read: (status: BatchStatus) => Result): LabPhrase<Result> {
  return {
    form,
    example: form,
    of: (_, run, cursor) => read(batchStatusAt(run, cursor, furthestReplica(run.frame(cursor)))),
  };
}

function isAgreed({ sequencer, watcher }: ClaimedRoots): boolean {
  return sequencer === watcher;
}

function inUsd(amount: bigint | undefined): number | null {
  return amount === undefined ? null : Number(amount) / Number(wholeDollar);
}
