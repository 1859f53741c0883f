/** What is drawn of a replica that is down is what it knows after recovering, and nothing without a disk. */

import { describe, expect, it } from 'vitest';
import { protocols } from '../../../src/assembly/protocols.ts';
import type { ScenarioCommand } from '../../../src/core/scenario/types.ts';
import type { EngineApi } from '../../../src/engine/engine.ts';
import type { Moved } from '../../../src/session/open/call.ts';
import { good, openScenario, pageSession, runTo, scenarioFrom } from '../../support/pages.ts';
import { logIds } from '../../support/runs/budget.ts';

/** Its glyph after the event in which it read its disk. */
async function glyphAfterRecovery(engine: EngineApi, crashed: Moved, replica: number) {
  let at = good(await engine.intervene(crashed.frame.cursor, { do: 'recover', replica }));
  while (at.frame.line?.where !== replica) at = good(await engine.move(at.frame.cursor, { kind: 'step' }));
  return at.frame.replicas[replica];
}

describe('of a replica that is down', () => {
  it('the rings are what it has on disk: the same that it has after recovering', async () => {
    let prepared = 0;
    for (const target of [8, 14, 20, 33, 120, 400]) {
      const { engine } = await openScenario('fault-free');
      const before = good(await engine.move(0, { kind: 'event', target }));
      const crashed = good(await engine.intervene(before.frame.cursor, { do: 'crash', replica: 2 }));
      const down = crashed.frame.replicas[2];
      expect(down?.glyph).toBeNull();
      const after = await glyphAfterRecovery(engine, crashed, 2);
      expect(down?.onDisk).toEqual(after?.glyph);
      expect(after?.onDisk).toBeUndefined();
      prepared +=
        down?.onDisk?.slots.flatMap(({ rings }) => rings).filter(({ count }) => count > 0).length ?? 0;
    }
    // Something was on those disks.
    expect(prepared).toBeGreaterThan(0);
  });

  it('nothing is left when the disk is lost, and one that is up has only its memory', async () => {
    const { engine } = await openScenario('fault-free');
    const before = good(await engine.move(0, { kind: 'event', target: 33 }));
    expect(before.frame.replicas.every(({ onDisk }) => onDisk === undefined)).toBe(true);
    const lost = good(await engine.intervene(before.frame.cursor, { do: 'lose-disk', replica: 2 }));
    expect(lost.frame.replicas[2]).toMatchObject({ status: 'crashed', glyph: null });
    expect(lost.frame.replicas[2]?.onDisk).toBeUndefined();
  });
});

/** What the page shows of R1 after each of these commands, which come when two payments are made. */
async function shownAfter(id: string, ...faults: readonly ('crash' | 'recover' | 'lose-disk')[]) {
  const protocol = { id, replicas: 4, options: { checkpointInterval: 2 } };
  const scenario = scenarioFrom({ protocol, workload: { count: 2 } });
  const commands = faults.map((fault, i): ScenarioCommand => ({ atMs: atMs(id) + i, do: fault, replica: 1 }));
  const run = await runTo(pageSession({ scenario, commands }), 0);
  const { log } = run.recording;
  await run.extend(() => log.commands.length === faults.length && run.assembly.engine.atRest);
  const shown = (cursor: number) => run.frame(cursor).replicas[1];
  return { first: shown(0), after: log.commands.slice().map(({ index }) => shown(index + 1)) };
}

function atMs(id: string): number {
  const { timely, slow } = protocols[id]?.cluster ?? {};
  return timely ? 60_000 : slow ? 6000 : 2000;
}

describe.each(logIds)('a restart under %s', (id) => {
  it('shows the state of the disk at once', async () => {
    const { first, after } = await shownAfter(id, 'crash', 'recover');
    expect(after[1]?.glyph).not.toEqual(first?.glyph);
    expect(after[1]?.glyph).toEqual(after[0]?.onDisk);
    expect(after[1]?.glyph?.executedSlot).toBeGreaterThan(0);
  });

  it('does not bring a lost disk back at the next crash', async () => {
    const { after } = await shownAfter(id, 'lose-disk', 'recover', 'crash');
    expect([after[1]?.glyph?.executedSlot, after[2]?.onDisk?.executedSlot]).toEqual([0, 0]);
  });
});
