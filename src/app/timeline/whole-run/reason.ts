/** The words around the diagram: who had to wait for what, and what lies beyond its edge. */
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { plural } from '../../../core/text/names.ts';
import { answerTime, listBehind, type Outcome } from '../../../session/frames/outcome.ts';
import { formatTime, nameReplicas } from '../../../session/outcome/text/outcome.ts';
import { listAssumptions, summariseOutcome } from '../../../session/outcome/text/report.ts';
import type { RunPicture } from '../../../session/preview/run-picture.ts';
import type { RunLayout } from './layout.ts';

export function explainRun({ picture, data }: RunLayout, usual: Outcome): string {
  const { outcome } = picture;
  // A wait before the first fault happens without it too.
  const waits = picture.waits.filter(({ at }) => at >= (data.marks.faults[0]?.at ?? 0));
  const isOnTime =
    outcome.ending === 'finished' &&
    answerTime(outcome) <= answerTime(usual) &&
    listBehind(outcome).length === 0;
  const ofReplicas = waits.flatMap(({ lane, at, text }) =>
    typeof lane === 'number' ? { lane, at, text } : [],
  );
  const first = ofReplicas.filter(({ at }) => at === ofReplicas[0]?.at);
  const [largest] = [...groupBy(first, ({ text }) => text)].sort(([, a], [, b]) => b.length - a.length);
  const sentences: string[] = [];
  if (largest !== undefined && !isOnTime && outcome.ending !== 'violated') {
    const [lack, same] = largest;
    const who = nameReplicas(same.map(({ lane }) => lane));
    sentences.push(`${who} ${plural(same.length, 'has', 'have')} ${lack}, and must wait.`);
  }
  const { told, rest } = summariseOutcome(outcome, usual);
  if (isOnTime && told.length === 0) sentences.push('That is as fast as without a fault.');
  return [...sentences, ...told, ...rest, ...listAssumptions([outcome])].join(' ');
}

export function explainCut(picture: RunPicture, cutAt: TimeUs): string {
  const cut = `The run is too long to draw beyond ${formatTime(cutAt)}.`;
  const late = listLateLearners(picture, cutAt);
  if (late.length === 0) return cut;
  return `${cut} ${nameReplicas(late)} ${plural(late.length, 'catches', 'catch')} up later.`;
}

/** The replicas that have decided less than another at this time, but are not behind at the end. */
export function listLateLearners(picture: RunPicture, time: TimeUs): readonly ReplicaId[] {
  const { outcome, decisions, transfers } = picture;
  const inStep = outcome.replicas
    .filter(({ isHonest, status, isBehind }) => isHonest && status !== 'crashed' && !isBehind)
    .map(({ id }) => id);
  const drawn = groupBy(
    decisions.filter(({ at }) => at <= time),
    ({ lane }) => lane,
  );
  const countValues = (id: ReplicaId): number => new Set(drawn.get(id)?.map(({ text }) => text)).size;
  const most = Math.max(...inStep.map(countValues));
  const hasState = (id: ReplicaId): boolean => transfers.some(({ lane, at }) => lane === id && at <= time);
  const learnsLater = (id: ReplicaId): boolean =>
    [...decisions, ...transfers].some(({ lane, at }) => lane === id && at > time);
  return inStep.filter((id) => countValues(id) < most && !hasState(id) && learnsLater(id));
}
