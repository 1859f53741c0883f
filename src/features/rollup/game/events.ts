/** What a row did on the main ledger, for a sentence, and how far the payments of the rollup are then. */

import type { SentRow } from '../model/play/local-ledger.ts';
import { people } from '../model/play/people.ts';
import { isProved, type RollupScript } from '../model/play/scripts.ts';
import type { RollupLevel } from '../text/compared.ts';
import type { RollupEvent } from '../text/rollup.ts';
import { type Bisection, personOf } from './bisection.ts';

/**
 * Null for what needs no sentence.
 * @param search the one that the row may have ended
 */
export function eventOf(
  { row, code, event }: SentRow,
  search: Bisection | null,
  story: RollupScript,
): RollupEvent | null {
  if (row.kind === 'batch' && code !== 'OK')
    return { did: 'refuse', lacks: code === 'E_FORCED_SKIPPED' ? 'message' : 'data' };
  if (row.kind === 'attest') return { did: code === 'OK' ? 'proved' : 'unproved' };
  if (row.kind === 'challenge' && isProved(story)) return { did: 'no-challenge' };
  if (event === undefined) return null;
  // The operations of the rollup declare these members.
  const { winner, isFinal, account, amounts } = event as unknown as Members;
  switch (row.kind) {
    case 'batch':
      return { did: 'post', payments: Number(row.transactions), isHidden: story.type === 'validium' };
    case 'challenge':
      return { did: 'challenge', about: row.about === 'data' ? 'data' : 'root' };
    case 'answer':
      return { did: 'halve', step: search?.middle?.step ?? 0, isAgreed: row.answer === 'right' };
    case 'prove':
      return !search?.isOn
        ? { did: 'show' }
        : {
            did: 'judge',
            step: search.high.step,
            winner: winner === people.watcher ? 'watcher' : 'sequencer',
            isOutdated: story.judge === 'outdated',
          };
    case 'resolve':
      return { did: 'silent' };
    case 'finalise':
      return { did: isFinal ? 'final' : 'lapsed' };
    case 'force':
      return { did: 'hand-in' };
    case 'claim':
    case 'escape':
      return { did: 'pay', to: personOf(account), amount: amounts[0]?.[1] ?? 0n };
    default:
      return null;
  }
}

interface Members {
  readonly winner: number;
  readonly isFinal: boolean;
  readonly account: number;
  readonly amounts: readonly (readonly [asset: number, amount: bigint])[];
}

/** The ticks in which the payments reached each level. A refuted batch is no longer posted. */
export type FinalityTicks = Readonly<Partial<Record<RollupLevel, number>>>;

export function reachedAfter(
  reached: FinalityTicks,
  rollupEvent: RollupEvent | null,
  tick: number,
): FinalityTicks {
  switch (rollupEvent?.did) {
    case 'post':
      return { ...reached, posted: tick };
    case 'proved':
    case 'final':
      return { ...reached, final: tick };
    case 'pay':
      return { paid: tick, ...reached };
    case 'lapsed':
    case 'silent':
      return before(reached);
    case 'judge':
      return rollupEvent.winner === 'watcher' ? before(reached) : reached;
    default:
      return reached;
  }
}

function before({ posted: _posted, ...reached }: FinalityTicks): FinalityTicks {
  return reached;
}
