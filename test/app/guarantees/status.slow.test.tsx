/** The indicators of faults, safety and liveness, on real runs of every protocol. */
import { describe, expect, it } from 'vitest';
import { faultStatus, livenessStatus, STATUS_OF, safetyStatus } from '../../../src/app/guarantees/status.ts';
import { foldVerdicts } from '../../../src/app/guarantees/verdict-list.tsx';
import { VerdictsTab } from '../../../src/app/inspector/verdicts/verdicts-tab.tsx';
import { protocols } from '../../../src/assembly/protocols.ts';
import { isLockStep } from '../../../src/core/kernel/spec.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { markup, textOf } from '../../support/app/render.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { sampleScenarios } from '../../support/runs/sample.ts';
import { runWritten } from '../../support/runs/written.ts';

async function open(source) {
  const { store, actions } = pageOnFake({ engine: createEngine() });
  expect([await actions.open(source), store.getState().notices]).toEqual([true, {}]);
  const at = async (ms) => {
    await actions.move({ kind: 'time', target: 1000 * ms });
    return store.getState();
  };
  return { at, store, actions };
}

const run = (id, commands) =>
  open({ kind: 'json', value: { version: 1, id: 'run', protocol: { id, replicas: 4 }, commands } });
const crash = (replica) => ({ atMs: 0, do: 'crash', replica });
const states = (moment) => Object.values(STATUS_OF).map((status) => status(moment).state);

describe.each(Object.values(protocols))('$title', ({ id, cluster, spec }) => {
  const needsQuorum = cluster.work === undefined && !(spec && isLockStep(spec));

  it('only waits without faults', async () => {
    const moment = await (await run(id, [])).at(1);
    expect(states(moment)).toEqual(['neutral', 'holds', 'waiting']);
    expect(livenessStatus(moment).text).toMatch(/^[1-4] /);
  });

  it('is stuck after two of four crash if it needs a quorum, which no replica can know', async () => {
    const { at, store, actions } = await run(id, [crash(2), crash(3)]);
    const moment = await at(100);
    expect(livenessStatus(moment).state === 'stuck').toBe(needsQuorum);
    expect(faultStatus(moment).text).toMatch(needsQuorum ? /^2 crashed: too many/ : /^2 crashed/);
    await actions.setLocalView(0);
    expect(states(store.getState())).toEqual(['unknown', 'unknown', 'unknown']);
    expect(textOf(await markup(<VerdictsTab />, store.getState()))).not.toMatch(/R[23]/);
  });
});

describe.each(sampleScenarios)('%s', (id) => {
  it.each(['start', 'rest'])('keeps its liveness with a tolerated liar from the %s', async (moment) => {
    const page = await sandbox(id);
    if (moment === 'rest') await page.play();
    await page.use('lie', 1);
    // Proof of work has no time bound beside a liar.
    const expected = page.now().info.cluster.byWork ? /warning|holds/ : /waiting|holds/;
    for (let left = 4; left > 0 && !page.now().frame.faulty.beyond?.length; left--) {
      const verdicts = await page.engine.verdicts(page.now().frame.cursor);
      expect(
        livenessStatus({ ...page.now(), verdicts }).state,
        verdicts.filter((v) => v.obstacle)[0]?.because,
      ).toMatch(expected);
      await page.play(1);
    }
  });
});

it.each([
  [
    'pbft',
    'not guaranteed',
    30_000,
    { network: { delayMs: 10, bandwidthMbps: 0.002 }, commands: [crash(3)] },
  ],
  ['pbft', 'not guaranteed', 5, { network: { gst: { atMs: 500, deltaMs: 20 } } }],
  ['pbft', 'not guaranteed', 200, { commands: [{ atMs: 0, do: 'drop-all', type: 'COMMIT' }] }],
  ['nakamoto', 'no time limit', 200, { commands: [{ atMs: 0, do: 'behave', replica: 1, as: 'silent' }] }],
])('agrees with the report on the liveness of %s: %s at %i ms', async (id, text, ms, more) => {
  const value = { version: 1, id: 'run', protocol: { id, replicas: 4 }, until: { ms }, ...more };
  const { at } = await open({ kind: 'json', value });
  expect(livenessStatus(await at(ms)).text).toBe(text);
  expect((await runWritten(value)).report.guarantees.liveness.applies).toBe(text !== 'not guaranteed');
});

it('a partition is stuck until it heals, also when the playhead goes back', async () => {
  const { at } = await run('pbft', [
    {
      atMs: 0,
      do: 'partition',
      groups: [
        [0, 1],
        [2, 3],
      ],
    },
    { atMs: 200, do: 'heal' },
  ]);
  const seen = [await at(100), await at(201), await at(100)];
  expect(seen.map((moment) => livenessStatus(moment).state)).toEqual(['stuck', 'waiting', 'stuck']);
});

it.each([
  ['a crashed leader', [crash(0)], 'waiting', 'Safety'],
  ['two crashes', [crash(0), crash(1)], 'stuck', 'Liveness'],
  [
    'a crash and a liar',
    [crash(1), { atMs: 0, do: 'behave', replica: 2, as: 'silent' }],
    'warning',
    'Liveness',
  ],
  ['lost COMMITs', [{ atMs: 0, do: 'drop-all', type: 'COMMIT' }], 'warning', 'Liveness'],
])('after %s, the Verdicts tab begins with what is in trouble', async (_, commands, state, first) => {
  const moment = await (await run('pbft', commands)).at(100);
  expect(livenessStatus(moment).state).toBe(state);
  expect(textOf(await markup(<VerdictsTab />, moment)).match(/\w+/)[0]).toBe(first);
});

it('a fork comes first with its cause, and what follows from it is folded', async () => {
  const moment = await (await open({ kind: 'catalogue', id: 'fork-two-colluders' })).at(500);
  const { shown, earlier, following, holding } = foldVerdicts(moment.verdicts);
  expect([safetyStatus(moment).state, shown[0].property]).toEqual(['violated', 'agreement']);
  expect(following.map(({ property }) => property)).toContain('prefix');
  expect(shown.length + earlier.length + following.length + holding.length).toBe(moment.verdicts.length);
  const [unfolded] = (await markup(<VerdictsTab />, moment)).split('<details');
  expect(textOf(unfolded)).toMatch(/^Safety.*2 liars.*Agreement/);
  expect(unfolded).not.toMatch(/Prefix|Certificates/);
});

it('one step before a fork, only invariants are violated', async () => {
  const { at, store, actions } = await open({ kind: 'catalogue', id: 'fork-two-colluders' });
  await actions.move({ kind: 'event', target: (await at(500)).frame.broken.event });
  expect(safetyStatus(store.getState()).state).toBe('warning');
});
