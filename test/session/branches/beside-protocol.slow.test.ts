/** The same scenario and acts under another protocol, beside the open run. */

import { expect, it } from 'vitest';
import type { Moved } from '../../../src/session/open/call.ts';
import { examplesOf } from '../../support/fixtures.ts';
import { good } from '../../support/pages.ts';
import { openScenario } from '../../support/runs/beside.ts';
import { logIds } from '../../support/runs/budget.ts';
import { sampleLogIds } from '../../support/runs/sample.ts';

const others = sampleLogIds.filter((id) => id !== 'pbft');

it.each(others)(
  'runs the same acts under another protocol, and leaves the open run as it is: %s',
  async (protocol) => {
    const engine = await openScenario('fault-free');
    const acted = good(await engine.intervene(50, { do: 'crash', replica: 3 }));
    const kept = good(await engine.keepProtocol(acted.frame.cursor, protocol));
    expect(kept.info.protocol.id).toBe('pbft');
    expect(kept.info.traceHash).toBe(acted.info.traceHash);
    const other = kept.info.branches.at(-1);
    const at = kept.frame.at;
    const way = good(await engine.wayBeside(other?.id ?? 0, 0, kept.frame.cursor, 10, at));
    expect(way.info?.protocol.id).toBe(protocol);
    expect(way.info?.interventions.map((act) => act.at)).toEqual(
      acted.info.interventions.map((act) => act.at),
    );
    expect(way.frames.at(-1)?.replicas.map(({ status }) => status)).toEqual(['up', 'up', 'up', 'crashed']);
  },
);

it.each(others.slice(0, 1))(
  'tells a local view nothing about the acts in that branch: %s',
  async (protocol) => {
    const engine = await openScenario('fault-free');
    const acted = good(await engine.intervene(50, { do: 'crash', replica: 3 }));
    const { info, frame } = good(await engine.keepProtocol(acted.frame.cursor, protocol));
    await engine.setLocalView(1, frame.cursor);
    const way = good(await engine.wayBeside(info.branches.at(-1)?.id ?? 0, 0, frame.cursor, 1, frame.at));
    expect(way.info).toMatchObject({ viewer: 1, marks: [] });
    expect(JSON.stringify(way.info?.interventions)).not.toContain('R3');
  },
);

it('compares what clients get, because the phases of two protocols say nothing about each other', async () => {
  const places: string[] = [];
  for (const protocol of others) {
    const engine = await openScenario('primary-crash');
    const kept = good(await engine.keepProtocol(60, protocol));
    const { differences } = good(await engine.compare(kept.info.branches.at(-1)?.id ?? 0, 2_000_000));
    places.push(...differences.map(({ where }) => where));
  }
  expect(places.length).toBeGreaterThan(0);
  for (const where of places) expect(where).toMatch(/^c/);
});

it('plays scripts with lies, acts on messages and removed rules under every other protocol', async () => {
  for (const id of ['lie-wrong-o', 'bug-gaps-unfilled', ...examplesOf('scripted')]) {
    const engine = await openScenario(id);
    for (const protocol of logIds)
      expect(await engine.keepProtocol(10, protocol), `${id} under ${protocol}`).toHaveProperty('info');
  }
});

it.each(others)('plays later acts and their undoing on both sides: %s', async (protocol) => {
  const engine = await openScenario('fault-free');
  const kept = good(await engine.keepProtocol(50, protocol));
  const crashesBeside = async (moved: Moved) => {
    const { id = 0 } = kept.info.branches.at(-1) ?? {};
    const { frames } = good(await engine.wayBeside(id, 0, moved.frame.cursor, 1));
    return frames
      .at(-1)
      ?.replicas.map(({ status }) => status)
      .indexOf('crashed');
  };
  expect(await crashesBeside(kept)).toBe(-1);
  expect(await crashesBeside(good(await engine.intervene(50, { do: 'crash', replica: 3 })))).toBe(3);
  expect(await crashesBeside(good(await engine.undo()))).toBe(-1);
});

it('refuses a protocol that does not exist', async () => {
  const engine = await openScenario('fault-free');
  expect(await engine.keepProtocol(10, 'nothing')).toHaveProperty('problem');
});
