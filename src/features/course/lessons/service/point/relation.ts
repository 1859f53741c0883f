/**
 * Reads a point that relates two values of the run, such as `Before: {old} USD becomes {new} USD`, and checks
 * that the relation holds. The kinds of the two values decide how it is drawn.
 */
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import type { Comparison, Operand } from '../../../../../core/kernel/shown/reason.ts';
import type { Explanation, QuorumGroup, ShownPart } from '../../../../../session/frames/reason.ts';
import { markValue, splitAtValues } from '../../../../../session/narration/text/values.ts';
import { findLetters } from '../../../script/model/caption.ts';
import { limits } from '../../../script/model/limits.ts';
import { expectedError, Mistake } from '../../../script/model/mistake.ts';
import { BLANK, fillForDisplay, fillForParsing } from '../../../script/service/blanks.ts';
import { comparisons, parseMeasure } from '../../../script/service/expressions.ts';
import { frameAt, type ScriptValue } from '../../../script/service/reading.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import { drawnValue, type ValueNames } from './values.ts';

/** One side of a relation: `Label: words {value} words`. */
interface Side {
  readonly label: string | undefined;
  readonly value: ScriptValue;
  /** The value with the words around it. */
  readonly text: string;
  /** True if the blank stands without words. */
  readonly isBare: boolean;
  /** False for a value that is written out, such as `{3}`. */
  readonly isRead: boolean;
}

const RELATION = / (=|!=|<=|>=|<|>|becomes|overlaps|avoids) /;
const LITERAL = /^(?:-?\d[\d.]*|"[^"]*"|R\d+(?:, R\d+)*|nobody|nothing)$/;
const SIGNS: Readonly<Record<string, Comparison['relation']>> = {
  '=': '=',
  '!=': '≠',
  '<': '<',
  '<=': '≤',
  '>': '>',
  '>=': '≥',
};

export function readRelation(
  text: string,
  scene: ScriptState,
): { readonly part: ShownPart; readonly names: Explanation['names'] } {
  const found = RELATION.exec(hideBlanks(text));
  if (found === null)
    throw expectedError('"why" and an event, or two values with a relation such as = or "becomes"', text);
  const [whole, relation = ''] = found;
  const left = readSide(text.slice(0, found.index), scene);
  const right = readSide(text.slice(found.index + whole.length), scene);
  const names: ValueNames = {};
  const part = relate(left, relation, right, scene, names);
  return { part, names };
}

/** A few words, in which the letters of values are marked. */
export function readLabel(text: string, scene: ScriptState): string {
  const label = fillForDisplay(text, scene, stretchOf(scene));
  if (label.length > limits.pointLabelCharacters)
    throw expectedError(`at most ${limits.pointLabelCharacters} characters`, label);
  return findLetters(label).reduceRight(
    (marked, { word, at }) => marked.slice(0, at) + markValue(word) + marked.slice(at + word.length),
    label,
  );
}

/** The text keeps its length, so that a position in the result is also one in the text. */
function hideBlanks(text: string): string {
  return text.replace(BLANK, ({ length }) => '_'.repeat(length));
}

function readSide(written: string, scene: ScriptState): Side {
  const colon = hideBlanks(written).indexOf(': ');
  const content = written.slice(colon + 1).trim();
  const [blank, second] = content.matchAll(BLANK);
  if (blank === undefined || second !== undefined)
    throw expectedError('one value in braces on each side of the relation', written);
  const range = stretchOf(scene);
  const phrase = fillForParsing(blank[1]?.split('|')[0]?.trim() ?? '', scene, range);
  const value = parseMeasure(phrase, scene)(range);
  return {
    label: colon < 0 ? undefined : readLabel(written.slice(0, colon), scene),
    value,
    text: value === null ? '' : fillForDisplay(content, scene, range),
    isBare: content === blank[0],
    isRead: !LITERAL.test(phrase),
  };
}

function relate(left: Side, relation: string, right: Side, scene: ScriptState, names: ValueNames): ShownPart {
  const requireThat = (holds: boolean | undefined): void => {
    if (holds) return;
    const claim = `${left.text || 'nothing'} ${relation} ${right.text || 'nothing'}`;
    throw new Mistake(`expected that '${claim}', found that the run does not bear it out`);
  };
  if (relation === 'overlaps' || relation === 'avoids') {
    const first = toGroup(left, names);
    const second = toGroup(right, names);
    const shared = first.members.filter((id) => second.members.includes(id));
    requireThat(shared.length > 0 === (relation === 'overlaps'));
    const liars = findLiars(scene).filter((id) => first.members.includes(id) || second.members.includes(id));
    return { form: 'quorums', first, second, shared, liars };
  }
  const sign = SIGNS[relation];
  if (sign === undefined) {
    if (!left.isRead || !right.isRead)
      throw new Mistake('expected values of the run on both sides of "becomes", found a fixed value');
    requireThat(comparisons['!=']?.(left.value, right.value));
    return { form: 'change', before: toOperand(left, scene, names), after: toOperand(right, scene, names) };
  }
  if (!left.isRead && !right.isRead)
    throw new Mistake('expected a value of the run on one side of the relation, found two fixed values');
  if (Array.isArray(left.value) && typeof right.value === 'number') {
    // A row of seats shows a threshold that is reached or missed.
    if (!['<', '>=', '='].includes(relation))
      throw expectedError('<, >= or = between a list and a number', relation);
    requireThat(comparisons[relation]?.(left.value.length, right.value));
    const { members, ...group } = toGroup(left, names);
    return { form: 'count', ...group, voters: members, needed: right.value };
  }
  requireThat(comparisons[relation]?.(left.value, right.value));
  return {
    form: 'comparison',
    left: toOperand(left, scene, names),
    relation: sign,
    right: toOperand(right, scene, names),
  };
}

function toOperand({ label, value, text, isBare }: Side, scene: ScriptState, names: ValueNames): Operand {
  const drawn = isBare || value === null ? drawnValue(value, scene.run, names) : undefined;
  return { ...(label !== undefined && { label }), ...(drawn ?? { text }) };
}

function toGroup({ label, value, text }: Side, names: ValueNames): QuorumGroup {
  if (label === undefined || typeof value !== 'object' || value === null)
    throw expectedError('a label and a list of replicas, such as "Up: {who is up}"', text);
  // A group whose label names one value gets the colour of that value.
  const [letter, other] = splitAtValues(label).filter((_, index) => index % 2 === 1);
  if (letter === undefined || other !== undefined) return { label, members: value };
  names[letter] = letter;
  return { label, value: letter, members: value };
}

/** Nobody is marked where the picture must not say who lies. */
function findLiars(scene: ScriptState): readonly ReplicaId[] {
  if (scene.viewer !== null || scene.run.session.scenario.hidden !== undefined) return [];
  const { replicas } = frameAt(stretchOf(scene));
  return replicas.filter(({ behaviour }) => behaviour !== 'honest').map(({ id }) => id);
}
