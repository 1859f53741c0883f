/** The calls that Play makes while "Keep paying" is on. */
import type { EngineApi } from '../../../src/engine/engine.ts';
import type { Moved } from '../../../src/session/open/call.ts';

/** Plays until the run has this many commands. */
export async function streamUntil(engine: EngineApi, start: Moved, commands: number): Promise<Moved> {
  let moved = start;
  while (moved.info.interventions.length < commands) {
    const streamed = await engine.streamPayment(moved.frame.cursor);
    if ('problem' in streamed) throw new Error(streamed.problem);
    const next = await engine.move(streamed.cursor, { kind: 'round', toCaption: true, skipsRoutine: true });
    if (next.frame.cursor === moved.frame.cursor)
      throw new Error('expected the run to go on, found it at rest');
    moved = next;
  }
  return moved;
}
