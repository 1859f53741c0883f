/** The checks that a composed payoff must pass before it is enforced or cleared. */
import { wholeBitcoin } from '../../../../core/kernel/assets.ts';
import { larger } from '../pricing/fixed-point.ts';
import { checkAsset } from './bounds.ts';
import type { IntRange } from './expression.ts';
import { type RefuseTerm, type TermPath, type TermRefusal, termLimits } from './limits.ts';
import { bitcoin, type Payoff } from './payoff.ts';
import { checkTest, hull, nothing, rangeOf } from './ranges.ts';

/** What the payments inside a part can come to. */
interface Extent {
  /** The most that they can be worth together, in units of USD times 10^8. */
  readonly worth: bigint;
  /** The first and the last time, or null without payments. */
  readonly times: IntRange | null;
}

interface Place {
  readonly path: TermPath;
  readonly depth: number;
  readonly time: bigint;
}

const none: Extent = { worth: 0n, times: null };

/** The first broken rule, or null if a contract with this payoff may start at time `now`. */
export function checkPayoff(payoff: Payoff, now: bigint): TermRefusal | null {
  const refusals: TermRefusal[] = [];
  const refuse: RefuseTerm = (rule, path, expected, found) => refusals.push({ rule, path, expected, found });
  const reading = { read: () => ({ low: 0n, high: termLimits.price }), refuse };
  let visited = 0;

  const visit = (node: Payoff, place: Place): Extent => {
    visited++;
    const { path, depth, time } = place;
    if (visited > termLimits.nodes) refuse('nodes', path, BigInt(termLimits.nodes), BigInt(visited));
    if (depth > termLimits.depth) refuse('depth', path, BigInt(termLimits.depth), BigInt(depth));
    if (refusals.length > 0) return none;
    const part = (name: string, of: Payoff, from = time) =>
      visit(of, { path: [...path, name], depth: depth + 1, time: from });
    const pair = (left: Extent, right: Extent) => together(left, right, path, refuse);
    switch (node.kind) {
      case 'zero':
        return none;
      case 'one':
        checkAsset(node.asset, [...path, 'asset'], refuse);
        return {
          worth: node.asset === bitcoin ? termLimits.price : wholeBitcoin,
          times: { low: time, high: time },
        };
      case 'scale': {
        const { low, high } = rangeOf(node.by, reading, [...path, 'by']);
        const inside = part('of', node.of);
        return checkExtent({ ...inside, worth: inside.worth * larger(high, -low) }, path, refuse);
      }
      case 'give':
        return part('of', node.of);
      case 'at':
        checkTime(node.time, time, now + termLimits.seconds, [...path, 'time'], refuse);
        return part('of', node.of, node.time);
      case 'cond':
        checkTest(node.test, reading, [...path, 'test']);
        return pair(part('yes', node.yes), part('no', node.no));
      case 'both':
        return pair(part('left', node.left), part('right', node.right));
      case 'best': {
        const all = pair(part('left', node.left), part('right', node.right));
        const { low, high } = all.times ?? nothing;
        if (low !== high) refuse('choice', path, low, high);
        return all;
      }
    }
  };
  visit(payoff, { path: [], depth: 1, time: now });
  return refusals[0] ?? null;
}

function checkTime(time: bigint, earliest: bigint, latest: bigint, path: TermPath, refuse: RefuseTerm): void {
  if (time < earliest) refuse('early', path, earliest, time);
  if (time > latest) refuse('late', path, latest, time);
}

function together(left: Extent, right: Extent, path: TermPath, refuse: RefuseTerm): Extent {
  const times = left.times && right.times ? hull([left.times, right.times]) : (left.times ?? right.times);
  return checkExtent({ worth: left.worth + right.worth, times }, path, refuse);
}

/** Refuses payments whose value in units of USD times 10^8 is no number of a contract. */
function checkExtent(extent: Extent, path: TermPath, refuse: RefuseTerm): Extent {
  if (extent.worth <= termLimits.number) return extent;
  refuse('number', path, termLimits.number / wholeBitcoin, extent.worth / wholeBitcoin);
  return none;
}
