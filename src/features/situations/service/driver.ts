/** Lets a script steer the real engine round by round, and records its commands and captions. */

import { type Assembly, assemble } from '../../../assembly/assemble.ts';
import type { SimCommand } from '../../../core/kernel/commands/types.ts';
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { type Envelope, envelopeId, type TraceEvent } from '../../../core/kernel/trace.ts';
import { limits } from '../../../core/scenario/limits.ts';
import type {
  Caption,
  Scenario,
  ScenarioCommand,
  ScenarioCommandBody,
} from '../../../core/scenario/types.ts';
import { type MessageFate, ROUND_MS, type RunDriver } from '../model/solver.ts';

const ROUND: TimeUs = ROUND_MS * 1000;
/** The time between two commands while messages are in flight. */
const STEP: TimeUs = ROUND / 100;
const MAX_ROUNDS = 200;
const MAX_EVENTS = 100_000;

/** The real replicas did not do what the script expected. */
export class ScriptFailure extends Error {}

export class Driver implements RunDriver<unknown> {
  readonly events: readonly TraceEvent[];
  readonly commands: ScenarioCommand[] = [];
  readonly captions: Caption[] = [];
  /** Everything up to this time has happened. */
  now: TimeUs = 0;
  start = 0;
  private readonly assembly: Assembly;
  private readonly held = new Set<string>();
  private caption: string | null = null;
  /** The number of commands when the last caption appeared. */
  private captioned = 0;

  static async create(scenario: Scenario): Promise<Driver> {
    const events: TraceEvent[] = [];
    const { seed, commands, workload } = scenario;
    const source = {
      scenario,
      rows: workload.commands,
      seed,
      commands,
      openEnded: true,
      maxEvents: MAX_EVENTS,
    };
    return new Driver(await assemble(source, (event) => events.push(event), { hashes: false }), events);
  }

  private constructor(assembly: Assembly, events: readonly TraceEvent[]) {
    this.assembly = assembly;
    this.events = events;
    this.runUntil(0);
  }

  state(replica: ReplicaId): unknown {
    return this.assembly.host.lastMemory(replica).protocol;
  }

  give(...commands: readonly ScenarioCommandBody[]): void {
    const isQuiet = this.travelling().length === 0;
    this.giveAt(isQuiet ? this.now - (this.now % ROUND) + ROUND : this.now + STEP, commands);
  }

  say(text: string): void {
    this.caption = text;
  }

  /**
   * Gives the run's last command this caption, if the run ends in that instant and that command has none yet.
   */
  sayAtEnd(text: string): void {
    const last = this.events.findLast((event) => event.kind === 'command');
    if (last === undefined || last.at !== this.events.at(-1)?.at) return;
    const on = last.command.do;
    const times = this.commands.slice(this.captioned).filter((command) => command.do === on).length;
    if (times > 0) this.captions.push({ on, ...(times > 1 && { times }), say: text });
  }

  inFlight(): readonly Envelope[] {
    const { agenda, held } = this.assembly.engine.state;
    return [...held, ...agenda.items().filter((item): item is Envelope => 'dueAt' in item)];
  }

  round(fate: MessageFate): void {
    const dueTimes = this.travelling().map(({ dueAt }) => dueAt);
    const commands = this.inFlight().flatMap((envelope) => this.decide(envelope, fate(envelope)));
    // A message is lost halfway, so that the picture shows where it was going.
    this.giveAt(Math.ceil((this.now + Math.min(this.now + ROUND, ...dueTimes)) / 2), commands);
    this.runUntil(Math.max(this.now, ...dueTimes));
  }

  settle(fate: MessageFate): void {
    for (let round = 0; round < MAX_ROUNDS; round++) {
      this.round(fate);
      if (this.travelling().length === 0) return;
    }
    throw new ScriptFailure(`messages were still in flight after ${MAX_ROUNDS} rounds`);
  }

  markStart(): void {
    this.start = this.events.length;
  }

  runUntil(time: TimeUs): void {
    const { engine, host } = this.assembly;
    const first = this.events.length;
    while (!engine.atRest || (engine.nextTime ?? Number.POSITIVE_INFINITY) <= time) {
      const turn = engine.turn(false);
      if (turn === null) throw new ScriptFailure(`it needs more than ${MAX_EVENTS} events`);
      if (turn.kind === 'control') engine.answer(host.control(turn.control));
      if (turn.kind === 'step') engine.answer(host.step(turn.requests));
    }
    this.now = time;
    for (const event of this.events.slice(first))
      if (event.kind === 'command' && event.refused !== null) throw new ScriptFailure(event.refused);
  }

  private isHeld(envelope: Envelope): boolean {
    return envelope.held === true || this.held.has(envelopeId(envelope));
  }

  private travelling(): readonly Envelope[] {
    return this.inFlight().filter((envelope) => !this.isHeld(envelope));
  }

  /** The commands that give a message this fate. */
  private decide(envelope: Envelope, fate: ReturnType<MessageFate>): readonly ScenarioCommandBody[] {
    const message = envelopeId(envelope);
    if (fate === (this.isHeld(envelope) ? 'hold' : 'deliver')) return [];
    if (fate !== 'hold') return [{ do: fate, message }];
    this.held.add(message);
    return [{ do: 'delay', message, byMs: limits.delayMs }];
  }

  private giveAt(time: TimeUs, bodies: readonly ScenarioCommandBody[]): void {
    const commands = bodies.map((body): ScenarioCommand => ({ atMs: time / 1000, ...body }));
    if (commands[0] === undefined) return;
    this.addCaption(commands[0].do, commands.length);
    // The nonce of a request depends on the requests before it.
    const earlier = commands.some(isRequest) ? this.commands.filter(isRequest) : [];
    const compiled = this.assembly.planner([...earlier, ...commands]).commands.slice(earlier.length);
    (this.assembly.plan.commands as SimCommand[]).push(...compiled);
    this.commands.push(...commands);
    this.runUntil(time);
  }

  private addCaption(on: string, batchSize: number): void {
    if (this.caption === null) return;
    const times = 1 + this.commands.slice(this.captioned).filter((command) => command.do === on).length;
    this.captions.push({ on, ...(times > 1 && { times }), say: this.caption });
    this.captioned = this.commands.length + batchSize;
    this.caption = null;
  }
}

function isRequest(command: ScenarioCommand): boolean {
  return command.do === 'submit';
}
