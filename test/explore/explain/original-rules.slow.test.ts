/**
 * With a changed rule, the mark is on a step that the original rules would not take. CI takes one prepared
 * run of each protocol and some special ones, and the soak takes all. `COUNTS=1` lists the runs without a
 * mark.
 */
import { afterAll, expect, it } from 'vitest';
import { isHarm } from '../../../src/core/kernel/verdicts/harm.ts';
import { verdictName } from '../../../src/core/scenario/migrations/renamed-verdicts.ts';
import { blameChanges } from '../../../src/explore/explain/original/blame-changes.ts';
import { describeRuleRun, findLaterHarm, openRun } from '../../../src/explore/page-search/rule-run.ts';
import { ask } from '../../support/rule-run.ts';
import { replayStep, toFile, unsafeRuns } from '../../support/runs/changed-rules.ts';
import { isSoak, oneOfEach } from '../../support/suite.ts';

/** These rules are the client's, so no replica acts differently. */
const OF_CLIENTS = ['bug-first-reply-taken', 'bug-weak-tentative-quorum'];

const listMarked = ({ told }) => told.table.entries.filter(({ isFatal }) => isFatal);

const counts = { runs: 0, unmarked: [] };
afterAll(() => process.env.COUNTS && console.log(counts));

const sample = oneOfEach(unsafeRuns, ({ id, protocol }) =>
  OF_CLIENTS.includes(id) ? 'client' : protocol.id,
);

it.each(process.env.COUNTS || isSoak ? unsafeRuns : sample)(
  '$id: no mark is on a step that the original rules take too',
  async ({ id, scenario, until }) => {
    const file = toFile(scenario);
    const first = verdictName(until.violated);
    const later = isHarm(first) ? null : await findLaterHarm(file);
    for (const verdict of later ? [first, later] : [first]) {
      const run = await describeRuleRun(file, verdict);
      expect(listMarked(run).map(({ event }) => event)).toEqual(run.fatal ? [run.fatal.event] : []);
      expect(run.fatal === null).toBe(OF_CLIENTS.includes(id));
      if (run.fatal === null) counts.unmarked.push(id);
      else {
        const { real, original } = await replayStep(file, run.fatal.event, (protocol) => ({
          ...protocol,
          bugs: [],
        }));
        expect(real).not.toEqual(original);
      }
    }
    counts.runs++;
  },
);

it('marks the second execution in PBFT without "once"', async () => {
  const run = await describeRuleRun(toFile('bug-executed-again'), 'exactly-once');
  expect(run.outcome).toBe('repeated-payment');
  expect(listMarked(run)).toMatchObject([{ replica: 1, kind: 'decision', event: run.event }]);
  expect(run.fatal).toMatchObject({ kind: 'changed-rule', original: expect.stringContaining('again') });
});

it('passes over a step that the original rules only take later', async () => {
  const run = await describeRuleRun(toFile('bug-short-polka'), 'agreement');
  expect(listMarked(run)).toMatchObject([{ label: 'PRECOMMIT', value: 'B' }]);
  expect(run.fatal.kind).toBe('both-sides');
});

it('goes back from a correct step to the one that spoiled the log', async () => {
  const run = await describeRuleRun(toFile('bug-always-truncate'), 'agreement');
  expect(listMarked(run)).toMatchObject([{ replica: 1, label: 'gets APPEND-ENTRIES' }]);
});

it('compares a changed threshold with the paper’s, in a run from the search', async () => {
  const { run } = await ask({ protocol: 'pbft', replicas: 4, own: { commitQuorum: 2 }, goal: 'fork' });
  expect(listMarked(run)).toMatchObject([{ kind: 'decision' }]);
  expect(run.fatal.original).toMatch(/3 COMMITs.* 2/);
});

it('marks the later proposal that overlooks the decided value, and not the first one', async () => {
  const { scenario } = unsafeRuns.find(({ protocol }) => protocol.bugs.includes('short-promise-quorum'));
  const run = await describeRuleRun(toFile(scenario), 'agreement');
  expect(listMarked(run)).toMatchObject([{ label: 'ACCEPT', value: 'B' }]);
});

it('names both numbers if each is safe alone', async () => {
  const { run } = await ask({
    protocol: 'paxos',
    replicas: 4,
    own: { promises: 2, acceptances: 2 },
    goal: 'fork',
  });
  expect(run.fatal.changes).toEqual(['promises', 'acceptances']);
});

it('blames no rule if the experiment reaches its limit', async () => {
  const file = toFile('bug-short-commit-quorum');
  const { event } = await describeRuleRun(file, 'agreement');
  const run = await openRun(file);
  await run.extend(() => run.length > event);
  const blamedWithin = async (maxEvents) =>
    (await blameChanges(run, { property: 'agreement', event }, maxEvents)).changes;
  expect(await blamedWithin(50_000)).toEqual(['short-commit-quorum']);
  expect(await blamedWithin(event)).toEqual([]);
});

it('guesses the step if there are too many liars for the original rules too', async () => {
  const run = await openRun(toFile('generals-two-liars'));
  const { scenario } = run.session;
  const changed = { ...scenario, protocol: { ...scenario.protocol, bugs: ['tie-obeys'] } };
  const { fatal } = await describeRuleRun(toFile(changed), 'agreement');
  expect(fatal.original).toBeUndefined();
});
