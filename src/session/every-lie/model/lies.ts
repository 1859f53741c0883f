/** Lists the ways in which a liar can share out its two proposals and its silence among the receivers. */
import { type ChoiceAnswer, isSide, type LiarChoice, type OptionId } from '../../frames/liar-choice.ts';
import { lieLimits } from './limits.ts';

export interface LieList {
  /** The lies that tell everybody the same come first in a sample, and are always part of it. */
  readonly answers: readonly ChoiceAnswer[];
  readonly isSample: boolean;
}

/** True for a proposal with two values, which is what a table varies. */
export function isVaried({ kind, options }: Pick<LiarChoice, 'kind' | 'options'>): boolean {
  return kind === 'proposal' && options.filter((option) => isSide(option) && !option.cannot).length === 2;
}

/**
 * Each answer stands, so its run stops at no further choice and can end in only one way. There are none if
 * the cluster is too large to try them.
 */
export function listLies({ liar, about, options, receivers }: LiarChoice, seed: number): LieList {
  const possible = options.filter((option) => !option.cannot && (isSide(option) || option.id === 'silence'));
  const ids = possible.map(({ id }) => id);
  const isSample = ids.length ** receivers.length > lieLimits.lies;
  if (receivers.length > lieLimits.receivers) return { answers: [], isSample };
  const rows = isSample ? drawRows(ids, receivers.length, seed) : listRows(ids, receivers.length);
  const answers = rows.map((row): ChoiceAnswer => {
    const hears = Object.fromEntries(
      receivers.map(({ replica }, index) => [replica, row[index] as OptionId]),
    );
    return { liar, about, hears, stands: true, bindsFellows: true };
  });
  return { answers, isSample };
}

type Row = readonly OptionId[];

function listRows(ids: Row, length: number): readonly Row[] {
  if (length === 0) return [[]];
  const rests = listRows(ids, length - 1);
  return ids.flatMap((id) => rests.map((rest) => [id, ...rest]));
}

function drawRows(ids: Row, length: number, seed: number): readonly Row[] {
  const draw = createDraw(seed);
  const size = Math.min(lieLimits.lies, Math.floor(lieLimits.work / length ** 2));
  const uniform = ids.map((id): Row => Array.from({ length }, () => id));
  const rows = new Map(uniform.map((row) => [row.join(), row]));
  for (let count = 0; count < lieLimits.draws && rows.size < size; count++) {
    const row = Array.from({ length }, () => ids[draw(ids.length)] as OptionId);
    rows.set(row.join(), row);
  }
  return [...rows.values()];
}

/** A linear congruential generator, of which only the high bits are used. */
function createDraw(seed: number): (below: number) => number {
  let state = seed >>> 0;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}
