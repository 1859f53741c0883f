/**
 * Scenario and session files as text: line and column, sessions told from scenarios, what survives printing.
 */
import { describe, expect, it } from 'vitest';
import { crashCluster } from '../../../src/core/kernel/cluster.ts';
import { limits } from '../../../src/core/scenario/limits.ts';
import { parseFile } from '../../../src/core/scenario/parse.ts';
import { sessionScenario } from '../../../src/core/scenario/session.ts';
import type { SessionFile } from '../../../src/core/scenario/types.ts';
import { checkCommands, printFile, validateScenario } from '../../../src/core/scenario/validate.ts';
import { knownForTests as known, leastScenario as least } from '../../support/known.ts';

describe('text', () => {
  it.each([
    ['', 'expected a value, found the end of the text, at line 1, column 1'],
    ['{"a" 1}', 'expected a colon, found "1", at line 1, column 6'],
    ['{"version": 1} 2', 'expected the end of the text, found "2", at line 1, column 16'],
    ['{"a": 1, "a": 2}', 'expected each key once, found "a" again, at line 1, column 10'],
    ['{}\n/* hello', 'expected the end of a comment, found "/* hello", at line 2, column 1'],
    ['{\n “version”: 1}', 'expected straight quotes ("), found "“version”", at line 2, column 2'],
    ["{'version': 1}", 'expected straight quotes ("), found "\'version\'", at line 1, column 2'],
    ['{"id": ”x”}', 'expected straight quotes ("), found "”x”", at line 1, column 8'],
    ['{"a": [1,,2]}', 'expected a value, found ",", at line 1, column 10'],
    ['{"a": "x\n"}', 'expected the end of a string, found "\\"x", at line 1, column 7'],
    ['['.repeat(40), 'expected at most 32 levels of nesting, found more, at line 1, column 33'],
  ])('refuses %j by line and column', (text, problem) => {
    expect(parseFile(text, known)).toEqual({ ok: false, problem });
  });

  it.each([
    [
      'comments',
      '// week 5: "\n{"version": 1, /* [ */ "id": "x", "protocol": {"id": "pbft", "replicas": 4}} // end',
    ],
    ['commas too many', '{"version": 1, "id": "x", "protocol": {"id": "pbft", "replicas": 4, /* 4 */ },\n}'],
    ['values in quotes', '{"version": "1", "id": "x", "protocol": {"id": "pbft", "replicas": " 4 "}}'],
    ['a code fence', '```json\n{"version": 1, "id": "x", "protocol": {"id": "pbft", "replicas": 4}}\n```\n'],
  ])('may have %s', (_what, text) => {
    const plain = { version: 1, id: 'x', protocol: { id: 'pbft', replicas: 4 } };
    expect(parseFile(text, known)).toEqual(validateScenario(plain, known));
  });

  it('is placed as it was written, after comments and commas too many', () => {
    const text = `/* one\n two */ {"version": 1,\n "title": "//,]", "id": "x", "protocol": {"id": "pbft", "replicas": 0,},}`;
    const problem =
      'expected a whole number from 1 to 128, found 0, at /protocol/replicas (line 3, column 69)';
    expect(parseFile(text, known)).toEqual({ ok: false, problem });
  });

  it('adds line and column to the place of a value', () => {
    const text =
      '\ufeff{\r\n  "version": 1, "id": "x",\r\n  "protocol": { "id": "pbft", "replicas": 0 }\r\n}\r\n';
    const problem =
      'expected a whole number from 1 to 128, found 0, at /protocol/replicas (line 3, column 43)';
    expect(parseFile(text, known)).toEqual({ ok: false, problem });
  });

  it('has as few replicas as its protocol allows', () => {
    const paxos = { cluster: crashCluster, behaviours: [], bugs: [] };
    const source = { ...least, protocol: { id: 'paxos', replicas: 3 } };
    expect(validateScenario(source, { ...known, protocols: { paxos } }).ok).toBe(true);
  });

  it('places a missing key at the object that lacks it', () => {
    const text = '{"version": 1, "id": "x",\n\n "protocol": {"replicas": 4}}';
    const problem = 'expected the key "id", found nothing, at /protocol/id (line 3, column 14)';
    expect(parseFile(text, known)).toEqual({ ok: false, problem });
  });

  it('refuses a file that is too long', () => {
    const text = ' '.repeat(limits.scenarioCharacters + 1);
    const problem = 'expected at most 1048576 characters, found 1048577, at the end of the text';
    expect(parseFile(text, known)).toEqual({ ok: false, problem });
  });

  it('survives nesting that hides from the bracket count', () => {
    expect(parseFile(`/*"*/${'['.repeat(200_000)}`, known).ok).toBe(false);
  });

  it('says everything on one line', () => {
    const checked = parseFile(JSON.stringify({ ...least, id: 'a\nb\u2028c\u0007' }), known);
    expect(checked.ok ? '' : checked.problem).not.toMatch(/[\p{Cc}\p{Zl}\p{Zp}]/u);
  });
});

const crash = { atMs: 3, do: 'crash', replica: 1 } as const;

describe('session', () => {
  const session = { version: 1, session: { scenario: least, seed: 7, commands: [crash] } };

  it('is told from a scenario by its key', () => {
    const parsed = parseFile(JSON.stringify(session), known);
    expect(parsed).toMatchObject({
      ok: true,
      value: { session: { seed: 7, scenario: { id: 'x', seed: 42 } } },
    });
    expect(parseFile(JSON.stringify(least), known)).toMatchObject({ ok: true, value: { id: 'x' } });
  });

  it('survives printing', () => {
    const parsed = parseFile(JSON.stringify(session), known);
    expect(parsed.ok && parseFile(printFile(parsed.value), known)).toEqual(parsed);
  });

  it.each([
    [{}, 'expected the key "scenario", found nothing, at /session/scenario'],
    [
      { scenario: 'x', more: 1 },
      'expected one of the keys scenario, seed, commands, notes, edition, branches, cursor, found "more", at /session/more',
    ],
    [{ scenario: 7 }, 'expected the id of a scenario or a scenario, found 7, at /session/scenario'],
    [{ scenario: { ...least, version: 3 } }, 'expected 1, found 3, at /session/scenario/version'],
    [
      { scenario: least, commands: [{ atMs: 1, do: 'crash', replica: 4 }] },
      'expected a replica from 0 to 3, found 4, at /session/commands/0/replica',
    ],
  ])('refuses %j', (value, problem) => {
    const parsed = parseFile(JSON.stringify({ version: 1, session: value }), known);
    expect(parsed.ok ? 'accepted' : parsed.problem.replace(/ \(line .*\)$/, '')).toBe(problem);
  });

  it('may name its schema for an editor, as a scenario may', () => {
    const $schema = './scenario.schema.json';
    const plain = { version: 1, session: { scenario: least } };
    const named = { $schema, version: 1, session: { scenario: { ...least, $schema } } };
    expect(parseFile(JSON.stringify(named), known)).toEqual(parseFile(JSON.stringify(plain), known));
  });

  it('amounts to its scenario with its own seed and its commands behind', () => {
    const checked = validateScenario({ ...least, commands: [{ atMs: 9, do: 'heal' }] }, known);
    if (!checked.ok) throw new Error(checked.problem);
    const file = (scenario: SessionFile['session']['scenario']): SessionFile => {
      return { version: 1, session: { scenario, seed: 7, commands: [crash] } };
    };
    const whole = {
      ok: true,
      value: { ...checked.value, seed: 7, commands: [{ atMs: 9, do: 'heal' }, crash] },
    };
    const find = (id: string) => (id === 'x' ? checked.value : null);
    expect(sessionScenario(file(checked.value), known, () => null, [])).toEqual(whole);
    expect(sessionScenario(file('x'), known, find, ['x'])).toEqual(whole);
    expect(sessionScenario(file('y'), known, find, ['x'])).toEqual({
      ok: false,
      problem: expect.stringMatching(/"y".*session\/scenario/),
    });
  });

  it('has its commands checked against the scenario that it names', () => {
    const checked = validateScenario(least, known);
    const file: SessionFile = {
      version: 1,
      session: { scenario: 'x', commands: [{ ...crash, replica: 9 }] },
    };
    expect(sessionScenario(file, known, () => (checked.ok ? checked.value : null), [])).toEqual({
      ok: false,
      problem: expect.stringMatching(/0 to 3.*9.*replica$/),
    });
  });
});

describe('single commands', () => {
  it('are checked against a scenario', () => {
    const checked = validateScenario(least, known);
    if (!checked.ok) throw new Error(checked.problem);
    expect(checkCommands(checked.value, [crash], known)).toEqual({ ok: true, value: [crash] });
    const refused = checkCommands(checked.value, [crash, { ...crash, replica: 4 }], known);
    expect(refused).toEqual({
      ok: false,
      problem: expect.stringMatching(/0 to 3.*4.*commands\/1\/replica$/),
    });
    expect(checkCommands(checked.value, [{ do: 'crash' }], known)).toEqual({
      ok: false,
      problem: expect.stringMatching(/"atMs".*commands\/0/),
    });
  });
});
