/** The run of PBFT behind the figure Time, and what the figure draws of its trace. All times are in ms. */
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import type { ReplicaEvent } from '../../../../../core/kernel/trace.ts';
import { twoTransfers } from '../../../../../core/scenario/planted.ts';
import type { ScenarioSource } from '../../../../../core/scenario/schema.ts';
import type { FigureValues } from './settings.ts';

export type TimeValues = FigureValues<'time'>;

export const DELTA_MS = 120;
export const END_MS = 5000;
/** The fourth replica is down. Each of these is then needed, so one early timeout spoils a view. */
export const RUNNING: readonly ReplicaId[] = [0, 1, 2];
/** A follower's timer runs from the proposal on. PREPARE and COMMIT then take one delay each. */
export const NEEDED_MS = 2 * DELTA_MS;

export function timeScenario({ gst, timeout, doubling }: TimeValues): ScenarioSource {
  return {
    version: 1,
    id: `time-${gst}-${timeout}-${doubling}`,
    title: 'Two payments in PBFT, with R3 down',
    protocol: {
      id: 'pbft',
      replicas: 4,
      bugs: doubling ? [] : ['timeout-fixed'],
      options: { requestTimeoutMs: timeout },
    },
    // Every drawn delay exceeds Δ, so after GST each message takes as long as the model allows.
    network: { delayMs: { min: 250, max: 600 }, gst: { atMs: gst, deltaMs: DELTA_MS } },
    // With two payments, the replicas have an order to disagree on.
    workload: { ...twoTransfers, everyMs: 0 },
    commands: [{ atMs: 0, do: 'crash', replica: 3 }],
    until: { quiet: true, ms: END_MS },
  };
}

interface Span {
  readonly replica: ReplicaId;
  readonly from: number;
  readonly to: number;
}

export interface TimeTrace {
  /** The timers that watch a leader. */
  readonly timers: readonly (Span & { readonly hasExpired: boolean })[];
  /** Without routine messages and repetitions. */
  readonly messages: readonly (Span & { readonly receiver: ReplicaId })[];
  readonly decisions: readonly { readonly replica: ReplicaId; readonly slot: number; readonly at: number }[];
}

export interface TimeRun extends TimeTrace {
  readonly values: TimeValues;
  /** The verdict `agreement` holds. */
  readonly isSafe: boolean;
}

export function traceTimes(events: readonly ReplicaEvent[]): TimeTrace {
  return {
    timers: RUNNING.flatMap((id) => listTimers(events.filter(({ replica }) => replica === id))),
    messages: events.flatMap(({ replica, sent }) =>
      sent.flatMap(({ to, resend, message, sentAt, dueAt }) =>
        typeof to === 'number' && RUNNING.includes(to) && !resend && message.type !== 'STATUS'
          ? { replica, receiver: to, from: sentAt / 1000, to: dueAt / 1000 }
          : [],
      ),
    ),
    decisions: events.flatMap(({ replica, at, effects }) =>
      effects.flatMap((effect) =>
        effect.kind === 'commit' && effect.digest !== null
          ? { replica, slot: effect.slot, at: at / 1000 }
          : [],
      ),
    ),
  };
}

/** A timer lasts until it expires, is stopped or is started again. */
function listTimers(events: readonly ReplicaEvent[]): TimeTrace['timers'] {
  const ended: TimeTrace['timers'][number][] = [];
  const running = new Map<string, Span>();
  for (const { replica, at, input, effects } of events) {
    const end = (timer: string, hasExpired: boolean): void => {
      const span = running.get(timer);
      if (span && span.from < at / 1000) ended.push({ ...span, to: at / 1000, hasExpired });
      running.delete(timer);
    };
    if (input.kind === 'timer') end(input.timer, true);
    for (const effect of effects) {
      if (effect.kind === 'arm' || effect.kind === 'disarm') end(effect.timer, false);
      if (effect.kind === 'arm' && ['request', 'new-view'].includes(effect.timer))
        running.set(effect.timer, { replica, from: at / 1000, to: (at + effect.after) / 1000 });
    }
  }
  return [...ended, ...[...running.values()].map((span) => ({ ...span, hasExpired: false }))];
}
