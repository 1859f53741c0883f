/** Reads one stored attack of a stage's file: its setting and its steps. */
import { byzantineCluster, type ClusterRules, crashCluster } from '../../../core/kernel/cluster.ts';
import { type NumberRange, readNumber } from '../../../core/scenario/formats/numbers.ts';
import { checkKeys, type ScriptLine, singleLine } from '../../course/script/model/lines.ts';
import { expectedError, Mistake } from '../../course/script/model/mistake.ts';
import { limits } from './limits.ts';
import type { AttackStep, StoredAttack, WorkshopStage, WrittenMessage } from './stage.ts';

const settings = ['inputs', 'liar', 'delay', 'progress'];
const values = ['A', 'B'];
const valuesOrNull = [...values, 'null'];

type Setting = Pick<WorkshopStage, 'messages' | 'liars' | 'verdicts' | 'solves' | 'replicas'>;

export function clusterOf(liars: number): ClusterRules {
  return liars === 0 ? crashCluster : byzantineCluster;
}

export function parseAttack(title: string, { lines, line }: ScriptLine, stage: Setting): StoredAttack {
  checkKeys(lines, [...settings, 'crash', 'timeout', 'deliver', 'drop', 'lie'], 'in an attack');
  if (lines.length > limits.steps) throw expectedError(`at most ${limits.steps} steps`, lines.length, line);
  const [liar, delay] = [singleLine(lines, 'liar'), singleLine(lines, 'delay')];
  if (liar && stage.liars === 0)
    throw expectedError('no liar in a stage with "liars: 0"', liar.text, liar.line);
  const lie = lines.find(({ key }) => key === 'lie');
  if (lie && !liar) throw expectedError('a line "liar:" in an attack that lies', undefined, lie.line);
  const faultLines = lines.filter(({ key }) => key === 'liar' || key === 'crash');
  const faulty = faultLines.flatMap((entry) => readReplicas(entry, stage));
  const faults = clusterOf(stage.liars).faultsOf(stage.replicas);
  if (faulty.length > faults)
    throw expectedError(`at most ${faults} of the replicas to lie or crash`, faulty.length, line);
  const inputs = lines.filter(({ key }) => key === 'inputs').map((entry) => readInputs(entry, stage));
  if (inputs.length > limits.inputs)
    throw expectedError(`at most ${limits.inputs} inputs`, inputs.length, line);
  const owesProgress =
    stage.solves === 'broadcast'
      ? stage.verdicts.includes('validity') && !faulty.includes(0)
      : stage.verdicts.includes('termination');
  return {
    title,
    inputs: inputs.length > 0 ? inputs : [listNames(stage).map((_, replica) => Math.min(replica, 1))],
    liar: liar ? (faulty[0] ?? null) : null,
    delay: delay ? readNumberAt(delay, { min: 0.1, max: limits.delay, decimals: 2 }) : null,
    needsProgress: readYesOrNo(singleLine(lines, 'progress')) ?? owesProgress,
    steps: lines
      .filter(({ key }) => !settings.includes(key))
      .map((step) => readStep(step, stage, faultLines)),
  };
}

export function readNumberAt({ text, line }: Pick<ScriptLine, 'text' | 'line'>, range: NumberRange): number {
  const read = readNumber(text, range);
  if (!read.ok) throw new Mistake(read.problem, line);
  return read.value;
}

export function readYesOrNo(entry: ScriptLine | undefined): boolean | undefined {
  if (entry && !/^(yes|no)$/i.test(entry.text)) throw expectedError('yes or no', entry.text, entry.line);
  return entry && /yes/i.test(entry.text);
}

/** Words between spaces or commas. */
export function readChoices<T extends string>(
  { text, line }: ScriptLine,
  choices: readonly T[],
): readonly T[] {
  return text.split(/[ ,]+/).map((word) => {
    const chosen = choices.find((choice) => choice === word);
    if (chosen === undefined) throw expectedError(`one of ${choices.join(', ')}`, word, line);
    return chosen;
  });
}

function listNames({ replicas }: Setting): readonly string[] {
  return Array.from({ length: replicas }, (_, replica) => `R${replica}`);
}

function readReplicas(entry: ScriptLine, stage: Setting): readonly number[] {
  const replicaNames = listNames(stage);
  return readChoices(entry, replicaNames).map((name) => replicaNames.indexOf(name));
}

function readInputs(entry: ScriptLine, { replicas }: Setting): readonly number[] {
  const inputs = readChoices(entry, values).map((name) => values.indexOf(name));
  if (inputs.length !== replicas) throw expectedError(`${replicas} inputs`, inputs.length, entry.line);
  return inputs;
}

function readStep(entry: ScriptLine, stage: Setting, faults: readonly ScriptLine[]): AttackStep {
  const { key, text, line } = entry;
  const faulty = faults.flatMap((fault) => readReplicas(fault, stage));
  const crashed = faults.flatMap((fault) =>
    fault.key === 'crash' && fault.line < line ? readReplicas(fault, stage) : [],
  );
  if (key === 'crash' || key === 'timeout') return { kind: key, replicas: readReplicas(entry, stage) };
  const words = text.replace(/, *(?=R\d\b)/g, ' ').match(/[[\],]|[^[\], ]+/g) ?? [];
  const types = Object.keys(stage.messages);
  const message = readMessage(words, stage, line, 0);
  if (words.length > 0)
    throw expectedError(`a message such as "${types[0] ?? 'VOTE'} A view 0 from R0 to R1"`, words[0], line);
  if (key !== 'lie' && message.carries.length > 0) throw expectedError('brackets only in a lie', text, line);
  if (key === 'drop' && !message.from?.every((from) => crashed.includes(from)))
    throw expectedError('"from" and a replica that has crashed, because links are reliable', text, line);
  if (key === 'deliver' || key === 'drop') return { kind: key, message };
  if (message.from !== null) throw expectedError('"from" only inside the brackets of a lie', text, line);
  if (message.to?.some((to) => faulty.includes(to)))
    throw expectedError('a lie to others than the liar', text, line);
  checkLie(message, stage, line);
  return { kind: 'lie', message };
}

/** Takes the words of one message from the front of `words`. */
function readMessage(words: string[], stage: Setting, line: number, depth: number): WrittenMessage {
  if (depth > limits.depth) throw expectedError(`at most ${limits.depth} levels of brackets`, depth, line);
  const [types, replicaNames] = [Object.keys(stage.messages), listNames(stage)];
  const take = (...choices: readonly string[]) => (choices.includes(words[0] ?? '') && words.shift()) || null;
  function takeReplicas(word: string): readonly number[] | null {
    if (!take(word)) return null;
    const replicas = new Set<number>();
    for (let name = take(...replicaNames); name; name = take(...replicaNames))
      replicas.add(replicaNames.indexOf(name));
    if (replicas.size === 0)
      throw expectedError(`one of R0 to ${replicaNames.at(-1)} after "${word}"`, words[0], line);
    return [...replicas];
  }
  const [first = ''] = words;
  if (/^(?!R\d$)[A-Z]\w+$/.test(first) && !Object.hasOwn(stage.messages, first))
    throw expectedError('a type that a line "message:" declares', first, line);
  const [type, value] = [take('all') ? null : take(...types), take(...valuesOrNull)];
  const range = { min: 0, max: limits.view, decimals: 0 };
  const view = take('view') ? readNumberAt({ text: words.shift() ?? '', line }, range) : null;
  const kinds = stage.messages[type ?? ''] ?? {};
  if (value === 'null' && type !== null && !Object.values(kinds).includes('value?'))
    throw expectedError(`A or B after ${type}`, value, line);
  const fields = takeFields(words, kinds, line);
  const [from, to] = [takeReplicas('from'), depth === 0 ? takeReplicas('to') : null];
  const carries: WrittenMessage[] = [];
  if (take('[') && !take(']')) {
    do carries.push(readMessage(words, stage, line, depth + 1));
    while (take(','));
    if (!take(']')) throw expectedError('a message of this stage, "," or "]"', words[0], line);
  }
  return {
    type,
    value: value === null ? null : valuesOrNull.indexOf(value),
    view,
    fields,
    from,
    to,
    carries,
  };
}

/** Takes words such as `last=-1` from the front of `words`. */
function takeFields(
  words: string[],
  kinds: Setting['messages'][string],
  line: number,
): Record<string, number> {
  const fields: Record<string, number> = {};
  while (words[0]?.includes('=')) {
    const [name = '', text = ''] = words.shift()?.split('=') ?? [];
    const kind = kinds[name];
    const choices = kind === 'value?' ? valuesOrNull : values;
    if (kind === 'view' || kind === 'view?')
      fields[name] = readNumberAt(
        { text, line },
        { min: kind === 'view' ? 0 : -1, max: limits.view, decimals: 0 },
      );
    else if (kind !== 'value' && kind !== 'value?')
      throw expectedError('a field of this type before "="', name, line);
    else if (choices.includes(text)) fields[name] = choices.indexOf(text);
    else throw expectedError(`one of ${choices.join(', ')} for ${name}`, text, line);
  }
  return fields;
}

function checkLie(
  { type, value, fields, from, carries }: WrittenMessage,
  stage: Setting,
  line: number,
): void {
  if (type === null) throw expectedError('the type of each message in a lie', undefined, line);
  const kinds = Object.entries(stage.messages[type] ?? {}).flatMap(([name, kind]) =>
    fields?.[name] === undefined ? kind : [],
  );
  if (from === null && value === null && kinds.includes('value'))
    throw expectedError(`A or B after ${type}`, undefined, line);
  const count = carries.reduce((sum, inner) => sum + (inner.from?.length ?? 1), 0);
  if (count > stage.replicas)
    throw expectedError(`at most ${stage.replicas} messages in brackets`, count, line);
  for (const inner of carries) {
    checkLie(inner, stage, line);
    if (from !== null || !kinds.includes(`[${inner.type}]`))
      throw expectedError(`a message that the liar can put into this ${type}`, inner.type, line);
  }
}
