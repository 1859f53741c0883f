/** Plays a protocol's first scenario as a lecturer does who improvises three to six faults. */
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { createRng, type Rng } from '../../../src/explore/swarm/draw/rng.ts';
import { FAULT_TOOLS } from '../../../src/session/frames/fault-tools.ts';
import type { Moved } from '../../../src/session/open/call.ts';
import { narrated } from './narrated.ts';
import { listReplicaFaults } from './replica-faults.ts';
import { firstScenarios } from './sandbox.ts';

const PRESSES = 24;
const MAX_EVENTS = 1_000;
/** The engine refuses a fault that does not fit the moment, and another one is drawn. */
const MAX_DRAWS = 20;

export async function narrateMixedFaults(protocol: string, seed: number) {
  const first = firstScenarios.map((id) => findSource(id, known)).find((one) => one.protocol.id === protocol);
  const { captions: _captions, conclusion: _conclusion, ...scenario } = first;
  const rng = createRng(seed);
  const wanted = rng.whole('faults', 3, 6);
  let faults = 0;
  const improvise = async (engine, before: Moved): Promise<Moved> => {
    let now = before;
    for (let draws = 0; draws < MAX_DRAWS && faults < wanted; draws++) {
      // A run with a single decision is over after a few Delivers.
      if (rng.chance('delivers', now.frame.task ? 0.15 : 0.5) && now.frame.inFlight.length > 0) break;
      const answer = await engine.applyFault(now.frame.cursor, drawFault(now, rng));
      if ('problem' in answer) continue;
      now = answer;
      faults++;
    }
    return now;
  };
  const told = await narrated(scenario, PRESSES, true, () => improvise, MAX_EVENTS);
  return { ...told, faults };
}

/** A tool on a replica or a message, another fault of a replica, or a standing rule. */
export function drawFault({ frame }: Moved, rng: Rng): object {
  const { id: replica, timers } = rng.pick('replica', frame.replicas);
  const onReplica = { tool: rng.pick('tool', FAULT_TOOLS), target: { kind: 'replica', replica } };
  const entries = Object.values(listReplicaFaults(frame, replica));
  const faults: object[] = [onReplica, onReplica];
  if (entries.length > 0) faults.push({ commands: rng.pick('entry', entries) });
  if (timers.length > 0)
    faults.push({ commands: [{ do: 'expire', replica, timer: rng.pick('timer', timers).name }] });
  if (frame.groups.length > 1) faults.push({ commands: [{ do: 'heal' }] });
  const flights = frame.inFlight.filter(({ idle }) => !idle);
  if (flights.length > 0) {
    const { id, to, summary } = rng.pick('message', flights);
    faults.push({ tool: rng.pick('fate', ['drop', 'delay']), target: { kind: 'message', id } });
    faults.push({ commands: [{ do: 'drop-all', type: summary.type, to: [to] }] });
  }
  return rng.pick('fault', faults);
}
