/** The line below the outcome: who had to wait for what, and whether that cost the leader its place. */
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { plural } from '../../../core/text/names.ts';
import { answerTime, listBehind, type Outcome } from '../../../session/frames/outcome.ts';
import { nameReplicas } from '../../../session/outcome/text/outcome.ts';
import { listAssumptions, summariseOutcome } from '../../../session/outcome/text/report.ts';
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
