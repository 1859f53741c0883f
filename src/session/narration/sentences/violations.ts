/** Tells a violated guarantee: what went wrong, between which replicas and values, and what allowed it. */
import { isDigest } from '../../../core/kernel/form.ts';
import { PRETENCE_RULE } from '../../../core/kernel/lie.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import type { Verdict } from '../../../core/kernel/verdicts/property.ts';
import { fill } from '../../../core/text/fill.ts';
import { wholeSentence } from '../../../core/text/names.ts';
import { staysBroken } from '../../frames/broken-here.ts';
import type { Broken } from '../../frames/frame.ts';
import type { Fact } from '../../frames/narration.ts';
import type { ShownReason } from '../../frames/reason.ts';
import { brokenWords, factsWords } from '../../frames/text/verdicts.ts';
import { alarmHeadline } from '../../history/text/alarms.ts';
import { explainFork, forkReason } from '../reasons/fork.ts';
import type { Violation } from '../reasons/two-quorums.ts';
import { citesOf, narrationOf } from '../replica-facts.ts';
import { about } from '../text/replicas.ts';
import { markValue } from '../text/values.ts';
import { factCause, quorumTrouble, waitingWords } from './causes.ts';
import { factWords, letterOf, type Telling, valueNames } from './facts.ts';
import { lostPaymentWords, returnedPaymentWords } from './lost-payments.ts';
import { fooledWords } from './replies.ts';

/** For a property without a headline. Only the Verdicts tab shows the names of properties. */
const PLAIN_HEADLINE = 'A guarantee is violated';

/** These violations describe the leaders of one moment. A fork, in contrast, stays. */
const ABOUT_ONE_TERM = ['/leader-completeness', '/election-safety'];

export function alarmWords(broken: Broken, telling: Telling): readonly string[] {
  const { faults } = brokenWords(broken, telling.frame);
  const fooled = broken.property === 'client-sound' ? fooledWords(telling.frame) : [];
  if (fooled.length > 0)
    return (broken.faulty.missing ?? broken.faulty.changed) && faults ? [...fooled, faults] : fooled;
  if (isForkUndone(broken, telling)) {
    const at = inMs(telling.run.recording.log.index.timeOf(broken.event));
    return [`A guarantee was violated at ${at}.`, forkWords(broken, telling)].filter(Boolean);
  }
  const cause = lieWords(broken, telling) || faults || '';
  const lost = lostPaymentWords(broken, telling);
  const stall = stallWords(broken, telling);
  if (isOver(broken, stall, telling)) {
    const at = inMs(telling.run.recording.log.index.timeOf(broken.event));
    const recalled = [`A guarantee was violated at ${at}.`, broken.promise && `It reads “${broken.promise}”`];
    return [...(lost ? [lost, returnedPaymentWords(telling)] : recalled), cause].flatMap(
      (told) => told || [],
    );
  }
  const decisions = conflictingDecisionWords(broken, telling);
  return [
    `${broken.headline ?? PLAIN_HEADLINE}.`,
    ...decisions,
    decisions.length > 0
      ? ''
      : lost || stall || forkWords(broken, telling) || evidenceWords(broken, broken.slot, telling),
    overlapWords(broken, telling),
    cause,
  ].filter(Boolean);
}

/** The decisions of this delivery replace the evidence, if they include both sides of the conflict. */
function conflictingDecisionWords({ property, replicas }: Broken, telling: Telling): readonly string[] {
  if (property !== 'agreement' || telling.frame.task === undefined) return [];
  const decisions = telling.ranked.filter(({ kind }) => kind === 'decision');
  const areTold = replicas.every((id) => decisions.some(({ who }) => who.includes(id)));
  return areTold ? decisions.map((fact) => factWords(fact, telling)) : [];
}

/** The evidence of a stall lists every replica and link as they were, so the caption tells who waits now. */
function stallWords(broken: Broken, telling: Telling): string {
  const { task, replicas } = telling.frame;
  if (broken.kind !== 'eventually') return '';
  if (task === undefined || staysBroken(telling.frame))
    return broken.template ? '' : quorumTrouble(telling) || waitingWords(telling, broken.replicas);
  const undecided = broken.replicas.filter((id) => replicas[id]?.decided === undefined);
  if (undecided.length === 0) return '';
  const isWaiting = undecided.some((id) => replicas[id]?.status === 'up' && replicas[id].waiting);
  return isWaiting ? waitingWords(telling, undecided) : about(undecided, `{who} {has|have} not ${task.did}.`);
}

/** True if the run has moved on from the state that the violation describes. */
function isOver({ property, kind, event }: Broken, stall: string, { run, frame }: Telling): boolean {
  if (frame.at <= run.recording.log.index.timeOf(event)) return false;
  if (kind === 'eventually') return stall === '' && !staysBroken(frame);
  return ABOUT_ONE_TERM.some((name) => property.endsWith(name));
}

/** A miner leaves its side of a fork for a longer chain, and any replica may copy the other side's state. */
function isForkUndone({ property, event, replicas }: Broken, { run, frame, isImprovised }: Telling): boolean {
  if (!isImprovised || property !== 'agreement' || frame.task) return false;
  if (frame.at <= run.recording.log.index.timeOf(event)) return false;
  const roots = new Set(replicas.map((id) => frame.replicas[id]?.root));
  return frame.faulty.work !== undefined || roots.size === 1;
}

/** Empty unless a liar has acted as a leader without an election, or was believed without proof. */
function lieWords(broken: Broken, telling: Telling): string {
  const { kind, event } = broken;
  const misled = misledWords(broken, telling);
  const pretence = telling.earlier.findLast((fact) => fact.code === PRETENCE_RULE && fact.event <= event);
  if (pretence === undefined || kind !== 'always') return misled;
  // An earlier caption has told the pretence.
  if (misled && telling.isImprovised && pretence.event < telling.start) return misled;
  return `${factWords(pretence, telling)} ${misled || factCause(pretence, telling)}`;
}

/** Empty unless the step that forked the log took the word of a liar. */
function misledWords({ property, event }: Broken, { run, frame }: Telling): string {
  const step = run.recording.glance(event);
  if (property !== 'agreement' || step?.kind !== 'replica' || step.input.kind !== 'message') return '';
  const { from } = step.input.envelope;
  if (!frame.faulty.liars.some((liar) => liar === from)) return '';
  const rows = citesOf(step).map(({ rule, because }) => narrationOf(run.assembly.manifest, rule, because));
  return rows.find((row) => row?.whyMisled)?.whyMisled ?? '';
}

/** The violation that raised the alarm, or else the first one. The Verdicts tab lists the others. */
function mainViolation(facts: readonly Fact[], { run, frame }: Telling): Broken | Verdict | undefined {
  const codes = facts.filter(({ kind }) => kind === 'violation').map(({ code }) => code);
  if (codes.length === 0) return undefined;
  if (codes.includes(frame.broken?.property)) return frame.broken;
  return run.assembly.engine.state.monitor.verdicts(() => null).find(({ property }) => property === codes[0]);
}

export function violationWords(violations: readonly Fact[], telling: Telling): readonly string[] {
  const main = mainViolation(violations, telling);
  if (main === undefined) return [];
  if ('faulty' in main) return alarmWords(main, telling);
  const { spec, viewWord } = telling.run.assembly.manifest;
  const slot = main.slot ?? null;
  const headline = alarmHeadline(main, slot, spec, viewWord) ?? PLAIN_HEADLINE;
  return [`${headline}.`, evidenceWords(main, slot, telling), overlapWords(main, telling)].filter(Boolean);
}

/** The picture of a violation. Like its words, it returns whenever there is no other news. */
export function violationReason(told: readonly Fact[], telling: Telling): ShownReason | undefined {
  const hasNews = told.some(({ weight }) => weight === undefined || weight === 'essential');
  const violation = hasNews ? mainViolation(told, telling) : telling.frame.broken;
  return violation && forkReason(violation, telling);
}

/** Empty unless two quorums have backed the two values. */
function overlapWords(violation: Violation, { run }: Telling): string {
  const overlap = explainFork(run, violation);
  return overlap === undefined ? '' : `${overlap.outcome}.`;
}

/** The headline has named the slot. Empty unless two replicas executed values with different names. */
function forkWords({ property, template }: Broken, telling: Telling): string {
  const { first, second, value, other, slot } = template?.because ?? {};
  if (property !== 'agreement' || slot === undefined || telling.frame.task) return '';
  const [one, another] = [value, other].map((digest) =>
    valueNames([isDigest(digest) ? digest : null], telling),
  );
  const did = telling.frame.faulty.work === undefined ? 'executed' : 'confirmed';
  return one === another ? '' : `R${first} ${did} ${one}, but R${second} ${did} ${another}.`;
}

/** Values are named by their letters alone, if these tell them apart. */
function evidenceWords(
  verdict: Pick<Verdict, 'because' | 'template'>,
  slot: Broken['slot'],
  telling: Telling,
): string {
  const { contested, board } = telling.frame;
  const { template } = verdict;
  const digests = [...new Set(Object.values(template?.because ?? {}).filter(isDigest))];
  const letters = new Set(digests.flatMap((digest) => letterOf(digest, telling) ?? []));
  const words =
    template && letters.size === digests.length && !telling.frame.blockNames
      ? fill(template.sentence, template.because, (digest) => markValue(letterOf(digest, telling) ?? ''))
      : factsWords(verdict, contested, slot, board);
  return wholeSentence(words.replaceAll('\n', ' '));
}
