/**
 * What made the memory of long runs grow faster than their length. These tests count, and measure nothing.
 */
import { expect, it } from 'vitest';
import { createHostParts } from '../../../src/assembly/parts-of.ts';
import { createAuthenticator } from '../../../src/core/kernel/crypto/authenticator.ts';
import { withEntry } from '../../../src/core/kernel/maps/int-map.ts';
import { drive } from '../../../src/core/run/drive.ts';
import { PairedHost } from '../../../src/core/run/paired-host.ts';
import { ReplicaProcess } from '../../../src/core/run/replica-process.ts';
import { WorkerHost } from '../../../src/core/run/worker-host.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { at, listOf, membersOf, withMember } from '../../../src/protocols/kit/collections/chunked.ts';
import { limits } from '../../../src/session/limits.ts';
import { good } from '../../support/pages.ts';
import { threads } from '../../support/runs/hosts.ts';
import { toyPlan, toyProcess, toyRun, toyScenario } from '../../support/toy/toy-run.ts';

/** The members of all arrays, maps and objects that a value reaches. What is shared counts once. */
function cellsOf(value: unknown): number {
  const reached = new Set([value]);
  let cells = 0;
  for (const object of reached) {
    const members = object instanceof Map ? [...object.values()] : Object.values(object as object);
    cells += members.length;
    for (const member of members) if (typeof member === 'object' && member !== null) reached.add(member);
  }
  return cells;
}

const RECORDS = 4_000;

/** A run whose replicas begin with many records on their disks. */
function runWithLargeDisks() {
  const run = toyRun(toyPlan(toyScenario({ workload: { source: 'builtin:transfers', count: 8 } }), []));
  const records = Array.from({ length: RECORDS }, (_, index) => [`old/${index}`, index] as const);
  run.host.restore(
    run.host.mark().map((saved) => ({ ...saved, disk: new Map([...saved.disk, ...records]) })),
  );
  return run;
}

it('checkpoints share the records of a large disk, and each keeps its own content', async () => {
  const { engine, host } = runWithLargeDisks();
  const disks: ReadonlyMap<string, unknown>[] = [];
  const copies: unknown[][] = [];
  await drive(engine, host, ({ kind }) => {
    const disk = kind === 'rest' ? host.mark()[0]?.disk : undefined;
    if (disk !== undefined) disks.push(disk);
    if (disk !== undefined) copies.push([...disk].slice(RECORDS - 10));
    return disks.length < 20;
  });
  expect(disks).toHaveLength(20);
  expect(copies.at(-1)).not.toEqual(copies[0]);
  expect(disks.map((disk) => [...disk].slice(RECORDS - 10))).toEqual(copies);
  expect(cellsOf(disks)).toBeLessThan(3 * RECORDS);
});

it('a worker gets the whole of a large disk', async () => {
  const { plan, engine, host } = runWithLargeDisks();
  const processes: ReplicaProcess[] = [];
  const { start } = threads((received, self) => (processes[self] ??= toyProcess(received, self)));
  const workers = new WorkerHost(start);
  await workers.load(plan, host.mark());
  await drive(engine, new PairedHost(host, workers), () => true);
  expect(processes.map(({ saved }) => [...saved.disk])).toEqual(host.mark().map(({ disk }) => [...disk]));
});

it('a change of a long list copies a small part of it', () => {
  const members = Array.from({ length: 60_000 }, (_, index) => index);
  const list = listOf(members);
  const changed = withMember(list, 59_000, -1);
  expect(cellsOf([list, changed]) - cellsOf(list)).toBeLessThan(600);
  expect(membersOf(changed)).toEqual(members.with(59_000, -1));
  expect(members.filter((index) => at(list, index) !== index)).toEqual([]);
  const first = members.slice(0, 1_600);
  expect(first.reduce((grown, index) => withMember(grown, index, index), listOf<number>([]))).toEqual(
    listOf(first),
  );
});

it('the only vote of a late view takes no more room than that of the first', () => {
  expect(cellsOf(withEntry(undefined, 60_000, 'digest', {}))).toBe(
    cellsOf(withEntry(undefined, 0, 'digest', {})),
  );
});

it('a long run ends its workers, says so, and keeps its trace', async () => {
  const { start, log } = threads(
    async (plan, self) =>
      new ReplicaProcess(
        await createHostParts(plan, await createAuthenticator(plan.authenticator, plan.seed)),
        self,
      ),
  );
  const engine = createEngine(start, { ...limits, eventsOnWorkers: 120 });
  good(await engine.open({ kind: 'catalogue', id: 'fault-free' }, 'workers'));
  const hosts: string[] = [];
  for (const target of [30, 130, 150])
    hosts.push((await engine.move(0, { kind: 'event', target })).info.host);
  expect(hosts).toEqual(['workers', 'inline', 'inline']);
  expect(log.terminated.toSorted()).toEqual([0, 1, 2, 3]);
  expect((await engine.replay('workers', 150)).traceHash).toBe(await engine.traceHash(150));
});
