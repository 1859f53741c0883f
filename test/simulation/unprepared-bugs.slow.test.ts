/**
 * A planted bug without a scenario has a stored run, an argument that other rules cover it, or neither. CI
 * replays the stored runs. The soak also searches, and plays deep runs with every bug.
 */
import { describe, expect, it } from 'vitest';
import { protocols } from '../../src/assembly/protocols.ts';
import { runDeep } from '../../src/explore/deep/run.ts';
import { narrated } from '../support/app/narrated.ts';
import { Audit } from '../support/narration/audit.ts';
import { checkRun } from '../support/narration/check.ts';
import { run } from '../support/runs/pinned.ts';
import { findRunOf, listDrawnBugs, storedRuns, unpreparedBugs } from '../support/runs/planted.ts';
import { runSearch } from '../support/search/searches.ts';
import { isSoak, oneOfEach } from '../support/suite.ts';

/** Any other verdict is only a step of the argument for these. */
const HARMS = [
  'agreement',
  'decide-stable',
  'validity',
  'exactly-once',
  'client-sound',
  'progress',
  'catch-up',
  'raft/linearizable',
];

const DEEP_RUNS = Number(process.env.RUNS ?? (isSoak ? 40 : 1));

async function listViolated(scenario): Promise<readonly string[]> {
  const { verdicts } = await run(scenario);
  return verdicts.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);
}

const narratedRuns = oneOfEach(storedRuns, ({ protocol }) => protocol).map(({ scenario }) => scenario);

describe.each(storedRuns)('the stored run of $bug in $protocol', { timeout: 600_000 }, ({ scenario }) => {
  const { violated } = scenario.until;

  it('does real harm with the bug, and none without it', async () => {
    expect(HARMS).toContain(violated);
    expect(await listViolated(scenario)).toContain(violated);
    expect(await listViolated({ ...scenario, protocol: { ...scenario.protocol, bugs: [] } })).toEqual([]);
  });

  it.runIf(narratedRuns.includes(scenario))('has true captions and reasons', async () => {
    const audit = new Audit();
    await checkRun(await narrated(scenario, 40), audit);
    expect(audit.listFalsehoods()).toEqual([]);
  });
});

// The later stored runs were built by hand, and some need more exact timing than the search tries.
const foundBySearch = storedRuns.filter(({ protocol, bug }) => listDrawnBugs(protocol).includes(bug));

it.runIf(isSoak).each(foundBySearch)(
  'the search finds $bug in $protocol',
  { timeout: 600_000 },
  async ({ protocol, bug, scenario }) => {
    const goal = scenario.until.violated === 'agreement' ? 'fork' : 'any';
    const { found } = await runSearch(`protocol=${protocol}&bug=${bug}&goal=${goal}&seed=1`, 10_000);
    expect(found).not.toBeNull();
  },
);

const allBugs = Object.values(protocols).flatMap(({ id, bugs }) =>
  Object.entries(bugs).map(([bug, { coveredBy }]) => ({ protocol: id, bug, coveredBy })),
);

describe.each(allBugs.filter(({ coveredBy }) => coveredBy))('$bug of $protocol', ({ protocol, bug }) => {
  it('is called harmless only if no run shows harm', () => {
    expect(findRunOf(protocol, bug)?.until.violated).toBeUndefined();
  });

  it.runIf(isSoak)('gives the search no fork', { timeout: 600_000 }, async () => {
    const { found } = await runSearch(`protocol=${protocol}&bug=${bug}&goal=fork&seed=1`, 5_000);
    expect(found).toBeNull();
  });
});

it.each(isSoak ? allBugs : unpreparedBugs)(
  'no deep run throws with $bug in $protocol',
  { timeout: 3_600_000 },
  async ({ protocol, bug }) => {
    for (let seed = 1; seed <= DEEP_RUNS; seed++) {
      const { failure } = await runDeep(protocol, seed, { bugs: [bug] });
      expect(failure?.property, `seed ${seed}: ${failure?.because}`).not.toBe('error');
    }
  },
);
