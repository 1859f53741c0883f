/**
 * With two changed rules, the fatal step comes from one that the violation needs, and never from a number
 * that is proved safe. Most settings add a second bug to a prepared run, and the others search for a fork.
 */
import { expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { verdictName } from '../../../src/core/scenario/migrations/renamed-verdicts.ts';
import { describeRuleRun, openRun } from '../../../src/explore/page-search/rule-run.ts';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import { listChangedOptions } from '../../../src/session/inspection/changed-options.ts';
import { sweepSeeds } from '../../support/cause-sweep.ts';
import { ask } from '../../support/rule-run.ts';
import { replayStep, toFile, unsafeRuns } from '../../support/runs/changed-rules.ts';

const MAX_EVENTS = 50_000;
const MAX_DRAWS = 20;
const SEARCH_EVERY = 5;

/** `prove` calls each of these numbers safe. */
const SAFE_WITH_HARMFUL = [
  { protocol: 'pbft', replicas: 5, own: { prepareQuorum: 3 }, without: ['empty-prepared-set'] },
  { protocol: 'paxos', replicas: 4, own: { promises: 2 }, without: ['reports-ignored'] },
  { protocol: 'paxos', replicas: 4, own: { acceptances: 2 }, without: ['reports-ignored'] },
].filter(({ protocol }) => protocol in known.protocols);

/** Takes back these bugs and options. */
const restoring = (changes) => (protocol) => {
  const options = Object.entries(protocol.options.own ?? {});
  const own = Object.fromEntries(options.filter(([name]) => !changes.includes(name)));
  const bugs = protocol.bugs.filter((bug) => !changes.includes(bug));
  return { ...protocol, bugs, options: { ...protocol.options, own } };
};

/** Null if the run reaches its limit first. */
async function violates({ scenario, rows, seed, interventions }, verdict, change) {
  const commands = [...scenario.commands, ...interventions];
  const until = { ...scenario.until, violated: verdict };
  const changed = { ...scenario, seed, commands, until, protocol: change(scenario.protocol) };
  const report = await runScenario(changed, rows, { maxEvents: MAX_EVENTS, hashes: false });
  if (report.verdicts.some((one) => one.property === verdict && one.verdict === 'violated')) return true;
  return report.events < MAX_EVENTS ? false : null;
}

async function addSecondBug(rng) {
  for (let draw = 0; draw < MAX_DRAWS; draw++) {
    const prepared = rng.pick('run', unsafeRuns);
    const { session } = await openRun(toFile(prepared.scenario));
    const { protocol } = session.scenario;
    const bugs = [...new Set([...protocol.bugs, rng.pick('bug', known.protocols[protocol.id].bugs)])];
    const withBoth = { ...protocol, bugs };
    const verdict = verdictName(prepared.until.violated);
    if (bugs.length === 1 || !(await violates(session, verdict, () => withBoth))) continue;
    const run = await describeRuleRun(toFile({ ...session.scenario, protocol: withBoth }), verdict);
    const options = listChangedOptions(protocol.id, protocol.options.own).map(([name]) => name);
    return { run, suspects: [...bugs, ...options] };
  }
  throw new Error(`expected a violation among ${MAX_DRAWS} pairs of bugs`);
}

async function searchForFork(rng, seed) {
  const question = rng.pick('question', SAFE_WITH_HARMFUL);
  const { run } = await ask({ ...question, goal: 'fork', seed });
  return { run, suspects: question.without };
}

it.each(sweepSeeds(13))('the fatal step of seed %i is confirmed', async (seed) => {
  const rng = createRng(seed);
  const { run, suspects } = await (seed % SEARCH_EVERY === 0 ? searchForFork(rng, seed) : addSecondBug(rng));
  // A client's rule shows in no step of a replica.
  if (run.fatal === null) return expect(run.verdict).toBe('client-sound');
  const { session } = await openRun(run.session);
  const isPreventedBy = async (changes) =>
    (await violates(session, run.verdict, restoring(changes))) === false;
  const spare = [];
  for (const change of suspects) if (!(await isPreventedBy([change]))) spare.push(change);
  // If either of two changes is enough, they are a cause only together.
  const innocent = spare.length > 1 && (await isPreventedBy(spare)) ? [] : spare;
  const causes = suspects.filter((change) => !innocent.includes(change));
  const { real, original } = await replayStep(run.session, run.fatal.event, restoring(causes));
  expect(real, run.fatal.why).not.toEqual(original);
  expect(run.fatal.changes, run.fatal.why).toEqual(causes);
});
