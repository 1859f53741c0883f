/** Tells a violated guarantee: what went wrong, between which replicas and values, and what allowed it. */
import { isDigest } from '../../../core/kernel/form.ts';
import type { Verdict } from '../../../core/kernel/verdicts/property.ts';
import { fill } from '../../../core/text/fill.ts';
import { joinWithAnd, plural, wholeSentence } from '../../../core/text/names.ts';
import type { Broken } from '../../frames/frame.ts';
import type { Fact } from '../../frames/narration.ts';
import { nameOfProperty } from '../../frames/text/properties.ts';
import { brokenWords, factsWords } from '../../frames/text/verdicts.ts';
import { markValue } from '../text/values.ts';
import { quorumTrouble, waitingWords } from './causes.ts';
import { letterOf, type Telling, valueNames } from './facts.ts';

export function alarmWords(broken: Broken, telling: Telling): readonly string[] {
  const { frame } = telling;
  const { title, faults } = brokenWords(broken, frame);
  // The evidence of a stall lists every replica and link, which is too much for a caption.
  const isStall = broken.kind === 'eventually' && broken.template === undefined;
  const stall = isStall && (quorumTrouble(telling) || waitingWords(telling, broken.replicas));
  return [
    `${title}.`,
    stall || forkWords(broken, telling) || evidenceWords(broken, broken.slot, telling),
    faults ?? '',
  ].filter(Boolean);
}

/** Tells the violation that raised the alarm, or else the first one, and names the others. */
export function violationWords(violations: readonly Fact[], telling: Telling): readonly string[] {
  const { broken } = telling.frame;
  const main = violations.find(({ code }) => code === broken?.property) ?? violations[0];
  if (main === undefined) return [];
  const titleOf = ({ code = '' }: Fact): string => `“${nameOfProperty(code).title}”`;
  const others = violations.filter((fact) => fact !== main).map(titleOf);
  const more =
    others.length > 0 ? [`${joinWithAnd(others)} ${plural(others.length, 'fails', 'fail')} too.`] : [];
  if (broken && broken.property === main.code) return [...alarmWords(broken, telling), ...more];
  const evidence = telling.run.assembly.engine.state.monitor
    .verdicts(() => null)
    .filter(({ property }) => property === main.code)
    .map((verdict) => evidenceWords(verdict, verdict.slot ?? null, telling));
  // Before the first alarm, only steps of the proof can have failed.
  return [`The ${broken ? 'guarantee' : 'invariant'} ${titleOf(main)} is violated.`, ...evidence, ...more];
}

/** The headline has named the slot. Empty unless two replicas executed values with different names. */
function forkWords({ property, template }: Broken, telling: Telling): string {
  const { first, second, value, other, slot } = template?.because ?? {};
  if (property !== 'agreement' || slot === undefined || telling.frame.task) return '';
  const [one, another] = [value, other].map((digest) =>
    valueNames([isDigest(digest) ? digest : null], telling),
  );
  return one === another ? '' : `R${first} executed ${one}, but R${second} executed ${another}.`;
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
  const hasClock = telling.run.assembly.manifest.viewWord === 'slot';
  const words =
    template && letters.size === digests.length && !hasClock
      ? fill(template.sentence, template.because, (digest) => markValue(letterOf(digest, telling) ?? ''))
      : factsWords(verdict, contested, slot, board);
  return wholeSentence(words.replaceAll('\n', ' '));
}
