/** The steps of the replicas as the trace and the recorded states show them. */
import type { Commit, Effect } from '../../../src/core/kernel/effect.ts';
import type { Digest, Endpoint, ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { MessageSummary, ReplicaGlyph } from '../../../src/core/kernel/present.ts';
import type { Envelope, ReplicaEvent } from '../../../src/core/kernel/trace.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';

export const NIL: Digest = '0'.repeat(64);

/** One copy of a message. `peer` is its other end. */
export interface Copy extends MessageSummary {
  readonly peer: Endpoint;
  readonly envelope: Envelope;
}

export class Step<State = unknown> {
  readonly run: PageRun;
  readonly event: ReplicaEvent;
  readonly replica: ReplicaId;
  readonly index: number;
  readonly sent: readonly Copy[];
  readonly received: Copy | undefined;

  constructor(run: PageRun, event: ReplicaEvent) {
    const { input } = event;
    const copyOf = (envelope: Envelope, peer: Endpoint): Copy => ({
      ...run.assembly.manifest.summary(envelope.message),
      peer,
      envelope,
    });
    this.run = run;
    this.event = event;
    this.replica = event.replica;
    this.index = event.index;
    this.sent = event.sent.map((envelope) => copyOf(envelope, envelope.to));
    this.received = input.kind === 'message' ? copyOf(input.envelope, input.envelope.from) : undefined;
  }

  /** The state of the protocol. Undefined before a start or a restart. */
  get before(): State | undefined {
    return this.run.recording.stateAt(this.replica, this.index)?.protocol;
  }

  get after(): State {
    return this.run.recording.stateAt(this.replica, this.index + 1)?.protocol;
  }

  /** False from the moment at which the replica is told to lie. */
  get isHonest(): boolean {
    const { recording } = this.run;
    const isLying = recording.stateAt(this.replica, this.index + 1)?.behaviour !== null;
    return !isLying && !recording.log.standingAt(this.index + 1).faults.lied.includes(this.replica);
  }

  /** The step starts the process, or starts it again from its disk. */
  get isStart(): boolean {
    return this.event.input.kind === 'recover' || this.before === undefined;
  }

  /** The rules that fired, and the refusals. */
  get cites() {
    return this.event.effects.filter((effect) => effect.kind === 'cite' || effect.kind === 'refuse');
  }

  get commits(): readonly Commit[] {
    return this.effects('commit');
  }

  /** What the stage draws of the replica before and after the step. */
  get glyphs(): readonly ReplicaGlyph[] {
    const context = this.run.contextOf(this.replica);
    const states = [this.before ?? this.after, this.after];
    return states.map((state) => this.run.assembly.manifest.glyph(state, context));
  }

  effects<Kind extends Effect['kind']>(kind: Kind): readonly Extract<Effect, { kind: Kind }>[] {
    return this.event.effects.filter((effect) => effect.kind === kind);
  }

  /** The messages of this type that it sends for the first time, each once. */
  sends(type: string) {
    const fresh = this.event.sent.filter(({ message, resend }) => message.type === type && !resend);
    return [...new Set(fresh.map(({ message }) => message))];
  }

  refuses(why: string): boolean {
    return this.effects('refuse').some((refusal) => refusal.why === why);
  }
}

export function readSteps(run: PageRun, end: number): readonly Step[] {
  return run.recording
    .slice(0, end)
    .flatMap((event) => (event.kind === 'replica' ? new Step(run, event) : []));
}

/** The name of a rule without its protocol, or the code of a refusal. */
export function ruleName(effect: Extract<Effect, { kind: 'cite' | 'refuse' }>): string {
  return effect.kind === 'cite' ? effect.rule.slice(effect.rule.indexOf('/') + 1) : effect.why;
}

export function hueOf(run: PageRun, type: string): string | undefined {
  const { messages, variants = [] } = run.assembly.manifest;
  return [...messages, ...variants].find((style) => style.type === type)?.hue;
}
