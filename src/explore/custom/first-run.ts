/**
 * Looks for slips that no single step shows, in the beginning of the simplest run. A search would take
 * long over them, and report them as an attack or not at all.
 */
import { assemble } from '../../assembly/assemble.ts';
import { limits } from '../../assembly/custom/limits.ts';
import { isEqual } from '../../assembly/custom/plain-data.ts';
import { watchTraffic } from '../../assembly/custom/traffic.ts';
import { mistakeAtLine } from '../../assembly/custom/watch.ts';
import { getManifest } from '../../assembly/loaded.ts';
import type { Effect } from '../../core/kernel/effect.ts';
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { PropertyConfig, Protocol } from '../../core/kernel/protocol.ts';
import { inMs } from '../../core/kernel/time-text.ts';
import type { ReplicaEvent } from '../../core/kernel/trace.ts';
import type { ProtocolSource, SourceLine } from '../../core/kernel/verdicts/source.ts';
import { inputAt } from '../../core/kernel/verdicts/values.ts';
import { drive } from '../../core/run/drive.ts';
import { InlineHost } from '../../core/run/inline-host.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import { findRefusedMessage } from '../explain/refused-message.ts';

interface Beginning {
  readonly config: PropertyConfig;
  readonly steps: readonly ReplicaEvent[];
  readonly effects: readonly Effect[];
  /** The time of the first decision. */
  readonly decidedAt: TimeUs | undefined;
  readonly isFlooded: boolean;
}

interface Slip {
  readonly problem: string;
  /** The line that made this effect is named. */
  readonly effect: Effect;
}

/** Throws a mistake. The scenario's protocol has been loaded. */
export async function checkFirstRun(scenario: Scenario): Promise<void> {
  const { source, protocol } = getManifest(scenario.protocol.id);
  if (source === undefined) return;
  const run = await play(scenario, protocol);
  const stalled =
    run.decidedAt !== undefined
      ? null
      : (findRefusedMessage(run.steps, source, run.config) ??
        (await findShortTimer(scenario, protocol, run)));
  // A short timer can be the cause of a flood, so it is named first.
  const traffic = stalled === null ? watchTraffic(scenario) : undefined;
  for (const step of run.steps) traffic?.observe(step);
  const slip =
    stalled ??
    (await findSharedMemory(scenario, source.reloaded, run)) ??
    (await findLeakedInput(scenario, run));
  if (slip !== null) throw await locateSlip(scenario, source, run, slip);
}

/** Plays the run again, for the line of the slip. */
async function locateSlip(
  scenario: Scenario,
  source: ProtocolSource<Protocol<unknown>>,
  run: Beginning,
  slip: Slip,
): Promise<Error> {
  const stacks = new WeakMap<Effect, () => readonly SourceLine[]>();
  const traced = source.traced((effect, calls) => stacks.set(effect, calls));
  const last = run.steps.find(({ effects }) => effects.includes(slip.effect))?.index;
  const effect = (await play(scenario, traced, last)).effects[run.effects.indexOf(slip.effect)];
  const [at] = (effect && stacks.get(effect)?.()) ?? [];
  return mistakeAtLine(slip.problem, at?.file ?? Object.keys(source.files).at(-1) ?? '', at?.line ?? 1);
}

function delayOf({ network }: Scenario): TimeUs {
  return 1000 * network.delayMs.max;
}

async function play(
  scenario: Scenario,
  protocol: Protocol<unknown>,
  lastEvent: number = limits.events,
): Promise<Beginning> {
  const steps: ReplicaEvent[] = [];
  const { seed, workload, commands } = scenario;
  let sent = 0;
  const parts = await assemble(
    { scenario, rows: workload.commands, seed, commands, openEnded: false },
    (event) => {
      sent += event.sent.length;
      if (event.kind === 'replica') steps.push(event);
    },
    { hashes: false },
  );
  const { engine, manifest, plan } = parts;
  const isFlooded = (): boolean => engine.state.inFlight > limits.messages;
  await drive(engine, new InlineHost({ ...parts, manifest: { ...manifest, protocol } }), () => {
    // A flood keeps most of its messages on their way, so it is followed to its limit.
    const isBusy = sent > limits.busyMessages && sent > limits.busyDelays * engine.state.inFlight;
    const isOver = isBusy || engine.state.now > limits.firstDelays * delayOf(scenario);
    return !isOver && !isFlooded() && engine.state.events <= lastEvent;
  });
  const effects = steps.flatMap((step) => step.effects);
  const decidedAt = steps.find((step) => step.effects.some(({ kind }) => kind === 'commit'))?.at;
  return { config: plan, steps, effects, decidedAt, isFlooded: isFlooded() };
}

/** A short timer may be meant. It is a slip if the same code decides far sooner with a longer one. */
async function findShortTimer(
  scenario: Scenario,
  { init, step }: Protocol<unknown>,
  { steps, effects, config, isFlooded }: Beginning,
): Promise<Slip | null> {
  const delay = delayOf(scenario);
  const isShort = (effect: Effect): effect is Effect & { kind: 'arm' } =>
    effect.kind === 'arm' && effect.after < delay;
  const effect = effects.find(isShort);
  // Timers that have grown beyond the delay are no longer in the way.
  const last = effects.findLast((other) => other.kind === 'arm' && other.timer === effect?.timer);
  if (effect === undefined || last === undefined || !isShort(last)) return null;
  const after = config.options.requestTimeout;
  const { decidedAt } = await play(scenario, {
    init,
    step(...given) {
      const taken = step(...given);
      return { ...taken, effects: taken.effects.map((made) => (isShort(made) ? { ...made, after } : made)) };
    },
  });
  const problem =
    `expected a timer that outlasts a message (${inMs(delay)}), ` +
    `found that "${effect.timer}" is ${inMs(effect.after)}, or ${effect.after} microseconds`;
  const isSooner = decidedAt !== undefined && (isFlooded || 2 * decidedAt <= (steps.at(-1)?.at ?? 0));
  return isSooner ? { problem, effect } : null;
}

/** A `Map` outside of the state may be a cache. Then the run is the same if each replica has its own. */
async function findSharedMemory(
  scenario: Scenario,
  reload: () => Protocol<unknown>,
  { effects }: Beginning,
): Promise<Slip | null> {
  const copies: Protocol<unknown>[] = [];
  function copyOf(replica: number): Protocol<unknown> {
    copies[replica] ??= reload();
    return copies[replica];
  }
  const apart = await play(scenario, {
    init: (ctx) => copyOf(ctx.self).init(ctx),
    step: (state, input, ctx) => copyOf(ctx.self).step(state, input, ctx),
  });
  const effect = effects.find((made, at) => !isEqual(made, apart.effects[at]));
  const problem =
    'expected replicas that share only messages, found a step that uses what another one left in a constant';
  return effect === undefined ? null : { problem, effect };
}

/** Whatever the others' inputs are, a replica must do the same until something different happens to it. */
async function findLeakedInput(scenario: Scenario, { steps, config }: Beginning): Promise<Slip | null> {
  const { spec, protocol } = getManifest(scenario.protocol.id);
  if (!spec?.values) return null;
  const problem = 'expected replicas that share only messages, found a step that knows the input of another';
  for (const value of [0, 1]) {
    const { options } = scenario.protocol;
    const changed = { ...options, own: { ...options.own, inputs: `${value}` } };
    const other = await play({ ...scenario, protocol: { ...scenario.protocol, options: changed } }, protocol);
    for (let replica = 0; replica < config.replicas; replica++) {
      const hasInput = spec.solves === 'decision' || replica === spec.sender;
      if (hasInput && inputAt(config.options, replica) !== value) continue;
      const isOwn = (step: ReplicaEvent): boolean => step.replica === replica;
      const effect = findOtherAnswer(steps.filter(isOwn), other.steps.filter(isOwn));
      if (effect !== undefined) return { problem, effect };
    }
  }
  return null;
}

/** The first effect that differs although all events so far were the same. */
function findOtherAnswer(steps: Beginning['steps'], others: Beginning['steps']): Effect | undefined {
  const seen = ({ at, input }: ReplicaEvent): readonly unknown[] =>
    input.kind === 'message' ? [at, input.envelope.from, input.envelope.message] : [at, input];
  for (const [place, step] of steps.entries()) {
    const other = others[place];
    if (other === undefined || !isEqual(seen(step), seen(other))) break;
    const effect = step.effects.find((made, at) => !isEqual(made, other.effects[at]));
    if (effect !== undefined) return effect;
  }
  return undefined;
}
