/**
 * No verdict depends on the numbers of the replicas. A renamed scenario is another run, because leaders take
 * turns by number and each replica has its own chance. So the test renames the trace of a run, and judges it
 * again. Messages are signed and stay as they are; the signers of their votes are renamed when they are read.
 */

import { expect, it } from 'vitest';
import { type Assembly, assemble } from '../../../../src/assembly/assemble.ts';
import { known } from '../../../../src/assembly/known.ts';
import { workloadRows } from '../../../../src/assembly/workload.ts';
import type { SimCommand } from '../../../../src/core/kernel/commands/types.ts';
import type { Endpoint, ReplicaId } from '../../../../src/core/kernel/ids.ts';
import type { Envelope, TraceEvent } from '../../../../src/core/kernel/trace.ts';
import { drive } from '../../../../src/core/run/drive.ts';
import type { KnownProtocol, ScenarioCommand } from '../../../../src/core/scenario/types.ts';
import { createMonitor } from '../../../../src/core/sim/monitor.ts';
import { drawScenario } from '../../../../src/explore/swarm/draw/draw.ts';
import { createRng } from '../../../../src/explore/swarm/draw/rng.ts';
import { countRuns } from '../../../support/runs/budget.ts';
import { sampleLogIds } from '../../../support/runs/sample.ts';

/** By replica: its new number. */
type Names = readonly ReplicaId[];

function renameReplicas(event: TraceEvent, names: Names): TraceEvent {
  const id = <T extends Endpoint>(end: T): T => (typeof end === 'number' ? (names[end] as T) : end);
  const envelope = (original: Envelope): Envelope => ({
    ...original,
    from: id(original.from),
    to: id(original.to),
  });
  const sent = event.sent.map(envelope);
  if (event.kind === 'lost') return { ...event, envelope: envelope(event.envelope) };
  if (event.kind === 'command') {
    const command: Record<string, unknown> = { ...event.command };
    for (const key of ['replica', 'from', 'to'])
      if (key in command) command[key] = id(command[key] as Endpoint);
    if (event.command.do === 'partition') command.groups = event.command.groups.map((side) => side.map(id));
    return { ...event, sent, command: command as SimCommand };
  }
  if (event.kind === 'client') {
    const { action } = event;
    if (action.kind !== 'received') return { ...event, sent };
    const accepted = action.accepted && { ...action.accepted, voters: action.accepted.voters.map(id) };
    return { ...event, sent, action: { ...action, envelope: envelope(action.envelope), accepted } };
  }
  const { input } = event;
  return {
    ...event,
    sent,
    replica: id(event.replica),
    input: input.kind === 'message' ? { ...input, envelope: envelope(input.envelope) } : input,
    effects: event.effects.map((effect) =>
      effect.kind === 'send' ? { ...effect, to: id(effect.to) } : effect,
    ),
  };
}

/** Each change of a verdict, with its event. */
function verdictChanges(
  { plan, manifest, application }: Assembly,
  events: readonly TraceEvent[],
  names: Names,
  haste: number,
): string[] {
  const { lostDisk } = manifest;
  const monitor = createMonitor({
    application,
    plan,
    manifest: {
      ...manifest,
      votes: (message) =>
        manifest.votes(message).map((vote) => ({ ...vote, signer: names[vote.signer] ?? -1 })),
      lostDisk: { ...lostDisk, viewOf: (message, sender) => lostDisk.viewOf(message, names.indexOf(sender)) },
      // The own verdicts of a protocol with signatures know whose turn it is to lead.
      properties: manifest.evidence === undefined ? manifest.properties : () => [],
      progressBound: (wait) => manifest.progressBound(wait) / haste,
    },
  });
  const changes: string[] = [];
  let before = '';
  for (const event of events) {
    monitor.observe(renameReplicas(event, names));
    if (event.kind === 'replica' && event.applied.length === 0 && event !== events.at(-1)) continue;
    const open = monitor.verdicts().filter(({ verdict }) => verdict !== 'holds');
    const now = open.map(({ property, verdict, event: at }) => `${property} ${verdict} ${at}`).join(', ');
    if (now !== before) changes.push(`${event.index}: ${now}`);
    before = now;
  }
  return changes;
}

/** A run with every kind of fault, and a cut that lasts. */
async function recordRun(protocol: string, seed: number) {
  const drawn = drawScenario(
    seed,
    { protocol, liars: false, everyFault: true },
    known.protocols[protocol] as KnownProtocol,
  );
  const rng = createRng(seed);
  const [from = 0, to = 1] = rng.shuffled('lasting', drawn.protocol.replicas);
  const cut: ScenarioCommand = { atMs: rng.whole('lasting-from', 0, 1_000), do: 'cut', from, to };
  const commands = [...drawn.commands, cut].sort((a, b) => a.atMs - b.atMs);
  const scenario = { ...drawn, commands, workload: { ...drawn.workload, count: 8, everyMs: 400 } };
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(rows.problem);
  const events: TraceEvent[] = [];
  const source = { scenario, rows: rows.value, seed, commands, openEnded: false, maxEvents: 2_000 };
  const assembly = await assemble(source, (event) => events.push(event), { hashes: false });
  await drive(assembly.engine, assembly.host, () => true);
  return { assembly, events };
}

it.each(sampleLogIds)('a run of %s has the same verdicts under other names', async (protocol) => {
  const seen: string[] = [];
  const smallest = countRuns(1);
  // A replica does not fall behind in every run, so a few more may be needed.
  for (let seed = 0; seed < smallest + 5; seed++) {
    if (seed >= smallest && seen.join().includes('catch-up pending')) break;
    const { assembly, events } = await recordRun(protocol, seed);
    const same = Array.from({ length: assembly.plan.replicas }, (_, replica) => replica);
    // With a fiftieth of the bound, time limits run out, and must do so at the same event.
    for (const haste of [1, 50]) {
      const expected = verdictChanges(assembly, events, same, haste);
      seen.push(...expected);
      for (const names of [same.toReversed(), createRng(seed).shuffled('names', same.length)])
        expect(verdictChanges(assembly, events, names, haste), `seed ${seed}, names ${names}`).toEqual(
          expected,
        );
    }
  }
  expect(seen.join()).toContain('catch-up pending');
});
