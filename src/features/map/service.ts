/** Runs one payment for each placement of the map. */

import '../../assembly/known.ts';
import { assemble } from '../../assembly/assemble.ts';
import { logPacks, whyNoLog } from '../../assembly/logs.ts';
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { drive } from '../../core/run/drive.ts';
import { distanceKm, microsecondsPerKm } from '../../core/scenario/places/distance.ts';
import { isAnswer } from '../../core/sim/event-predicates.ts';
import { buildNeighbours } from '../../core/sim/network/graph.ts';
import { connectedGroups } from '../../core/sim/world/connected.ts';
import { defineCall, type Problem } from '../../session/open/call.ts';
import { readRecord } from '../../session/outcome/record.ts';
import { readSession } from '../../session/run/page-session.ts';
import { sessionFile } from '../../session/run/session-data.ts';
import { paymentCost } from './model/cost.ts';
import { cityOf, type Placement, topologyOf } from './model/placement.ts';
import type { MapRun } from './model/run.ts';
import { mapScenario, maxDeltaMs } from './model/scenario.ts';

/** A payment takes up to about 15,000 events. A run without an answer ends here at the latest. */
const maxEvents = 30_000;

/** The map shows what a quorum costs, and miners have none. */
const voting = logPacks.filter(({ definition }) => !definition.cluster.work);

export const mapProtocols = voting.map(({ definition: { id, title } }) => ({ id, title }));

export const service = () => ({
  protocols: defineCall({ full: () => mapProtocols, local: 'same' }),
  runs: defineCall({ full: mapRuns, local: 'same' }),
});

export async function mapRuns(placements: readonly Placement[]): Promise<readonly MapRun[] | Problem> {
  const runs: MapRun[] = [];
  for (const placement of placements) {
    const run = await mapRun(placement);
    if ('problem' in run) return run;
    runs.push(run);
  }
  return runs;
}

/** A first run with long timeouts measures the slowest message. The second run is tuned to it. */
export async function mapRun(placement: Placement): Promise<MapRun | Problem> {
  const { protocol: id } = placement;
  if (!voting.some(({ definition }) => definition.id === id))
    return { problem: whyNoLog(id) ?? 'the map shows what a quorum costs, and miners wait for none' };
  const trial = await pay(placement, maxDeltaMs);
  if ('problem' in trial) return trial;
  const delta = Math.min(1000 * maxDeltaMs, maxDelay(trial.events));
  const tuned = await pay(placement, delta / 1000);
  if ('problem' in tuned) return tuned;
  const { manifest, plan, engine } = tuned.assembly;
  const quorum = manifest.cluster.quorum(plan.replicas, plan.faults);
  const groups = connectedGroups(engine.state.monitor.world, [...placement.replicas.keys()], 'c0');
  return {
    ...paymentCost(readRecord(tuned.assembly), tuned.events, manifest.idleTypes),
    placement,
    quorum,
    delta,
    connected: Math.max(...groups.map(({ length }) => length)),
    least: physicalMinimum(placement, quorum),
    neighbours: buildNeighbours(topologyOf(placement), plan.replicas, plan.seed),
    remark: tuned.remark,
    session: sessionFile(tuned.session),
  };
}

/** After the answer, the slower replicas get 2 Δ to send their last messages. */
async function pay(placement: Placement, deltaMs: number) {
  const timing = voting.find(({ definition }) => definition.id === placement.protocol)?.timing;
  const { scenario: value, remark } = mapScenario(placement, deltaMs, timing);
  const session = readSession({ kind: 'json', value });
  if ('problem' in session) return session;
  const { scenario, rows, seed } = session;
  const events: TraceEvent[] = [];
  let end = Number.POSITIVE_INFINITY;
  const onEvent = (event: TraceEvent) => {
    events.push(event);
    if (isAnswer(event)) end = event.at + 2_000 * deltaMs;
  };
  const source = { scenario, rows, seed, commands: scenario.commands, openEnded: false, maxEvents };
  const assembly = await assemble(source, onEvent, { hashes: false });
  await drive(assembly.engine, assembly.host, () => (assembly.engine.nextTime ?? 0) <= end);
  return { session, assembly, events, remark };
}

/** Of the messages between replicas, and at least 1 ms. */
function maxDelay(events: readonly TraceEvent[]): TimeUs {
  return events
    .flatMap(({ sent }) => sent)
    .filter(({ from, to, lost }) => lost === null && typeof from === 'number' && typeof to === 'number')
    .reduce((slowest, { sentAt, dueAt }) => Math.max(slowest, dueAt - sentAt), 1_000);
}

/** A quorum must hear of the request, and the client must hear of that: one round trip, in straight fibre. */
function physicalMinimum(placement: Placement, quorum: number): MapRun['least'] {
  const client = cityOf(placement, 'c0');
  const nearest = placement.replicas
    .map((city, replica) => ({ city, km: distanceKm(client, cityOf(placement, replica)) }))
    .sort((a, b) => a.km - b.km);
  const { city = client.name, km = 0 } = nearest[quorum - 1] ?? {};
  return { city, km, time: Math.round(2 * km * microsecondsPerKm) };
}
