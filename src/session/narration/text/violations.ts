/** Tells a violated guarantee: what went wrong, between which replicas and values, and what allowed it. */
import { joinWithAnd, plural, wholeSentence } from '../../../core/text/names.ts';
import type { Broken, Frame } from '../../frames/frame.ts';
import { nameOfProperty } from '../../frames/text/properties.ts';
import { brokenWords, factsWords } from '../../frames/text/verdicts.ts';
import type { Fact } from '../fact.ts';
import type { Telling } from './facts.ts';
import { markValue } from './values.ts';

export function alarmWords(broken: Broken, frame: Frame): readonly string[] {
  const { title, facts, faults } = brokenWords(broken, withMarkedLetters(frame));
  return [`${title}.`, firstLine(facts), faults ?? ''];
}

/** Tells the violation that raised the alarm, or else the first one, and names the others. */
export function violationWords(violations: readonly Fact[], { run, frame }: Telling): readonly string[] {
  const { broken } = frame;
  const main = violations.find(({ code }) => code === broken?.property) ?? violations[0];
  if (main === undefined) return [];
  const titleOf = ({ code = '' }: Fact): string => `“${nameOfProperty(code).title}”`;
  const others = violations.filter((fact) => fact !== main).map(titleOf);
  const more =
    others.length > 0 ? `${joinWithAnd(others)} ${plural(others.length, 'fails', 'fail')} too.` : '';
  if (broken && broken.property === main.code) return [...alarmWords(broken, frame), more].filter(Boolean);
  const verdicts = run.assembly.engine.state.monitor.verdicts(() => null);
  const verdict = verdicts.find(({ property }) => property === main.code);
  const { contested, board } = withMarkedLetters(frame);
  const facts = verdict ? firstLine(factsWords(verdict, contested, verdict.slot ?? null, board)) : '';
  return [`The guarantee ${titleOf(main)} is violated.`, facts, more].filter(Boolean);
}

function withMarkedLetters(frame: Frame): Frame {
  const contested = frame.contested.map((value) => ({ ...value, letter: markValue(value.letter) }));
  return { ...frame, contested };
}

/** The further lines of a verdict list what each replica waits for. */
function firstLine(facts: string): string {
  return wholeSentence(facts.split('\n')[0] ?? '');
}
