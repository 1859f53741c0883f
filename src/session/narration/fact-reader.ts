/**
 * Turns events into facts, in the order of the trace. It adds what no single replica knows: lies, losses,
 * changes of leader and violations. It remembers what it has read, so that a repetition counts as routine.
 */
import { CHOSEN_RULE } from '../../core/kernel/choice.ts';
import type { Digest, Endpoint, ReplicaId, Slot, View } from '../../core/kernel/ids.ts';
import { isNewRefusal, PRETENCE_RULE } from '../../core/kernel/lie.ts';
import { groupBy } from '../../core/kernel/maps/group-by.ts';
import { getOrInsert } from '../../core/kernel/maps/remembered.ts';
import type { ClientEvent, Envelope, ReplicaEvent, TraceEvent } from '../../core/kernel/trace.ts';
import type { Fact } from '../frames/narration.ts';
import type { FirstView, TimelineMark } from '../history/timeline-mark.ts';
import { markAt } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { MissedMessages } from './missed-messages.ts';
import {
  type Cite,
  citesOf,
  isOrdering,
  listSendings,
  messageKey,
  replicaFacts,
  type Sending,
  styleOf,
  type Tallies,
} from './replica-facts.ts';
import { RequestFacts } from './request-facts.ts';
import { RoutineSlots } from './routine-slots.ts';
import { SupplyFacts } from './supply-facts.ts';

export class FactReader {
  private readonly run: PageRun;
  private readonly tallies: Tallies = new Map();
  /** By liar, type of message and place in the log: the receivers of each value. */
  private readonly versions = new Map<string, Map<Digest | null, readonly Endpoint[]>>();
  /** What has happened since the last answer to a client. */
  private readonly seen = new Set<string>();
  private readonly refusedLies = new Set<string>();
  /** The replicas that have lost a message or were lied to, and have not caught up since. */
  private readonly deprived = new Set<Endpoint>();
  private readonly missed: MissedMessages;
  private readonly requests: RequestFacts;
  private readonly supplies: SupplyFacts;
  private readonly slots: RoutineSlots | undefined;
  private view: FirstView;
  private decidedSlot = 0;
  private checkpointSlot = 0;
  /** The time of the last timeout that was news. */
  private timedOutAt = Number.NEGATIVE_INFINITY;

  /** @param start the index of the first event that it will read */
  constructor(run: PageRun, start: number) {
    this.run = run;
    this.missed = new MissedMessages(run);
    this.requests = new RequestFacts(run);
    this.supplies = new SupplyFacts(run);
    const { slotsPerEpoch } = run.assembly.manifest.board ?? {};
    if (slotsPerEpoch !== undefined) this.slots = new RoutineSlots(slotsPerEpoch, start === 0);
    const mark = run.recording.log.marks.findLast(
      ({ cursor, leaders }) => cursor <= start && leaders?.length,
    );
    this.view = { ...run.firstView, ...mark };
  }

  read(event: TraceEvent): readonly Fact[] {
    const lost = groupBy(event.sent, (envelope) => envelope.lost);
    const facts = [
      ...this.violations(event),
      ...this.stabilisation(event),
      ...this.ownFacts(event),
      ...[...lost].flatMap(([why, copies]) => (why === null ? [] : this.losses(event, copies, why))),
    ];
    const weighed = facts.map((found) => {
      const fact = this.markLate(found);
      const weight = fact.isKey && fact.kind !== 'decision' ? undefined : this.weigh(fact);
      return weight === undefined ? fact : { ...fact, weight };
    });
    const told = this.slots?.weigh(weighed) ?? weighed;
    const supplies = this.supplies.read(event, facts, this.checkpointSlot);
    return [...told, ...supplies, ...this.requests.read(event), ...this.missed.read(event, facts)];
  }

  private markLate(fact: Fact): Fact {
    const { kind, who, others = [], groups = [], slot = 0 } = fact;
    if (kind === 'lost') for (const end of others) this.deprived.add(end);
    if (kind === 'equivocation') for (const end of groups.flat()) this.deprived.add(end);
    // Miners never confirm a block together.
    if (kind !== 'decision' || this.run.assembly.manifest.cluster.work) return fact;
    const isLate =
      slot <= this.decidedSlot && this.isOverdue(fact) && who.some((id) => this.deprived.has(id));
    if (slot >= this.decidedSlot) for (const id of who) this.deprived.delete(id);
    return isLate ? { ...fact, isLate } : fact;
  }

  /** True if the first of its slots was decided more than a message's way ago. */
  private isOverdue({ event, slot = 0, values = [] }: Fact): boolean {
    const { index, work } = this.run.recording.log;
    const [first] = work.decisionsIn(slot - values.length + 1, event);
    const delay = this.run.assembly.plan.network.delay.max;
    return first !== undefined && index.timeOf(event) - index.timeOf(first.cursor - 1) > delay;
  }

  private ownFacts(event: TraceEvent): readonly Fact[] {
    switch (event.kind) {
      case 'command': {
        // These show in what the client or the liar sends next.
        const isToldLater = ['submit', 'choose'].includes(event.command.do);
        return isToldLater ? [] : [{ kind: 'command', event: event.index, who: [] }];
      }
      case 'client':
        return clientFacts(event);
      case 'lost':
        return this.losses(event, [event.envelope], event.why);
      case 'replica': {
        // A replica that restarts only reloads what it had decided.
        const facts = replicaFacts(this.run, event, this.tallies).filter(
          ({ kind }) => !['decision', 'step'].includes(kind) || event.input.kind !== 'recover',
        );
        if (!this.isLiar(event.replica, event.index)) return [...facts, ...this.leaders(event)];
        // A former liar does not catch itself.
        if (this.hasStoppedLying(event))
          return [
            ...facts.filter(({ isKey, because }) => !isKey || because?.author !== event.replica),
            ...this.leaders(event),
          ];
        // What a liar believes does not matter. Only what it sends does.
        const lies = this.lies(event);
        // What becomes of a liar's own blocks is news even if it sends them to nobody.
        const decides = facts.some(({ kind, isKey }) => kind === 'proposal' && isKey);
        const mayMine = this.run.assembly.manifest.cluster.work && (event.input.kind === 'timer' || decides);
        const isOpen = lies.length === 0 && (event.sent.length > 0 || mayMine);
        const shown = facts.filter(({ kind }) => isOpen && ['proposal', 'takeover', 'sent'].includes(kind));
        const said = [...lies, ...shown.map((fact) => this.asSent(fact, event))];
        const leaders = this.leaders(event);
        const pretence = pretenceFact(event);
        return pretence === undefined ? [...said, ...leaders] : [pretence, ...said];
      }
    }
  }

  /** If a liar proposes another value than its rule has chosen, neither the rule nor its reason is told. */
  private asSent(fact: Fact, event: ReplicaEvent): Fact {
    const { manifest } = this.run.assembly;
    const cite = event.effects[fact.effect ?? -1];
    const { digest: chosen, slot } = cite?.kind === 'cite' ? cite.because : {};
    const proposals = listSendings(manifest, event.sent).filter(
      ({ message }) =>
        styleOf(manifest, message)?.hue === 'proposal' && (slot ?? message.slot) === message.slot,
    );
    const [sent] = proposals;
    if (chosen === undefined || sent === undefined) return fact;
    if (proposals.some(({ message }) => message.digest === chosen)) return fact;
    return { kind: 'proposal', event: fact.event, who: fact.who, ...sent };
  }

  private weigh({ kind, weight, who, others = [], message, code, slot = 0, event }: Fact): Fact['weight'] {
    const ifNew = (key: string, otherwise: Fact['weight'] = 'routine'): Fact['weight'] => {
      if (this.seen.has(key)) return otherwise;
      this.seen.add(key);
      return weight;
    };
    switch (kind) {
      case 'decision':
        if (slot <= this.decidedSlot) return weight;
        this.decidedSlot = slot;
        return 'essential';
      case 'checkpoint':
        if (slot <= this.checkpointSlot) return weight;
        this.checkpointSlot = slot;
        return 'essential';
      case 'transfer':
        return ifNew(`${kind} ${who} ${slot}`);
      case 'answer':
        this.seen.clear();
        return weight;
      case 'timeout': {
        // Timers that were set by one broadcast run out one soon after another. Only the first is news.
        const at = this.run.recording.log.index.timeOf(event);
        const { min, max } = this.run.assembly.plan.network.delay;
        const spread = Math.min(max - min, this.run.assembly.plan.options.requestTimeout / 4);
        if (at > this.timedOutAt && at - this.timedOutAt <= spread) return 'routine';
        this.timedOutAt = at;
        return weight;
      }
      case 'request':
        return ifNew(kind);
      case 'lost':
      case 'received':
        if (message?.type === 'REQUEST') return ifNew('arrival of a request');
        return kind === 'lost' ? 'routine' : weight;
      case 'refusal':
        return others.some((sender) => this.isLiar(sender, event))
          ? ifNew(`${who} ${code} ${message?.type}`, 'minor')
          : (ifNew(`${code} ${message?.type}`) ?? 'minor');
      case 'equivocation':
      case 'lie': {
        const proposes = styleOf(this.run.assembly.manifest, message)?.hue === 'proposal';
        const repeated = ifNew(`${kind} ${who}`, kind === 'lie' ? 'routine' : 'minor');
        return proposes ? weight : repeated;
      }
      default:
        return message === undefined ? weight : ifNew(`${kind} ${who} ${others} ${messageKey(message)}`);
    }
  }

  private isLiar(end: Endpoint, event: number): boolean {
    return this.run.recording.log.standingAt(event + 1)?.faults.lied.some((id) => id === end) ?? false;
  }

  private hasStoppedLying({ replica, index }: ReplicaEvent): boolean {
    const last = this.run.recording.log.commands
      .slice()
      .findLast(
        (event) => event.index < index && event.command.do === 'behave' && event.command.replica === replica,
      )?.command;
    return last?.do === 'behave' && last.as === 'honest';
  }

  private violations({ index }: TraceEvent): readonly Fact[] {
    const { monitor } = this.run.assembly.engine.state;
    if (monitor.firstViolation() === null || !this.run.recording.log.verdicts.isChange(index + 1)) return [];
    const awaited = this.run.assembly.plan.until.violated;
    return monitor
      .verdicts(() => null)
      .filter(({ verdict, event }) => verdict === 'violated' && event === index)
      .filter(({ property }) => property === awaited || !monitor.isOutnumbered(property))
      .map(({ property: code, replicas: who }) => {
        return { kind: 'violation', weight: 'essential', event: index, who, code };
      });
  }

  private stabilisation({ index, at }: TraceEvent): readonly Fact[] {
    const gst = this.run.assembly.plan.network.gst?.at ?? 0;
    const isFirst = at >= gst && this.run.recording.log.index.timeOf(index - 1) < gst;
    return isFirst ? [{ kind: 'stable', weight: 'essential', event: index, who: [] }] : [];
  }

  private losses({ index }: TraceEvent, copies: readonly Envelope[], code: string): readonly Fact[] {
    const who = copies.slice(0, 1).map(({ from }) => from);
    return listSendings(this.run.assembly.manifest, copies).map((sending) => {
      return { kind: 'lost', weight: 'minor', event: index, who, code, ...sending };
    });
  }

  /**
   * The first replica that knows the leader of a later view has a mark, so only those events are examined.
   */
  private leaders({ index, replica }: ReplicaEvent): readonly Fact[] {
    const { run, view: before } = this;
    const mark = markAt(run, index);
    const known = mark && getOrInsert(leadersAtMarks, mark, () => readLeaders(run, replica, index + 1));
    if (!known) return [];
    const { view, slot, leaders, isPending } = known;
    const ahead = slot - (before.slot ?? 0) || view - before.number;
    if (leaders.length === 0 || (ahead <= 0 && before.leaders.length > 0)) return [];
    this.view = { number: view, slot, leaders };
    const weight = `${leaders}` === `${before.leaders}` ? 'routine' : 'essential';
    const place = { view, ...(slot > 0 && { slot }), isPending };
    return [{ kind: 'leader', weight, event: index, who: leaders, others: before.leaders, ...place }];
  }

  private lies(event: ReplicaEvent): readonly Fact[] {
    const { manifest } = this.run.assembly;
    const head = { event: event.index, who: [event.replica] };
    const found = new Map<string, Fact>();
    for (const { message, others } of listSendings(manifest, event.sent)) {
      if (!isOrdering(manifest, message) || message.forNone) continue;
      const key = `${event.replica} ${message.type} ${message.view} ${message.slot}`;
      const told = this.versions.get(key) ?? new Map<Digest | null, readonly Endpoint[]>();
      told.set(message.digest, [...new Set([...(told.get(message.digest) ?? []), ...others])]);
      this.versions.set(key, told);
      const [values, groups] = [[...told.keys()], [...told.values()]];
      // Whoever relays the claims of several others sends several values to each receiver, and need not lie.
      const honest = groups.flat().filter((end) => !this.isLiar(end, event.index));
      if (groups.length > 1 && new Set(honest).size === honest.length)
        found.set(key, { kind: 'equivocation', ...head, message, values, groups });
    }
    if (found.size > 0) return [...found.values()];
    return citesOf(event)
      .filter(({ rule }) => rule.startsWith('lie/') && rule !== CHOSEN_RULE && rule !== PRETENCE_RULE)
      .filter(({ rule, because }) => rule !== 'lie/untold' || isNewRefusal(this.refusedLies, because))
      .map((cite) => ({
        kind: 'lie',
        ...head,
        code: cite.rule,
        because: cite.because,
        ...this.sentToOthers(cite, event),
      }));
  }

  /** If the user has chosen silence for some receivers: the message that the others get. */
  private sentToOthers({ rule, because: { type, to } }: Cite, event: ReplicaEvent): Sending | undefined {
    const isChosen = citesOf(event).some((cite) => cite.rule === CHOSEN_RULE);
    if (rule !== 'lie/nothing' || !isChosen || !Array.isArray(to)) return undefined;
    return listSendings(this.run.assembly.manifest, event.sent).find(
      ({ message, others }) => message.type === type && !others.some((end) => to.includes(end)),
    );
  }
}

interface KnownLeaders {
  readonly view: View;
  readonly slot: Slot;
  readonly leaders: readonly ReplicaId[];
  readonly isPending: boolean;
}

/** After each act, the section is read again. Most of its states would have to be computed again too. */
const leadersAtMarks = new WeakMap<TimelineMark, KnownLeaders | null>();

function readLeaders(run: PageRun, replica: ReplicaId, cursor: number): KnownLeaders | null {
  const state = run.recording.stateAt(replica, cursor);
  if (state === null) return null;
  const { manifest } = run.assembly;
  const { view, leaders, change } = manifest.glyph(state.protocol, run.contextOf(replica));
  const slot = manifest.slotOfView?.(state.protocol) ?? 0;
  return { view, slot, leaders, isPending: change?.target === view };
}

/** A liar acts as a leader, although nobody has elected it. */
function pretenceFact(event: ReplicaEvent): Fact | undefined {
  const cite = citesOf(event).find(({ rule }) => rule === PRETENCE_RULE);
  if (cite === undefined) return undefined;
  return {
    kind: 'lie',
    isKey: true,
    event: event.index,
    who: [event.replica],
    code: cite.rule,
    because: cite.because,
  };
}

function clientFacts({ action, client, index }: ClientEvent): readonly Fact[] {
  const head = { event: index, who: [client] };
  if (action.kind === 'submitted') return [{ kind: 'request', ...head }];
  if (action.kind === 'retried')
    return [
      { kind: 'retry', weight: 'routine', ...head, ...(action.to !== undefined && { others: [action.to] }) },
    ];
  return action.accepted === null ? [] : [{ kind: 'answer', ...head, others: action.accepted.voters }];
}
