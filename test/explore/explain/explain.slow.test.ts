/** An attack on a user's file is made short, told in letters, and leads to a line of the file. */
import { afterAll, expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { validateScenario } from '../../../src/core/scenario/validate.ts';
import { buildAttack } from '../../../src/explore/attack/attack-of.ts';
import { summariseCoverage } from '../../../src/explore/attack/covered-of.ts';
import { findFatalStep } from '../../../src/explore/explain/fatal.ts';
import { createCase } from '../../../src/explore/minimise/candidates/case.ts';
import { loadFiles, template, unload } from '../../support/cli/custom-protocols.ts';
import { runSearch } from '../../support/search/searches.ts';

afterAll(unload);

const pay = (account: number) => ({ kind: 'transfer', account, to: account + 1, asset: 'USD', amount: '25' });
const deliver = (message: string) => ({ do: 'deliver', message });
const restart = (replica: number) => ['crash', 'recover'].map((act) => ({ do: act, replica }));

/** The steps are 50 µs apart. */
async function attackOn(source: string, replicas: number, verdict: string, steps: readonly object[]) {
  const { id } = await loadFiles({ 'mine.ts': source });
  const file = {
    version: 1,
    id: 'attack',
    protocol: { id, replicas },
    network: { delayMs: 10 },
    workload: { source: 'inline', clients: 2, commands: [pay(1), pay(2)] },
    commands: steps.map((step, at) => ({ ...step, atMs: (at + 1) / 20 })),
    until: { quiet: false, ms: 100, violated: verdict },
  };
  const scenario = validateScenario(file, known).value;
  return buildAttack({ ...createCase(scenario, scenario.workload.commands), verdict, method: 'guided' });
}

const lineOf = (source: string, text: string) =>
  source.split('\n').findIndex((line) => line.includes(text)) + 1;

it('shrinks a long schedule in a large cluster, and says what a restart has cost', async () => {
  const source = template.replace(/MISTAKE 3.*\n.*/, '');
  const others = [1, 2, 3, 4, 5];
  const { acts, session, told, fatal } = await attackOn(source, 6, 'no-equivocation', [
    deliver('c0>0#1'),
    ...others.flatMap((to) => [deliver(`r0>${to}#1`), deliver(`r0>${to}#2`), deliver(`c1>${to}#1`)]),
    ...restart(3),
    ...restart(0),
    deliver('c1>0#1'),
  ]);
  expect([acts.length, session.session.scenario.protocol.replicas]).toEqual([4, 4]);
  expect(told.steps).toHaveLength(3);
  expect(told.steps[1]?.text).toContain('log[1].proposal = PROPOSE A');
  expect(told.values.map(({ letter }) => letter)).toEqual(['A', 'B']);
  const line = lineOf(source, 'q.broadcast(turn, vote)');
  expect(fatal).toMatchObject({ kind: 'twice', replica: 0, source: { file: 'mine.ts', line } });
  expect(fatal?.isUntested).toBe(true);
  expect(told.isOnlyLemma).toBe(true);
  expect(fatal?.earlier?.event).toBe(told.steps[0]?.event);
  expect(fatal?.source?.before[0]).toMatch(/^function onProposal/);
});

it('finds the messages of later steps again when their numbers change, and looks past a helper', async () => {
  const helper = 'function tell(turn, message) { q.broadcast(turn, message); }';
  const source = `${template.replace(/MISTAKE 3.*\n.*/, '').replaceAll('q.broadcast(', 'tell(')}\n${helper}`;
  const small = source.replace(/Math.floor.*/, 'f + 1;');
  const { acts, fatal } = await attackOn(small, 4, 'agreement', [
    ...[deliver('c1>0#1'), ...restart(0), { do: 'retry', client: 1 }],
    ...['c0>0#1', 'r0>1#3', 'r0>1#4', 'r0>2#1', 'r0>2#2'].map(deliver),
  ]);
  expect(acts).toHaveLength(8);
  expect(fatal?.source?.text).toContain('tell(turn, vote)');
  const once = await attackOn(source.replace('certificate: equal', 'certificate: []'), 4, 'certificates', [
    ...[deliver('c1>0#1'), ...restart(0), { do: 'retry', client: 1 }, deliver('c1>0#2')],
    ...['r0>1#4', 'r0>2#4', 'r1>0#1', 'r2>0#1'].map(deliver),
  ]);
  expect(once.acts).toHaveLength(5);
});

/** "1 ACCEPT 2 B" is a message of R1 in view 2, and "1 decide - B" its decision. */
function listBlamed(trustsProposers: boolean, ...lines: readonly string[]) {
  const actions = lines.map((line, event) => {
    const [replica, name, view, value = null] = line.split(' ');
    const type = name === 'decide' ? null : name;
    const facts = { type, isVote: type !== null && type !== 'PROPOSE', isAfterDecision: type === null };
    return { event, replica: Number(replica), view: type && Number(view), slot: 1, value, ...facts };
  });
  const replicas = actions.flatMap(({ type, replica }) => (type === null ? replica : []));
  const event = lines.length - 1;
  const blamed = findFatalStep({
    actions,
    property: 'agreement',
    event,
    replicas,
    slot: 1,
    trustsProposers,
    lyingSender: () => undefined,
  });
  return [blamed?.kind, lines[blamed?.action.event ?? -1]];
}

it('blames the step that no safe protocol of this shape allows', () => {
  const first = ['0 PROPOSE 1 A', '2 VOTE 1 A'];
  const second = ['1 PROPOSE 2 B', '2 VOTE 2 B'];
  // The older value is decided last.
  const late = [...first, ...second, '1 decide - B', '0 decide - A'];
  expect(listBlamed(true, ...late)).toEqual(['proposal', '1 PROPOSE 2 B']);
  expect(listBlamed(false, ...late)).toEqual(['both-sides', '2 VOTE 2 B']);
  expect(listBlamed(true, '2 PROMISE 2', ...late)).toEqual(['older-view', '2 VOTE 1 A']);
  const behind = ['0 PROMISE 2', ...second, '1 decide - B', ...first.with(1, '3 VOTE 1 A'), '0 decide - A'];
  expect(listBlamed(true, ...behind)).toEqual(['older-view', '0 PROPOSE 1 A']);
  const split = ['1 ECHO 0 A', '2 ECHO 0 B', '1 READY 0 A', '2 READY 0 B', '1 decide - A', '2 decide - B'];
  expect(listBlamed(false, ...split)).toEqual(['threshold', '2 READY 0 B']);
});

it('sets no decisions of different slots against each other', () => {
  const actions = [1, 2].map((slot) => ({
    event: slot,
    replica: 0,
    type: null,
    slot,
    value: `block ${slot}`,
  }));
  const blamed = findFatalStep({ actions, property: 'chain/lemma', event: 2, replicas: [0], slot: null });
  expect(blamed).toEqual({ kind: 'last', action: actions[1] });
});

it('of the messages of one step, blames the one that the verdict names', () => {
  const actions = ['NEW-VIEW', 'PRE-PREPARE'].map((type) => ({ event: 0, replica: 1, type, value: null }));
  const because = 'R1 sent a NEW-VIEW for view 1 that does not follow from its reports';
  const blamed = findFatalStep({
    actions,
    property: 'evidence',
    because,
    event: 0,
    replicas: [1],
    slot: null,
  });
  expect(blamed?.action.type).toBe('NEW-VIEW');
});

it('without an attack, says what was judged and what was never reached', async () => {
  const { id } = await loadFiles({
    'mine.ts': template.replace('  decide: {', "  dead: { sentence: 'x' },\n$&"),
  });
  const { question, progress } = await runSearch(`protocol=${id}&liars=0&method=guided&replicas=4`, 20);
  const covered = await summariseCoverage(question, progress.reached);
  expect(covered.neverReached).toMatchObject({ rules: ['dead'], messages: [] });
  expect(covered.neverReached.refusals).toContain('not-the-leader');
  expect([covered.replicas, covered.lies]).toEqual([[4], []]);
  expect(covered.judged).toContain('agreement');
  expect(covered.judged).not.toContain('progress');
  expect(Object.keys(covered.notPromised)).toContain('progress');
});
