/** The parts of a lie's sentence for the parameters that it declares, and for a message that it makes up. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { LieParameter } from '../../../core/kernel/lie.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { formatCount, joinWithAnd } from '../../../core/text/names.ts';
import type { Place } from '../../branches/intervention.ts';
import type { Sayable } from '../../open/run-info.ts';
import { getTask } from '../../open/run-info-of.ts';
import { isBeforeStart } from '../../run/run-start.ts';
import { isOffered, listOthers, listParameters, listValues } from '../named-lies.ts';
import {
  type Choice,
  createOption,
  endOfInstant,
  type FaultContext,
  listToggles,
  nameSet,
  nameTime,
  numberChoice,
  type Option,
  type Replacement,
  type Sentence,
} from './sentence.ts';

type Behave = SingleCommand & { readonly do: 'behave' };
type Say = SingleCommand & { readonly do: 'say' };
/** Null removes the command. */
type Replace = (changed: SingleCommand | null) => Replacement;

const DEFAULT = 'the default';
/** More types than this are counted instead of named. */
const MAX_TYPES = 3;

/** ". How long it waits: 20 ms" */
export function describeParameters(lie: Behave, replace: Replace, context: FaultContext): Sentence['parts'] {
  if (!isOffered(lie.as)) return [];
  return listParameters(context.run, lie.as).flatMap(([key, parameter]) => {
    const [name = key] = parameter.says.split(/[.;](?: |$)/);
    return [`. ${name}: `, parameterChoice({ name, key, parameter }, lie, replace, context)];
  });
}

interface NamedParameter {
  readonly name: string;
  /** Its field in the command. */
  readonly key: string;
  readonly parameter: LieParameter;
}

function parameterChoice(
  named: NamedParameter,
  lie: Behave,
  replace: Replace,
  { run }: FaultContext,
): Choice {
  const { name, key, parameter } = named;
  const { [key]: value, ...without } = lie;
  const change = (changed: unknown): Replacement => replace({ ...lie, [key]: changed });
  if (parameter.kind === 'count' || parameter.kind === 'ms') {
    const { least: min, most: max } = parameter;
    const format = parameter.kind === 'ms' ? { decimals: 3, unit: 'ms' } : { decimals: 0, unit: '' };
    const choice = numberChoice(name, { value: Number(value ?? min), min, max, ...format }, change);
    return value === undefined ? { ...choice, text: DEFAULT } : choice;
  }
  const candidates = listValues(run, parameter, lie.replica);
  const members: readonly (string | number)[] = Array.isArray(value) ? value : [];
  const withMembers = (chosen: readonly (string | number)[]): Replacement => {
    // A replica cannot be on two sides.
    const sides = listParameters(run, lie.as).flatMap(([side, { kind }]) => {
      const others = lie[side];
      const isRival = parameter.kind === 'side' && kind === 'side' && Array.isArray(others);
      return isRival ? [[side, others.filter((id) => !chosen.includes(id))]] : [];
    });
    return replace({ ...lie, ...Object.fromEntries(sides), [key]: chosen });
  };
  const isSingle = parameter.kind === 'client' || parameter.kind === 'choice';
  const unset = parameter.kind === 'types' ? 'all' : DEFAULT;
  const describe = (): string => {
    if (value === undefined) return unset;
    if (isSingle) return String(value);
    if (parameter.kind !== 'types') return members.length === 0 ? 'nobody' : nameSet(members.map(Number));
    return members.length > MAX_TYPES
      ? formatCount(members.length, 'type')
      : joinWithAnd(members.map(String)) || 'none';
  };
  const listOptions = (): readonly Option[] => [
    ...(isSingle
      ? candidates.map((other) => createOption(String(other), other === value, change(other)))
      : listToggles(candidates, members, withMembers)),
    // Leaving out a field keeps the others, which the type of a rest does not know.
    ...(parameter.optional ? [createOption(unset, value === undefined, replace(without as Behave))] : []),
  ];
  return { name, text: describe(), listOptions };
}

/** Empty unless the protocol has inputs, whose values a liar can make up. */
export function offerSaying(
  liar: ReplicaId,
  place: Place,
  add: (say: Say) => Replacement,
  { run }: FaultContext,
): readonly Option[] {
  const [shape] = getTask(run).task?.sayable ?? [];
  if (shape === undefined) return [];
  const to = listOthers(run, liar).slice(0, 1);
  const when = isBeforeStart(place) ? endOfInstant(0) : place;
  const say: Say = { ...when, do: 'say', replica: liar, to, content: createContent(shape, 0) };
  return [createOption('it makes up a message', false, add(say))];
}

function createContent({ type, valueField, numbers }: Sayable, value: unknown): Say['content'] {
  return {
    ...Object.fromEntries(numbers.map(({ name, least }) => [name, least])),
    type,
    [valueField]: value,
  };
}

/** ". At 20 ms it sends ECHO with A to R1 and R2" */
export function describeSaying(say: Say, replace: Replace, { run }: FaultContext): Sentence['parts'] {
  const { content, replica, to } = say;
  const { sayable = [], values = [] } = getTask(run).task ?? {};
  const shape = sayable.find(({ type }) => type === content.type);
  const start = `. At ${nameTime(say)} it sends `;
  if (shape === undefined) return [`${start}${content.type} to ${nameSet(to)}`];
  const value = content[shape.valueField];
  const change = (fields: object): Replacement => replace({ ...say, content: { ...content, ...fields } });
  const type: Choice = {
    name: 'Message',
    text: shape.type,
    listOptions: () => [
      ...sayable.map((other) =>
        createOption(other.type, other === shape, replace({ ...say, content: createContent(other, value) })),
      ),
      createOption('Nothing', false, replace(null)),
    ],
  };
  const carried: Choice = {
    name: 'Value',
    text: values[Number(value)] ?? String(value),
    listOptions: () =>
      values.map((name, index) => createOption(name, index === value, change({ [shape.valueField]: index }))),
  };
  const numbers = shape.numbers.flatMap(({ name, least: min, most: max }) => {
    const entry = { value: Number(content[name] ?? min), min, max, decimals: 0, unit: '' };
    return [` and ${name} `, numberChoice(name, entry, (typed) => change({ [name]: typed }))];
  });
  const receivers: Choice = {
    name: 'Receivers',
    text: nameSet(to),
    listOptions: () =>
      listToggles(listOthers(run, replica), to, (ends) =>
        ends.length > 0 ? replace({ ...say, to: ends }) : null,
      ),
  };
  return [start, type, ' with ', carried, ...numbers, ' to ', receivers];
}
