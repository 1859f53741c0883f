/** A built-in id gives the same result in any letter case, and with spaces around it. */
import { describe, expect, it } from 'vitest';
import { catalogue } from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { packs } from '../../src/assembly/protocols.ts';
import { runScenario } from '../../src/assembly/run.ts';
import { withFile } from '../../src/cli/custom/with-file.ts';
import { dispatch } from '../../src/cli/dispatch.ts';
import { createNodeCli } from '../../src/cli/main-thread.ts';
import { accept } from '../../src/core/scenario/problem.ts';
import { validateScenario } from '../../src/core/scenario/validate.ts';
import { minimise } from '../../src/explore/minimise/minimise.ts';
import { startCommand } from '../support/cli/command.ts';

type Spell = (id: string) => string;

const exactly: Spell = (id) => id;
const loosely: Spell = (id) => ` ${id === id.toUpperCase() ? id.toLowerCase() : id.toUpperCase()} `;

async function sim(args: readonly string[], files: Readonly<Record<string, string>> = {}) {
  const real = createNodeCli(known, runScenario, minimise);
  const printed = { out: '', err: '' };
  const cli = {
    ...real,
    cores: 1,
    now: () => 0,
    readText: (path: string, maxBytes: number) =>
      path in files ? accept(files[path]) : real.readText(path, maxBytes),
    out: (text: string) => (printed.out += text),
    err: (text: string) => (printed.err += text),
  };
  const code = await withFile(cli, args, dispatch);
  return { code, ...printed };
}

async function expectSameResult(call: (spell: Spell) => ReturnType<typeof sim>): Promise<void> {
  const exact = await call(exactly);
  expect(exact.code, exact.err).toBeLessThan(2);
  expect(await call(loosely)).toEqual(exact);
}

const ID_KEYS = ['bugs', 'bug', 'do', 'as', 'type', 'types', 'on', 'violated', 'hidden', 'authenticator'];

function respell(value: unknown, key = ''): unknown {
  if (typeof value === 'string') return ID_KEYS.includes(key) ? loosely(value) : value;
  if (Array.isArray(value)) return value.map((item) => respell(item, key));
  if (typeof value !== 'object' || value === null || key === 'edits') return value;
  const entries = Object.entries(value).map(([name, member]) => {
    if (key === 'content') return [name, name === 'type' ? loosely(member) : member];
    if (key === 'protocol' && name === 'id') return [name, loosely(member)];
    return [key === 'verdicts' || key === 'own' ? loosely(name) : name, respell(member, name)];
  });
  return Object.fromEntries(entries);
}

describe('in a file', () => {
  it('every scenario of the catalogue is read alike', () => {
    for (const source of catalogue) {
      const read = validateScenario(respell(source), known);
      expect(JSON.stringify(read), source.id).toBe(JSON.stringify(validateScenario(source, known)));
    }
  });

  it('a session runs alike', () =>
    expectSameResult((spell) => {
      const commands = [
        { atMs: 0, do: spell('behave'), replica: 3, as: spell('silent') },
        { atMs: 0, do: spell('delay'), type: spell('COMMIT'), byMs: 5 },
      ];
      const file = JSON.stringify({ version: 1, session: { scenario: spell('first-light'), commands } });
      return sim(['run', 'x.json', '--json'], { 'x.json': file });
    }));

  it('a course and its lesson play alike', () =>
    expectSameResult((spell) => {
      const lesson = `# L\nprotocol: ${spell('pbft')}\n## S\nscenario: ${spell('first-light')}
with: bug ${spell('votes-twice')}\ndo: make R3 ${spell('silent')}
until: R1 sends ${spell('PREPARE')}\nsay: Hello.\n`;
      const course = `# C\n=== challenge: ${spell('pay-twice')}\n=== lesson\n${lesson}`;
      return sim(['play', 'c.txt'], { 'c.txt': course });
    }));

  it('one key in two spellings is refused', () => {
    const verdicts = { agreement: 'holds', Agreement: 'violated' };
    expect(validateScenario({ ...catalogue[0], expect: { verdicts } }, known).ok).toBe(false);
  });
});

it.each<[string, (spell: Spell) => readonly string[]]>([
  [
    'run',
    (spell) => [spell('first-light'), '--bugs', `${spell('votes-twice')},${spell('nonce-unchecked@1')}`],
  ],
  ['run', (spell) => ['first-light', '--csv', spell('replicas')]],
  ['swarm', (spell) => ['--protocol', spell('pbft'), '--seeds', '1..1', '--small', '--json']],
  ['minimise', (spell) => [spell('fork-two-colluders'), '--verdict', spell('pbft/prepared-unique')]],
  ['play', (spell) => [spell('pay-twice')]],
  ['list', (spell) => [spell('pbft')]],
])('%s reads the ids in its arguments alike', (name, args) =>
  expectSameResult((spell) => sim([name, ...args(spell)])),
);

it('a file comes before an id in another spelling, and keeps its own id', async () => {
  const file = JSON.stringify({ ...catalogue[0], id: 'Primary-Crash' });
  for (const name of ['Primary-Crash', 'pbft']) {
    const { out } = await sim(['run', name, '--json'], { [name]: file });
    expect(JSON.parse(out).scenario).toBe('Primary-Crash');
  }
});

it.each(packs.map(({ definition }) => definition.id))('run and list take the protocol %s', async (id) => {
  const report = JSON.parse((await sim(['run', id, '--json', '--until-ms', '1'])).out);
  const listed = JSON.parse((await sim(['list', id, '--json'])).out);
  expect(listed).toContainEqual(expect.objectContaining({ id: report.scenario }));
  expect(new Set(listed.map(({ protocol }) => protocol))).toEqual(new Set([id]));
});

it('check takes its protocol without the flag, and its bugs as run does', async () => {
  const loose = 'PBFT --bug Votes-Twice --goal Fork --option COMMITQUORUM=2';
  const { out } = await startCommand(`check ${loose} --budget 1 --cores 1 --json`, {}).ended;
  const question = { protocol: 'pbft', bugs: ['votes-twice'], goal: 'fork', own: { commitQuorum: 2 } };
  expect(JSON.parse(out).question).toMatchObject(question);
});

it.each([
  ['run primary-crsh', 'primary-crash'],
  ['run first-light --bugs votes-twise', 'votes-twice'],
  ['play twenty-minuts', 'twenty-minutes'],
  ['check pbtf', 'pbft'],
  ['list pbtf', 'pbft'],
  ['minimise first-light --verdict agremeent', 'agreement'],
])('%s offers %s, and no long list', async (line, nearest) => {
  const { code, err } = await sim(line.split(' '));
  const offered = /\(the nearest \w+ (.*?)\)/.exec(err)?.[1].split(', ');
  expect(code).toBeGreaterThan(0);
  expect(offered?.[0]).toBe(nearest);
  expect(offered?.length).toBeLessThan(4);
});

it('a report begins with the violation, and describes the replicas at that event', async () => {
  const { out } = await sim(['run', 'fork-two-colluders']);
  expect(out.split('\n')[0]).toMatch(/agreement.*52/);
  const { replicas, commits } = JSON.parse((await sim(['run', 'fork-two-colluders', '--json'])).out);
  const slots = commits.filter((commit) => commit.replicas.includes(2)).map(({ slot }) => slot);
  expect([replicas[2].executedSlot, slots]).toEqual([1, [1]]);
});
