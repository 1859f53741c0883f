/**
 * The sandbox without a browser: the calls that its controls make to the engine, and what its caption says.
 */
import { captionForFrame } from '../../../src/app/picture/caption/content.ts';
import { captionWords } from '../../../src/app/picture/caption/words.ts';
import { engineForSession } from '../../../src/engine/engine.ts';
import { createSession } from '../../../src/engine/first-calls.ts';
import * as registry from '../../../src/protocols/registry.ts';
import type { Intervention } from '../../../src/session/branches/intervention.ts';
import { findFellows } from '../../../src/session/faults/named-lies.ts';
import { limits, type RetentionLimits } from '../../../src/session/limits.ts';

import type { Moved } from '../../../src/session/open/call.ts';
import { requireFilled } from '../blanks.ts';
import { good } from '../pages.ts';
import { listReplicaFaults } from './replica-faults.ts';

/** The scenario that the address of each protocol opens. */
export const firstScenarios: readonly string[] = Object.values(registry).flatMap(
  ({ scenarios }) => scenarios[0]?.id ?? [],
);

/** The Lie tool for a liar and for as many fellows as a fork needs. */
export function conspiracyOf(replica: number, frame: Moved['frame']) {
  return { tool: 'lie', target: { kind: 'replica', replica }, fellows: findFellows(replica, frame) } as const;
}

/** No Play of these tests takes more deliveries. */
const MAX_DELIVERIES = 400;

/** @param run the id of a scenario, or the content of a file */
export async function sandbox(run: string | object, cursor?: number, keeping?: RetentionLimits) {
  const session = createSession(null, keeping ?? limits);
  const engine = engineForSession(session);
  const source = typeof run === 'string' ? { kind: 'catalogue', id: run } : { kind: 'json', value: run };
  let now: Moved = good(await engine.open(source, 'inline', cursor));
  const deliver = async (): Promise<boolean> => {
    const before = now.frame.cursor;
    now = await engine.move(before, { kind: 'round', toCaption: true, skipsRoutine: true });
    return now.frame.cursor > before && !['broken', 'endless', 'stuck'].includes(now.stopped?.kind);
  };
  return {
    engine,
    session,
    now: () => now,
    /** Makes the call that a control makes, and shows its answer. */
    async press(call: Promise<Moved | { problem: string }>): Promise<void> {
      now = good(await call);
    },
    async act(parts: readonly Intervention[]): Promise<void> {
      for (const [index, part] of parts.entries())
        now = good(await engine.intervene(now.frame.cursor, part, index > 0));
    },
    /** Delivers until Play would stop, or so many times. Returns the number of deliveries. */
    async play(max?: number): Promise<number> {
      for (let done = 0; done < (max ?? MAX_DELIVERIES); done++) if (!(await deliver())) return done;
      if (max === undefined) throw new Error(`expected Play to stop, found ${MAX_DELIVERIES} deliveries`);
      return max;
    },
    /** Uses a fault tool on a replica, or on the message with this id. */
    async use(tool, on: number | string): Promise<void> {
      const target = typeof on === 'number' ? { kind: 'replica', replica: on } : { kind: 'message', id: on };
      now = good(await engine.applyFault(now.frame.cursor, { tool, target }));
    },
    /** Gives a replica the fault with this name, in one action. */
    async choose(replica: number, name: string): Promise<void> {
      const fault =
        name === 'conspiracy' ? conspiracyOf(replica, now.frame) : { commands: this.menu(replica, name) };
      now = good(await engine.applyFault(now.frame.cursor, fault));
    },
    /** The commands of such a fault. Any other name is that of a lie. */
    menu(replica: number, name: string): readonly Intervention[] {
      return listReplicaFaults(now.frame, replica)[name] ?? [{ do: 'behave', replica, as: name }];
    },
    caption() {
      const said = captionForFrame(now.frame, now.info, now.stopped);
      const { headline, rest } = captionWords(said, now.frame, now.info);
      return { said, words: requireFilled(`${headline} ${rest}`.trim()) };
    },
  };
}

export type Sandbox = Awaited<ReturnType<typeof sandbox>>;
