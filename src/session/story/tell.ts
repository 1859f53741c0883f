/** Lists the turning points of a run: its written moments, and then the changes of its condition. */
import type { Story, TurningPoint } from '../frames/story.ts';
import { lastUpTo } from '../history/last-up-to.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Change } from './changes.ts';
import { describeChange, NOTHING_CHANGED } from './lines.ts';
import { type Line, type Occurrence, passReaderOn, readInParts, readStory } from './reader.ts';
import { CONCLUSION, findScriptEnd, listWritten, loadScript, markDeciding, type Script } from './written.ts';

export async function tellPast(session: OpenSession, upTo: number): Promise<Story> {
  const script = await loadScript(session);
  const { run } = session;
  passReaderOn(session);
  const cursor = Math.min(upTo, findOpenChoice(session) ?? upTo);
  await readInParts(run, cursor);
  // A run that was opened at this cursor has not finished its last instant yet.
  await run.extend(() => readStory(run, cursor).read >= cursor);
  await session.told?.settle(cursor);
  const isQuiet = cursor > findScriptEnd(run, script) && hasChangedNothing(run, cursor);
  return { points: listPoints(run, script, cursor), remark: isQuiet ? NOTHING_CHANGED : null };
}

/** @param run the open run, or a copy of it */
export function listPoints(run: PageRun, script: Script, upTo: number): readonly TurningPoint[] {
  const written = listWritten(run, script).filter(({ cursor }) => cursor <= upTo);
  const changes = listLines(run, script, upTo).map((line) => describeLine(run, line, upTo));
  const harms = new Set(changes.filter(({ isHarm }) => isHarm).map(({ cursor }) => cursor));
  // A caption at a harm tells that harm. A conclusion need not, so the harm takes its place.
  const kept = written.filter(({ id, cursor }) => id !== CONCLUSION || !harms.has(cursor));
  const points = [
    ...kept.map((point) => ({ ...point, isHarm: harms.has(point.cursor) })),
    ...changes.filter(({ cursor }) => !kept.some((point) => point.cursor === cursor)),
  ];
  return markDeciding(points, run, script).sort((a, b) => a.cursor - b.cursor);
}

/** The cursors of the turning points that are known so far, in no particular order. */
export function listCursors(run: PageRun, script: Script): readonly number[] {
  const firsts = listLines(run, script, run.length).map(([first]) => first);
  return [...listWritten(run, script), ...firsts].map(({ cursor }) => cursor);
}

/** Where the script tells the run, only harm is added. */
function listLines(run: PageRun, script: Script, upTo: number): readonly Line[] {
  const end = findScriptEnd(run, script);
  const isTold = ({ change, event }: Occurrence): boolean => event >= end || change.kind === 'harm';
  return readStory(run, upTo).lines.flatMap((line): readonly Line[] => {
    const start = line.findIndex(isTold);
    const first = line[start];
    if (first === undefined || first.cursor > upTo) return [];
    return [start === 0 ? line : [first, ...line.slice(start + 1)]];
  });
}

function describeLine(run: PageRun, line: Line, upTo: number): TurningPoint {
  const [{ change, event, cursor }] = line;
  return {
    id: `${event} ${change.kind}`,
    event,
    cursor,
    at: run.recording.log.index.timeOf(event),
    text: describeChange(change, { run, cursor }),
    repeats: lastUpTo(line, (occurrence) => occurrence.cursor, upTo),
    isHarm: change.kind === 'harm',
    isDeciding: false,
  };
}

/** The user may still change what the liar sends, so the past ends before that instant. */
function findOpenChoice({ run, choices, branches }: OpenSession): number | undefined {
  const { seen } = branches.current;
  return choices?.hasOpenChoice(run, seen) ? run.recording.log.index.instantStart(seen - 1) : undefined;
}

/** True if a client has got an answer since the first fault, and there has been no trouble. */
function hasChangedNothing(run: PageRun, cursor: number): boolean {
  const { firstFault = cursor, lines } = readStory(run, cursor);
  const answer = run.recording.log.work.acceptances.findLast((acceptance) => acceptance.cursor <= cursor);
  if (answer === undefined || answer.cursor <= firstFault) return false;
  const since = lines.filter(([first]) => first.cursor >= firstFault && first.cursor <= cursor);
  return since.every(([{ change }]) => isRoutine(change));
}

/** A replica that is cut off still runs, so it matters that it misses a decision. */
function isRoutine(change: Change): boolean {
  if (change.kind === 'decision')
    return change.rowEnd === undefined && change.without.every(({ kind }) => kind !== 'cut-off');
  return change.kind === 'answer' || (change.kind === 'leader' && change.isFirst);
}
