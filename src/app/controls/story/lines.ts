/** Puts faults and turning points into one list, and chooses the lines that a long story folds. */
import type { FaultSentence } from '../../../session/frames/fault-sentence.ts';
import type { ShownPoint } from '../../store/hooks/use-turning-points.ts';

export type StoryLine = FaultSentence | ShownPoint;

/** A story with more lines in its past is long. It then shows only its latest ones. */
const MAX_PAST_LINES = 10;
const LATEST_LINES = 6;

export function isFault(line: StoryLine): line is FaultSentence {
  return 'parts' in line;
}

/** The points keep their order, and each fault stands before the first point that follows it. */
export function mergeLines(faults: readonly FaultSentence[], points: readonly ShownPoint[]): StoryLine[] {
  const lines: StoryLine[] = [...points];
  for (const fault of faults) {
    const next = lines.findIndex((line) => isBefore(fault, line));
    lines.splice(next < 0 ? lines.length : next, 0, fault);
  }
  return lines;
}

/** A setting has no time, because it holds from the start. */
function isBefore(fault: FaultSentence, line: StoryLine): boolean {
  if (fault.at !== line.at) return (fault.at ?? -1) < (line.at ?? -1);
  return isFault(line) ? fault.event < line.event : fault.event <= line.event;
}

/** @param kept lines that stay however old they are. So does every harm, and the deciding moment. */
export function listOlderLines(
  lines: readonly StoryLine[],
  kept: readonly (StoryLine | undefined)[],
): readonly StoryLine[] {
  const past = lines.filter((line) => isFault(line) || !line.isFuture);
  if (past.length <= MAX_PAST_LINES) return [];
  const stays = (line: StoryLine): boolean =>
    kept.includes(line) || (!isFault(line) && (line.isHarm || line.isDeciding));
  return past.slice(0, -LATEST_LINES).filter((line) => !stays(line));
}
