/** Simulates a forgotten range again from its first checkpoint, and checks its trace hash. */

import { type Assembly, assembleAgain } from '../../assembly/assemble.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { NotReproducible } from '../../core/run/not-reproducible.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import type { EngineTurn } from '../../core/sim/engine.ts';
import { type Checkpoint, type EventReaders, RecordedRange } from './recorded-range.ts';
import type { Segment } from './segments.ts';
import { versionAfter } from './versions.ts';

/** Returns a function that simulates a segment again. It stops at the last event, even within an instant. */
export function createAgain(
  assembly: Assembly,
  commands: readonly ScenarioCommand[],
  reading: EventReaders,
  eventsPerCheckpoint: number,
): (segment: Segment) => RecordedRange {
  /** All simulations share one engine, which is created on first use. */
  let replayer: Assembly | undefined;
  let onEvent: ((event: TraceEvent) => void) | undefined;
  return ({ start, picture, end }) => {
    replayer ??= assembleAgain(assembly, commands, (event) => onEvent?.(event));
    const { engine, host } = replayer;
    const goal = end?.cursor ?? start.cursor;
    const range = new RecordedRange(start, picture, reading);
    let hash = start.engine.hash.digest();
    engine.restore(start.engine);
    host.restore(start.processes);
    onEvent = (event) => {
      if (range.end >= goal) return;
      range.add(event);
      const version = versionAfter(event, host);
      if (version !== null) range.addVersion(version.replica, version.state);
      if (range.end === goal) hash = engine.traceHash;
    };
    while (range.end < goal) {
      const turn = takeTurn(replayer);
      if (turn === null) break;
      const isDue = range.end < goal && range.wantsCheckpoint(eventsPerCheckpoint);
      if (turn.kind === 'rest' && isDue) range.checkpoints.push(createCheckpoint(replayer, range.end));
    }
    if (range.end !== goal || hash !== end?.hash) throw NotReproducible.again(start.cursor, goal);
    return range;
  };
}

/** Unlike `drive`, this never waits, so it can serve a frame. Null if the run has ended. */
export function takeTurn({ engine, host }: Assembly): EngineTurn | null {
  const turn = engine.turn(false);
  if (turn?.kind === 'control') engine.answer(host.control(turn.control));
  else if (turn?.kind === 'step') engine.answer(host.step(turn.requests));
  return turn;
}

export function createCheckpoint({ engine, host }: Assembly, cursor: number): Checkpoint {
  return { cursor, engine: engine.mark(), processes: host.mark() };
}
