/** Branches and their differences as text. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import type { BranchDifference } from '../../../session/branches/compare.ts';
import {
  divergenceWords,
  type SideWords,
  WITH_AND_WITHOUT,
} from '../../../session/branches/text/differences.ts';
import type { Branch, RunInfo } from '../../../session/open/run-info.ts';
import { formatCount, inMs } from '../../format/names.ts';
import type { Beside } from '../state/tools.ts';

export function branchName({ id }: Pick<Branch, 'id'>): string {
  return `branch ${id}`;
}

/** "leaves branch 1 at 120 ms, event 50" */
export function forkWords({ from, forkedAt, forkedCursor }: Branch): string {
  if (from === null) return 'from the start';
  const time = forkedAt === null ? '' : `${inMs(forkedAt)}, `;
  return `leaves branch ${from} at ${time}event ${forkedCursor}`;
}

/** Absent for two branches, which are "here" and "there". */
export function sideWords(beside: Beside | null): SideWords | undefined {
  return beside?.without && WITH_AND_WITHOUT;
}

/** Where the two traces part. Empty for two protocols, which share no events. */
export function comparedWords({ comparison, info, without, simulated }: Beside): string {
  if (simulated !== undefined) return `Playing the other run: ${formatCount(simulated, 'event')}`;
  if (comparison === null) return 'Comparing …';
  const { differences, shared, until } = comparison;
  const far = untilWords(until);
  if (without !== undefined) {
    const [first] = differences;
    if (first === undefined) return `This fault changes nothing that a replica sends or executes${far}.`;
    return `First difference: ${divergenceWords(first.what, WITH_AND_WITHOUT)}`;
  }
  if (info !== undefined) return '';
  if (differences.length === 0) return `Both runs have the same events${far}.`;
  return `The same up to event ${shared}; then ${formatCount(differences.length, 'difference')}${far}.`;
}

/** The announcement for screen readers when a second branch opens. */
export function standingWords(info: RunInfo, beside: Beside): string {
  if (beside.without !== undefined)
    return `The run without ${beside.without.fault.name} is shown beside this one. ${comparedWords(beside)}`;
  const open = info.branches.find(({ current }) => current);
  return `Branch ${beside.branch} stands beside branch ${open?.id ?? 1}. ${comparedWords(beside)}`;
}

/** The announcement after a move to a difference. `reached` is null if there is none in that direction. */
export function walkedWords(
  differences: readonly BranchDifference[],
  reached: BranchDifference | null,
  until: TimeUs,
  sides?: SideWords,
): string {
  if (reached !== null) {
    const place = `Difference ${differences.indexOf(reached) + 1} of ${differences.length}`;
    return `${place}: ${divergenceWords(reached.what, sides)}`;
  }
  if (differences.length === 0) return 'The two runs do not differ yet.';
  const far = until === 0 ? '' : untilWords(until);
  return far === '' ? 'No further difference.' : `No further difference${far}; go on to look further.`;
}

/** " up to 200 ms", or " before 200 ms" for one microsecond less; empty if the whole run is known. */
function untilWords(until: TimeUs): string {
  if (until >= Number.MAX_SAFE_INTEGER) return '';
  return until % 1000 === 999 ? ` before ${inMs(until + 1)}` : ` up to ${inMs(until)}`;
}
