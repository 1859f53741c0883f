/** Checks the shape and the size of a reason that a protocol file gives, before the page may draw it. */
import { isCount, isDigest, isRecord } from '../../core/kernel/form.ts';
import { show } from '../../core/scenario/problem.ts';
import { limits } from './limits.ts';

/** Returns "expected …, found …", or null if the value is right. */
type Check = (value: unknown, place: string) => string | null;

export function findReasonProblem(reason: unknown, replicas: number): string | null {
  const replica = must(`a replica from 0 to ${replicas - 1}`, (id) => isCount(id) && id < replicas);
  const signers = all(
    list(replica, 0, replicas),
    must('different replicas', (ids) => Array.isArray(ids) && new Set(ids).size === ids.length),
  );
  const count = record(
    { label: text, voters: signers, needed: number },
    { value: digest, weights: list(number, replicas, replicas) },
  );
  const report = record({ from: replica, value: digestOrNull, note: text }, { signers });
  const forms: Readonly<Record<string, Check>> = {
    comparison: record({ left: operand, relation: oneOf(relations), right: operand }),
    count: all(count, (part, place) => checkThreshold(part, place, replicas)),
    change: record({ before: operand, after: operand }),
    reports: record({ label: text, reports: list(report, 1, replicas), chosen: digestOrNull }),
    timeout: record({ label: text }, { waited: number }),
  };
  const part: Check = (given, place) => {
    if (!isRecord(given)) return describe('an object', given, place);
    const { form, ...members } = given;
    return oneOf(Object.keys(forms))(form, `${place}.form`) ?? forms[String(form)]?.(members, place) ?? null;
  };
  return record({ parts: list(part, 1, limits.reasonParts), outcome: text })(reason, 'reason');
}

const relations = ['=', '≠', '<', '≤', '>', '≥', 'extends', 'does not extend'];

const number = must('a whole number from 0', isCount);
const digest = must('a digest', isDigest);
const digestOrNull = must('a digest or null', (value) => value === null || isDigest(value));
const text = must(
  `a text of at most ${limits.reasonCharacters} characters`,
  (value) => typeof value === 'string' && value.length <= limits.reasonCharacters,
);
const log = list(record({ value: digestOrNull }, { note: text }), 0, limits.reasonEntries);
const isLock = must('true', (value) => value === true);
const operand = record({}, { label: text, value: digestOrNull, text, log, isLock, note: text });

/** Without weights, the stage draws a seat for each vote that is needed. */
function checkThreshold(count: unknown, place: string, replicas: number): string | null {
  const { needed, weights } = Object(count);
  const fits = weights !== undefined || needed <= replicas;
  return fits ? null : describe(`at most ${replicas}`, needed, `${place}.needed`);
}

function describe(expected: string, found: unknown, place: string): string {
  const shown = typeof found === 'function' ? 'a function' : show(found);
  return `expected ${expected} for ${place}, found ${shown}`;
}

function must(expected: string, isRight: (value: unknown) => boolean): Check {
  return (value, place) => (isRight(value) ? null : describe(expected, value, place));
}

function oneOf(names: readonly string[]): Check {
  return must(`one of ${names.join(', ')}`, (value) => names.some((name) => name === value));
}

function all(first: Check, second: Check): Check {
  return (value, place) => first(value, place) ?? second(value, place);
}

function list(item: Check, least: number, most: number): Check {
  const expected = `a list of ${least === most ? most : `${least} to ${most}`}`;
  return (value, place) => {
    if (!Array.isArray(value) || value.length < least || value.length > most)
      return describe(expected, value, place);
    return Array.from(value, (member, index) => item(member, `${place}[${index}]`)).find(Boolean) ?? null;
  };
}

function record(
  required: Readonly<Record<string, Check>>,
  optional: Readonly<Record<string, Check>> = {},
): Check {
  const checks = { ...required, ...optional };
  return (value, place) => {
    if (!isRecord(value)) return describe('an object', value, place);
    const unknown = Object.keys(value).find((name) => !Object.hasOwn(checks, name));
    if (unknown !== undefined)
      return `expected only ${Object.keys(checks).join(', ')} in ${place}, found ${show(unknown)}`;
    const given = Object.entries(checks).filter(([name]) => name in required || value[name] !== undefined);
    return given.map(([name, check]) => check(value[name], `${place}.${name}`)).find(Boolean) ?? null;
  };
}
