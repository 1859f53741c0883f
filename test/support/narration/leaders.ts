/** Checks what a caption says about leaders against the states of the replicas. */
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { ReplicaGlyph } from '../../../src/core/kernel/present.ts';
import type { Delivery } from './captions.ts';
import { GROUP, readGroup } from './reading.ts';
import type { Step } from './steps.ts';

const VIEW = String.raw`(?:view|round|term|epoch|height|ballot|slot) (?<view>\d+)`;

/** Sentences that name a view together with its leader. */
const LEADS = [
  String.raw`^(?<leaders>${GROUP}) [^.]*?(?:leads?|takes over as the leader of) ${VIEW}`,
  String.raw`${VIEW} under (?<leaders>R\d+)`,
].map((pattern) => new RegExp(pattern));

/** @param headline the replicas that the caption's first sentence speaks of */
export function judgeLeaders(
  sentence: string,
  headline: readonly ReplicaId[],
  delivery: Delivery,
): boolean[] {
  const { run, frame, steps } = delivery;
  const judged: boolean[] = [];
  for (const { groups } of LEADS.flatMap((pattern) =>
    pattern.test(sentence) ? [pattern.exec(sentence)] : [],
  )) {
    const view = Number(groups.view);
    const isNamed = (glyph: ReplicaGlyph, state: unknown) =>
      (glyph.view === view || run.assembly.manifest.slotOfView?.(state) === view) &&
      readGroup(groups.leaders, run).every((id) => glyph.leaders.includes(id));
    // What a liar has claimed need not be in its state.
    const isLiar = (step: Step) => !step.isHonest && readGroup(groups.leaders, run).includes(step.replica);
    judged.push(steps.some((step) => isNamed(step.glyphs[1], step.after) || isLiar(step)));
  }
  const current = /^The leader, R(\d+),/.exec(sentence);
  if (current) {
    const timeouts = timeoutsOf(headline, delivery);
    const leads = (glyph?: ReplicaGlyph | null) => glyph?.leaders.includes(Number(current[1]));
    judged.push(
      timeouts.length > 0 && /times? out/.test(delivery.sentences[0])
        ? timeouts.every((glyphs) => glyphs.some((glyph) => leads(glyph) || glyph.leaders.length === 0))
        : frame.replicas.some(({ glyph, onDisk }) => leads(glyph ?? onDisk)) ||
            hasLed(Number(current[1]), delivery),
    );
  }
  const previous = new RegExp(`^(${GROUP}) timed out under the previous leader, R(\\d+)`).exec(sentence);
  if (previous) {
    const wasLeader = ({ leaders }: ReplicaGlyph) =>
      leaders.length === 0 || leaders.includes(Number(previous[2]));
    judged.push(timeoutsOf(readGroup(previous[1], run), delivery).every((glyphs) => glyphs.some(wasLeader)));
  }
  const next = /^R(\d+) is next in line to lead/.exec(sentence);
  if (next) judged.push(steps.some((step) => step.glyphs[1].leaders.includes(Number(next[1]))));
  const former = /^The previous leader, R(\d+),/.exec(sentence);
  if (former) judged.push(hasLed(Number(former[1]), delivery));
  return judged;
}

/** For each of these replicas whose timer ran out: what it believed just before. */
function timeoutsOf(replicas: readonly ReplicaId[], delivery: Delivery): readonly ReplicaGlyph[][] {
  return replicas
    .map((id) => delivery.stepsOf(id).filter(({ event }) => event.input.kind === 'timer'))
    .filter((steps) => steps.length > 0)
    .map((steps) => steps.map((step) => step.glyphs[0]));
}

function hasLed(replica: ReplicaId, { run, past }: Delivery): boolean {
  return (
    run.firstView.leaders.includes(replica) || past.some((step) => step.glyphs[1].leaders.includes(replica))
  );
}
