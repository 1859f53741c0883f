/** The scenario in which an attack is searched, and a run of it that takes commands while it runs. */

import { type Assembly, assemble } from '../../assembly/assemble.ts';
import { watchTraffic } from '../../assembly/custom/traffic.ts';
import { nameLiar } from '../../assembly/custom/watch.ts';
import { known } from '../../assembly/known.ts';
import { getManifest } from '../../assembly/loaded.ts';
import { workloadRows } from '../../assembly/workload.ts';
import { invariant } from '../../core/kernel/assert.ts';
import type { ReplicaId, TimeUs, View } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { drive } from '../../core/run/drive.ts';
import type { SavedProcess } from '../../core/run/replica-process.ts';
import type { ScenarioSource } from '../../core/scenario/schema.ts';
import type { Scenario, ScenarioCommand, ScenarioCommandBody } from '../../core/scenario/types.ts';
import { validateScenario } from '../../core/scenario/validate.ts';
import { Engine } from '../../core/sim/engine.ts';
import { endingViolation } from '../../core/sim/monitor.ts';
import type { EngineState } from '../../core/sim/state.ts';
import type { Reach } from '../covered/reach.ts';
import type { FailingCase } from '../minimise/candidates/case.ts';
import { drawInputs } from '../swarm/draw/draw-assumed.ts';
import { AssumptionFilter } from '../swarm/draw/keep.ts';
import { createRng } from '../swarm/draw/rng.ts';
import { limits } from './limits.ts';
import { goalVerdicts, type SearchQuestion } from './text/progress.ts';

export type HarnessOptions = NonNullable<ScenarioSource['protocol']['options']>;

/** Each account passes on what the one before pays it, so the order of the requests decides their results. */
function scenarioFor(question: SearchQuestion, options: HarnessOptions): Scenario {
  const { protocol: id, replicas, bugs, requests, goal, seed, faults } = question;
  // The seed of the question chooses the inputs and the coins.
  const { spec } = getManifest(id);
  const inputs = spec && drawInputs(createRng(seed), spec, replicas, 0);
  const own = { ...inputs, ...options.own, ...question.own };
  const money = { asset: 'USD', amount: '25' } as const;
  const commands = Array.from({ length: requests }, (_, i) => ({
    kind: 'transfer',
    account: i + 1,
    to: i + 2,
    ...money,
  }));
  const source = {
    version: 1,
    id: 'attack',
    title: `An attack on ${getManifest(id).title}`,
    ...(spec && { seed }),
    protocol: {
      id,
      replicas,
      ...(faults !== undefined && { faults }),
      bugs,
      options: inputs || question.own ? { ...options, own } : options,
    },
    network: { delayMs: limits.delayMs },
    workload: { source: 'inline', opening: [{ account: 1, ...money }], commands, clients: requests },
    until: { quiet: false, ms: limits.untilMs, ...(goal !== 'any' && { violated: goalVerdicts[goal] }) },
  };
  const scenario = validateScenario(source, known);
  if (!scenario.ok) throw new Error(`the scenario of a search must be valid: ${scenario.problem}`);
  return scenario.value;
}

/** A moment of a run, from which it can go on many times. */
export interface Saved {
  readonly harness: Harness;
  readonly engine: EngineState;
  readonly processes: readonly SavedProcess[];
  readonly commands: readonly ScenarioCommand[];
}

/** A run that violates a verdict. */
export interface ViolatingRun extends FailingCase {
  readonly verdict: string;
}

export class Harness {
  readonly parts: Omit<Assembly, 'engine'>;
  readonly beginning: Saved;
  readonly reach: Reach | undefined;
  engine: Engine;
  commands: readonly ScenarioCommand[] = [];
  /** Is called with new commands, before they take effect. */
  onCommands?: (commands: readonly ScenarioCommand[]) => void;
  readonly scenario: Scenario;
  private readonly events: TraceEvent[];

  /** @param reach notes what all runs of this harness reach */
  static async open(question: SearchQuestion, options: HarnessOptions = {}, reach?: Reach): Promise<Harness> {
    return Harness.openScenario(scenarioFor(question, options), reach, undefined, question.awaitsHarm);
  }

  /** The first act replaces those commands of the scenario that are still to come. */
  static async openScenario(
    scenario: Scenario,
    reach?: Reach,
    observe?: (event: TraceEvent) => void,
    awaitsHarm = false,
  ): Promise<Harness> {
    const { seed, commands, protocol } = scenario;
    const rows = workloadRows(scenario, null);
    invariant(rows.ok, 'expected valid rows in the scenario of a search');
    const source = { scenario, rows: rows.value, seed, commands, openEnded: false, awaitsHarm };
    const events: TraceEvent[] = [];
    reach?.cluster(protocol.replicas);
    const traffic = watchTraffic(scenario);
    const onEvent = (event: TraceEvent): void => {
      events.push(event);
      reach?.event(event);
      traffic?.observe(event);
      observe?.(event);
    };
    return new Harness(scenario, await assemble(source, onEvent, { hashes: false }), events, reach);
  }

  private constructor(scenario: Scenario, assembly: Assembly, events: TraceEvent[], reach?: Reach) {
    this.reach = reach;
    this.scenario = scenario;
    this.parts = assembly;
    // The adversary fires election timers itself, so a search need not wait for them.
    const setup = { ...assembly.engine.setup, glyphOf: undefined, awaitsAnyViolation: true } as const;
    this.engine = new Engine(setup, assembly.engine.state);
    this.events = events;
    this.beginning = this.save();
  }

  save(): Saved {
    return {
      harness: this,
      engine: this.engine.mark(),
      processes: this.parts.host.mark(),
      commands: this.commands,
    };
  }

  restore({ engine, processes, commands }: Saved): void {
    this.engine.restore(engine);
    this.parts.host.restore(processes);
    this.commands = commands;
    this.schedule([]);
  }

  viewOf(replica: ReplicaId): View {
    return this.parts.manifest.view(this.parts.host.lastMemory(replica).protocol);
  }

  /** Runs the next instant and returns its events. `acts` begin it, by default at its own time. */
  async instant(
    acts: readonly ScenarioCommandBody[] = [],
    at: TimeUs = this.timeFor(acts),
  ): Promise<readonly TraceEvent[]> {
    if (acts.length > 0) this.schedule(this.kept(acts).map((act) => ({ atMs: at / 1000, ...act })));
    try {
      await drive(this.engine, this.parts.host, ({ kind }) => kind !== 'rest');
    } catch (error) {
      throw nameLiar(error, (id) => this.engine.state.monitor.world.hasLied(id));
    }
    return this.events.splice(0);
  }

  /** Goes on while the messages of a protocol file multiply, so that a flood reaches its limit and throws. */
  async followFlood(minMessages: number): Promise<void> {
    const { engine, parts } = this;
    if (parts.manifest.source === undefined) return;
    for (let usual = minMessages; engine.state.inFlight > usual;) {
      usual = limits.floodGrowth * engine.state.inFlight;
      const end = engine.state.now + 1000 * limits.floodMs;
      while (engine.ended === null && (engine.nextTime ?? Infinity) <= end) await this.instant();
    }
  }

  /** The run so far, if it has violated a verdict and kept the protocol's assumptions. */
  finding(): ViolatingRun | null {
    this.reach?.judged(this.engine.state.monitor.withdrawn(), this.parts.manifest.source?.findWrongReason());
    const violation = endingViolation(this.engine.state.monitor, this.parts.plan.until);
    if (violation === null || this.engine.state.monitor.blame().faults.lapses) return null;
    const verdict = violation.property;
    const until = { quiet: false, ms: Math.ceil(this.engine.state.now / 500) + 1_000, violated: verdict };
    const expect = { verdicts: { [verdict]: 'violated' } } as const;
    return { scenario: { ...this.scenario, until, expect }, commands: this.commands, verdict };
  }

  /** A liar speaks at once, so that it can overtake the messages that were just sent. */
  private timeFor(acts: readonly ScenarioCommandBody[]): TimeUs {
    const { nextTime, state } = this.engine;
    const isUrgent = state.events > 0 && acts.some((act) => act.do === 'say');
    return isUrgent || nextTime === undefined ? state.now + 1 : nextTime;
  }

  private kept(acts: readonly ScenarioCommandBody[]): readonly ScenarioCommandBody[] {
    const { manifest: protocol, plan } = this.parts;
    if (protocol.spec === undefined) return acts;
    const assumptionFilter = new AssumptionFilter(
      { ...plan, protocol, delayMs: this.scenario.network.delayMs },
      this.commands,
    );
    return acts.flatMap((act) => assumptionFilter.keep(act));
  }

  /** A plan never changes, so an engine with the new commands takes over the state. */
  private schedule(commands: readonly ScenarioCommand[]): void {
    const { setup, state } = this.engine;
    // The nonce of a payment follows from the earlier ones, so they are planned again, and skipped.
    const earlier = commands.some(isSubmit) ? this.commands.filter(isSubmit) : [];
    this.commands = [...this.commands, ...commands];
    this.onCommands?.(commands);
    this.engine = new Engine({ ...setup, plan: this.parts.planner([...earlier, ...commands]) }, state);
    state.nextCommand = earlier.length;
  }
}

function isSubmit(command: ScenarioCommand): boolean {
  return command.do === 'submit';
}
