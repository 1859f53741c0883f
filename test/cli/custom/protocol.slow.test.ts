/**
 * A user's protocol: the template is safe, its suggested mistakes are found, and bad code gets a line.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { fromRoot } from '../../../scripts/run.mjs';
import { findScenario } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { runTrial } from '../../../src/cli/custom/trial.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import { search } from '../../../src/explore/attack/search.ts';
import { swarmRuns } from '../../../src/explore/attack/swarm-runs.ts';
import type { SearchQuestion } from '../../../src/explore/attack/text/progress.ts';
import { Reach } from '../../../src/explore/covered/reach.ts';
import { loadFiles, template, unload } from '../../support/cli/custom-protocols.ts';
import { catalogueRun, column, gridAt } from '../../support/runs/grids.ts';

const bounds = { replicas: 4, requests: 2, liars: 1, timeouts: 0, crashes: 1, seconds: 600, memory: 800 };
const question: SearchQuestion = {
  protocol: 'my-protocol',
  bugs: [],
  goal: 'any',
  method: 'exhaustive',
  seed: 1,
  sizes: [{ replicas: 4, liars: 1 }],
  budget: null,
  swarm: 0,
  ...bounds,
};
const folder = mkdtempSync(join(tmpdir(), 'own-'));
afterAll(() => {
  unload();
  rmSync(folder, { recursive: true });
});

const load = (source: string) => loadFiles({ 'mine.ts': source });

/** The template with one more line in the handler of proposals. */
function withLine(line: string): string {
  const more =
    'const seen = new Set(); const weak = new WeakSet(); const shared = {}; const deeper = () => 1 + deeper();';
  return `${template.replace(/\/\/ MISTAKE 2.*/, line)}\n${more}`;
}

function sim(...args: readonly string[]) {
  return spawnSync(process.execPath, [fromRoot('scripts/sim.mjs'), ...args], {
    cwd: folder,
    encoding: 'utf8',
  });
}

it('finds nothing in the whole space of the template, nor in a swarm', async () => {
  await load(template);
  let ended: unknown;
  const found = await search(
    { ...question, requests: 1, sizes: [{ replicas: 4, liars: 0 }], crashes: 0 },
    ({ exhaustive }) => {
      ended = exhaustive?.ended;
    },
  );
  expect([found, ended]).toEqual([null, 'whole-space']);
  const swarm = await swarmRuns(question, 0, new Reach());
  expect([await swarm.run(), await swarm.run()]).toEqual([null, null]);
});

it.each([
  [1, 'agreement', 'guided', /Math.floor.*/, 'f + 1;'],
  [2, 'no-equivocation', 'exhaustive', /MISTAKE 2.*\n.*/, ''],
  [3, 'no-equivocation', 'exhaustive', /MISTAKE 3.*\n.*/, ''],
  [4, 'certificates', 'guided', /\.filter\(.*/, ';'],
  [5, 'progress', 'guided', /progress: .*/, ''],
] as const)('finds that mistake %i violates %s', async (_number, verdict, method, right, wrong) => {
  await load(template.replace(right, wrong));
  expect(await search({ ...question, method, seed: 2 }, () => {})).toMatchObject({ verdict });
});

it('finds in a swarm what needs more requests than the search has', async () => {
  await load(template.replace('certificate: equal', 'certificate: slot > 2 ? [] : equal'));
  const attack = await search({ ...question, budget: 1, swarm: 8 }, () => {});
  expect(attack).toMatchObject({ method: 'swarm', verdict: 'certificates' });
});

/** The template, in which a VOTE names only this field besides its digest. Slot s has view s + 6. */
function withVotesFor(fields: string): string {
  return template
    .replace('{ slot: q.slot(), digest:', `{ ${fields}, digest:`)
    .replace('VOTE slot {slot},', 'VOTE')
    .replace('VOTE, { slot,', `VOTE, { ${fields.includes('view') ? 'view: slot + 6' : 'slot'},`)
    .replaceAll('vote.slot', '(vote.slot ?? vote.view - 6)')
    .replace('{ slot, view: 0,', '{ slot, view: slot + 6,');
}

it.each(['view: q.view()', 'slot: q.slot()'])(
  'judges the certificate of votes with only %s',
  async (field) => {
    async function verdictOf(certificate: string) {
      await load(withVotesFor(field).replace('certificate: equal', `certificate: ${certificate}`));
      const scenario = findScenario('my-protocol-first', known) as Scenario;
      const { verdicts, commits } = await runScenario(scenario, scenario.workload.commands);
      expect(commits).not.toEqual([]);
      return verdicts.find(({ property }) => property === 'certificates')?.verdict;
    }
    expect(await verdictOf('equal')).toBe('holds');
    expect(await verdictOf('equal.slice(0, 2)')).toBe('violated');
    expect(await verdictOf('equal.map(() => equal[0])')).toBe('violated');
    expect(await verdictOf('Object.values(entryOf(turn, 1).votes)')).toBe('violated');
  },
);

it('finds a violation that happens as the replicas start', async () => {
  await load(readFileSync(fromRoot('test/support/cli/no-agreement.ts'), 'utf8'));
  const found = await search({ ...question, protocol: 'no-agreement' }, () => {});
  expect(found).toMatchObject({ verdict: 'agreement', commands: [] });
});

it('fails a protocol that answers nothing, and allows labels, generators and draws', async () => {
  const line = 'a: for (const x of (function* () { yield 1 })()) do continue a; while (x);';
  await load(withLine(`${line} return q.persist(turn, 'x', turn.ctx.draw('x'));`));
  expect((await runTrial(question, { cores: 1 })).value.attack).toMatchObject({
    method: 'no-faults',
    verdict: 'progress',
  });
});

it.each([
  ['const = 1;', 'syntax'],
  ['if (slot > 0) {', 'bracket', 'function onProposal'],
  ['Math.random();', 'Math.random'],
  ['new Date();', 'Date'],
  ['(async () => {})();', 'async'],
  ['turn.state.nothing.more;', 'TypeError'],
  ['while (true) for (const _ of [1]);', 'loop'],
  ['for (;;) q.recheck(turn, 1);', 'recheck'],
  ['deeper();', 'RangeError', 'const seen'],
  ['turn.state.log[slot] = {};', 'in place'],
  ['shared[slot] = 1;', 'in place'],
  ['if (seen.has(slot)) return; seen.add(slot);', 'in place'],
  ['if (weak.has(weak)) return; WeakSet.prototype.add.call(weak, weak);', 'same event'],
  ["rules.cite(turn, 'vot', {});", '"vot"'],
  ['turn.state = { ...turn.state, seen };', 'Set', 'REQUEST:'],
  ['q.send(turn, 4, proposal);', 'found 4'],
  ["q.arm(turn, 'x');", 'timer'],
  ['(({ a }) => a)(null);', 'TypeError'],
])('names the line for %s', async (line, word, blamed = line) => {
  const source = withLine(line);
  const number = source.split('\n').findIndex((text) => text.includes(blamed)) + 1;
  const tried = load(source).then(() => runTrial(question, { cores: 1 }));
  await expect(tried).rejects.toThrow(new RegExp(`^expected .*${word}.*, at mine.ts:${number}$`));
});

it.each([
  ['', /defineProtocol.*:1$/],
  ["\nimport 'left-pad';", /left-pad.*:2$/],
  ["\nimport { sing } from 'quorumscope/protocol'; sing();", /sing.*:2$/],
  ['\r\n\r\nlet count = 0;', /let.*:3$/],
  [template.replace('VOTE: onVote,', ''), /^expected steps.receive.VOTE.*:\d{3}$/],
  [template.replace("'my-protocol'", "'pbft'"), /pbft.*:\d{3}$/],
  [template.replace("phase: 'VOTE'", "phase: 'VOTES'"), /certificate.*VOTES.*:\d{3}$/],
])('refuses file %#', (source, problem) => expect(load(source)).rejects.toThrow(problem));

it.each([
  ['cluster: { ...q.byzantineCluster, quorum },', 'cluster: { ...q.byzantineCluster, quorum: () => none },'],
  ['certificate: {', 'properties: () => [{ observe: () => none }], certificate: {'],
])('names the line of an exception outside of a step: %s', async (right, wrong) => {
  await load(template.replace(right, wrong));
  const line = template.split('\n').findIndex((text) => text.includes(right)) + 1;
  await expect(runTrial(question, { cores: 1 })).rejects.toThrow(new RegExp(`none.*, at mine.ts:${line}$`));
});

it('names the value that the first scenario cannot have', async () => {
  await load(template.replace('quorum },', 'quorum, least: 999 },'));
  await expect(runTrial(question, { cores: 1 })).rejects.toThrow('found 999');
});

it('overwrites nothing, attacks in threads, plays the attack, and reports a mistake of a thread', () => {
  writeFileSync(join(folder, 'mine.ts'), template.replace(/MISTAKE 3.*\n.*/, ''));
  expect(sim('new', 'mine').status).toBe(2);
  const tried = sim('try', 'mine.ts', '--json', '--method=exhaustive', '--seconds=600');
  const { attack, link } = JSON.parse(tried.stdout);
  expect([tried.status, attack.verdict]).toEqual([1, 'no-equivocation']);
  const { verdicts } = JSON.parse(sim('run', link, '--with', 'mine.ts', '--json').stdout);
  expect(verdicts).toContainEqual(expect.objectContaining({ verdict: 'violated', event: attack.event }));
  writeFileSync(join(folder, 'mine.ts'), withLine('for (;;);'));
  const { status, stderr } = sim('check', '--protocol=mine.ts', '--method=exhaustive');
  expect([status, stderr]).toEqual([2, expect.stringMatching(/loop.*mine.ts:\d+\n$/)]);
}, 120_000);

it('the template gets a table, and logs if it asks for them', async () => {
  const boardOf = async (source: string) => {
    const run = await catalogueRun(`${(await load(source)).id}-first`, 200);
    return gridAt(run, run.length);
  };
  const table = await boardOf(template);
  expect(table.columns.map(({ name }) => name)).toEqual(expect.arrayContaining(['view', 'executed']));
  expect(column(table, 'newest value')[1]).toMatchObject({
    form: 'final',
    letter: expect.stringMatching(/^[A-Z]$/),
  });
  expect(column(table, 'decided')[1]).toMatchObject({ form: 'final', letter: 'B' });
  expect(column(table, 'proposal')[1]).toMatchObject({ form: 'held', letter: 'B' });
  const logs = await boardOf(template.replace('  steps: {', "  view: { board: { kind: 'logs' } },\n$&"));
  expect(column(logs, 'slot 1').map(({ form, letter }) => `${letter} ${form}`)).toEqual(
    Array(4).fill('A final'),
  );
});
