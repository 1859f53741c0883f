/** A run that hides a liar says nowhere who it is, until it has been named. */

import { describe, expect, it } from 'vitest';
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { hiddenLiar } from '../../../src/core/scenario/hidden.ts';
import { validateScenario } from '../../../src/core/scenario/validate.ts';
import { createEngine, type EngineApi } from '../../../src/engine/engine.ts';
import { challengeCalls } from '../../../src/features/course/challenges/ui/calls.ts';
import { visibleFrame } from '../../../src/session/local-view/visible.ts';
import type { Moved } from '../../../src/session/open/call.ts';
import { narrated } from '../../support/app/narrated.ts';
import { challenge } from '../../support/challenges.ts';
import { good } from '../../support/pages.ts';

const sealed = /^One replica lies in this run/;
const seeds = [1, 2, 5, 8];

async function openWithSeed(seed: number): Promise<readonly [EngineApi, Moved]> {
  const engine = createEngine();
  const session = { scenario: 'hidden-liar', seed, commands: [] };
  const moved = good(await engine.open({ kind: 'json', value: { version: 1, session } }, 'inline'));
  return [engine, moved];
}

/** Plays the challenge with this seed. Three answers convict any liar. */
async function accuse(engine: EngineApi, seed: number, named = hiddenLiar(seed, 4)) {
  const asked = [0, 1, 2].map((id) => `R${id}: Ask what it was told`);
  const turns = ['Deliver', 'Deliver', 'Deliver', ...asked, `R${named}: Accuse it`];
  return good(await challengeCalls(engine).playChallenge(challenge('name-the-liar').text, seed, turns))
    .outcome;
}

describe.each(seeds)('seed %i', (seed) => {
  it('the session and everything that is told of the run are the same for any liar but for the seed', async () => {
    const [, { frame, info }] = await openWithSeed(seed);
    expect(info.session).toEqual({ version: 1, session: { scenario: 'hidden-liar', seed, commands: [] } });
    expect(frame.viewer).toBe(1);
    expect(frame.faulty.now).toEqual([]);
    for (const { behaviour } of frame.replicas) expect(behaviour).toBe('honest');
    expect(JSON.stringify(info)).not.toContain(`R${hiddenLiar(seed, 4)} `);
    expect(info.marks).toEqual([]);
    expect(info.interventions).toEqual([]);
  });

  it('from no seat, the liar’s own included, is anything said that only a liar says', async () => {
    const [engine] = await openWithSeed(seed);
    const { cursor } = good(await engine.move(0, { kind: 'time', target: 1_000_000 })).frame;
    for (let viewer = 0; viewer < 4; viewer++) {
      for (let at = 0; at <= cursor; at += 3) {
        const frame = good(await engine.setLocalView(viewer, at));
        expect(frame.inFlight).toEqual([]);
        expect(frame.replicas[viewer]?.behaviour).toBe('honest');
      }
      for (const { sentence, rule } of await engine.feed(0, cursor)) {
        expect(sentence).not.toMatch(/\b(lie|lies|liar|equivocat)/i);
        expect(rule?.id ?? '').not.toMatch(/^lie\//);
      }
      for (let index = 0; index < cursor; index++) {
        const event = await engine.event(index);
        if ('problem' in event) continue;
        expect(JSON.stringify(event)).not.toMatch(/"effects":\[[^\]]/);
        expect(JSON.stringify(event.rules)).not.toMatch(/lie\//);
      }
      const marks = await engine.search({ words: 'lies' });
      expect(marks).toEqual([]);
    }
  });

  it('what is true, lies and what they would be made of are refused until the liar is named', async () => {
    const [engine] = await openWithSeed(seed);
    const liar = hiddenLiar(seed, 4);
    const refusals = async () => [
      await engine.setLocalView(null, 0),
      await engine.lieSheet(5, { liar: 0, message: 'r0>1#1' }),
      await engine.intervene(5, { do: 'alter', message: 'r0>1#1', edits: {} }),
      await engine.intervene(5, { do: 'behave', replica: liar, as: 'honest' }),
    ];
    for (const answer of await refusals()) expect(answer).toEqual({ problem: expect.stringMatching(sealed) });
    expect(await accuse(engine, seed, (liar + 1) % 4)).toBeNull();
    expect(await engine.setLocalView(null, 0)).toHaveProperty('problem');
    expect(await accuse(engine, seed, liar)).toBe('solved');
    const frame = good(await engine.setLocalView(null, 3));
    expect(frame.replicas[liar]?.behaviour).toBe('equivocate');
  });
});

it('the diagram’s columns say nothing but what the seat took in or sent, until the liar is named', async () => {
  const [engine] = await openWithSeed(1);
  good(await engine.move(0, { kind: 'time', target: 1_000_000 }));
  good(await engine.setLocalView(2, 5));
  const [rows, marks] = [await engine.arrows(0), await engine.laneMarks(0)];
  expect(rows.count).toBeGreaterThan(0);
  for (let row = 0; row < rows.count; row++) {
    expect([rows.sender[row], rows.receiver[row]]).toContain(2);
    if (rows.receiver[row] !== 2) expect(rows.fate[row]).toBe(0);
    expect(rows.value[row]).toBe(255);
  }
  expect(marks.length).toBeGreaterThan(0);
  for (const { lane } of marks) expect(lane).toBe(2);
  expect(JSON.stringify(marks)).not.toMatch(/behave/);
  expect(await accuse(engine, 1)).toBe('solved');
  good(await engine.setLocalView(null, 5));
  expect(JSON.stringify(await engine.laneMarks(0))).toMatch(/behave/);
  expect((await engine.arrows(0)).count).toBeGreaterThan(rows.count);
});

it('what only waits or is cut is no lie: the run may be handled as any other', async () => {
  const [engine] = await openWithSeed(1);
  expect(await engine.intervene(5, { do: 'cut', from: 0, to: 1 })).toHaveProperty('frame');
  expect(await engine.setLocalView(null, 5)).toHaveProperty('problem');
});

it('a scenario of one’s own can hide a liar, if the protocol knows the lie', () => {
  const scenario = { version: 1, id: 'mine', protocol: { id: 'pbft', replicas: 4 } };
  expect(validateScenario({ ...scenario, hidden: 'equivocate' }, known)).toHaveProperty('ok', true);
  expect(validateScenario({ ...scenario, hidden: 'silent' }, known)).toMatchObject({
    ok: false,
    problem: expect.stringMatching(/\/hidden$/),
  });
});

describe('a run with a hidden liar that is come back to', () => {
  it('by redo says nothing, though the run before it has been named', async () => {
    const [engine] = await openWithSeed(1);
    expect(await accuse(engine, 1)).toBe('solved');
    good(await engine.restart({ seed: 2 }));
    good(await engine.undo());
    expect(good(await engine.setLocalView(null, 3)).viewer).toBeUndefined();
    const again = good(await engine.redo());
    expect(again.frame.viewer).toBe(1);
    for (const { behaviour } of again.frame.replicas) expect(behaviour).toBe('honest');
    expect(await engine.verdicts(again.frame.cursor)).toEqual([]);
  });

  it('with more replicas is another liar’s, and says nothing', async () => {
    const [engine] = await openWithSeed(1);
    expect(await accuse(engine, 1)).toBe('solved');
    expect(good(await engine.setLocalView(null, 3)).viewer).toBeUndefined();
    const larger = good(await engine.restart({ replicas: 7 }));
    expect(larger.frame.viewer).toBe(1);
    expect(await engine.setLocalView(null, 3)).toEqual({ problem: expect.stringMatching(sealed) });
  });

  it('from another branch, and beside one, says nothing either', async () => {
    const [engine] = await openWithSeed(1);
    const other = { version: 1, session: { scenario: 'proving-ground', seed: 1, commands: [] } };
    const beside = good(await engine.adopt(5, other, 40, 'another run'));
    const hidden = beside.info.branches[0]?.id ?? 0;
    expect(good(await engine.setLocalView(null, 5)).viewer).toBeUndefined();
    expect(await engine.wayBeside(hidden, 0, 40, 10)).toEqual({ problem: expect.stringMatching(sealed) });
    expect(await engine.compare(hidden)).toEqual({ problem: expect.stringMatching(sealed) });
    const back = good(await engine.switchBranch(hidden, 30));
    expect(back.frame.viewer).toBe(1);
    for (const { behaviour } of back.frame.replicas) expect(behaviour).toBe('honest');
  });
});

it('gives no letter to a value that only the messages of the viewer carry', async () => {
  const { run, captions } = await narrated(findSource('lie-hidden-certificate', known), 12);
  const { frame } = captions.find((told) => told.frame.inFlight.some(({ summary }) => summary.carried));
  const { from: replica, summary } = frame.inFlight.find((flight) => flight.summary.carried);
  const lettered = (hidesLiar: boolean) =>
    Object.keys(visibleFrame({ run, replica, hidesLiar }, run.frame(frame.cursor)).letters);
  expect(lettered(false)).toEqual(expect.arrayContaining(summary.carried));
  expect(lettered(true)).toEqual([]);
});
