/**
 * Follows each message that a command or a standing rule has dropped or delayed, until the message or a copy
 * of it arrives, or its receiver goes on without it.
 */
import { coversLink, type StandingRule } from '../../core/kernel/commands/standing-rules.ts';
import type { Endpoint } from '../../core/kernel/ids.ts';
import type { MessageSummary } from '../../core/kernel/present.ts';
import { isLockStep, plainSpec } from '../../core/kernel/spec.ts';
import { type CommandEvent, type Envelope, envelopeId, type TraceEvent } from '../../core/kernel/trace.ts';
import { cachedSummary } from '../frames/frame-of.ts';
import type { Fact, FactKind } from '../frames/narration.ts';
import { receivedMessage } from '../history/taken-in.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import { isUsersRule } from './repairs/losses.ts';
import { holdsSignature } from './repairs/undo.ts';
import { isOrdering, listSendings, messageKey, styleOf } from './replica-facts.ts';

/** A fact of kind `missed`. Its `who` is the receiver, and `others` is the sender. */
interface Missed extends Fact {
  readonly message: MessageSummary;
  readonly messageId: string;
}

/** What shows that a replica or a client has gone on. */
const PROGRESS: readonly FactKind[] = ['decision', 'restored', 'takeover', 'timeout', 'quorum', 'answer'];

export class MissedMessages {
  private readonly run: PageRun;
  private open: Missed[] = [];
  /** By the id of a missed message, if it is signed. */
  private readonly signatures = new Map<string, string>();

  constructor(run: PageRun) {
    this.run = run;
  }

  /** @param facts the other facts of this event */
  read(event: TraceEvent, facts: readonly Fact[]): readonly Fact[] {
    if (event.kind === 'command') return this.begin(event);
    const ended = this.open.flatMap((missed) => this.findEnd(missed, event, facts) ?? []);
    this.open = this.open.filter(({ messageId }) => ended.every((end) => end.messageId !== messageId));
    return [...ended, ...event.sent.flatMap((envelope) => this.beginByRule(envelope, event.index))];
  }

  private begin({ command, refused, index }: CommandEvent): readonly Fact[] {
    if (refused !== null || (command.do !== 'drop' && command.do !== 'delay')) return [];
    const { flights, rules = [] } = this.run.recording.pictureAt(index);
    const envelope = flights.get(command.message);
    if (envelope === undefined) return [];
    if (isFollowed(command.message, this.run))
      return this.follow(envelope, index, command.do === 'drop' ? 'dropped' : 'delayed');
    // A new rule drops the messages in flight with one command each.
    const catching = rules.filter(({ pattern }) => coversLink(pattern, envelope.from, envelope.to));
    return command.do === 'drop'
      ? this.beginByRule({ ...envelope, rules: catching, lost: 'rule' }, index)
      : [];
  }

  /** A rule catches many messages, so each receiver has only one proposal or vote followed at a time. */
  private beginByRule(envelope: Envelope, index: number): readonly Fact[] {
    const { rules, lost, to } = envelope;
    if (!rules?.some((rule) => isFollowedRule(rule, this.run))) return [];
    if ((lost !== null && lost !== 'rule') || this.open.some(({ who }) => who.includes(to))) return [];
    const { manifest } = this.run.assembly;
    const isNews = listSendings(manifest, [envelope]).some(({ message }) => isOrdering(manifest, message));
    return isNews ? this.follow(envelope, index, lost === null ? 'delayed' : 'dropped') : [];
  }

  private follow(envelope: Envelope, index: number, code: string): readonly Fact[] {
    const messageId = envelopeId(envelope);
    const signature: unknown = Reflect.get(envelope.message, 'signature');
    if (typeof signature === 'string') {
      if (this.hasReceived(envelope.to, signature, index)) return [];
      this.signatures.set(messageId, signature);
    }
    const missed: Missed = {
      kind: 'missed',
      weight: 'routine',
      event: index,
      who: [envelope.to],
      others: [envelope.from],
      message: cachedSummary(envelope.message, this.run.assembly.manifest),
      messageId,
      code,
    };
    this.open = [...this.open.filter((other) => other.messageId !== messageId), missed];
    return [missed];
  }

  private findEnd(missed: Missed, event: TraceEvent, facts: readonly Fact[]): Fact | undefined {
    const { weight: _weight, ...about } = missed;
    const { spec = plainSpec } = this.run.assembly.manifest;
    const envelope = receivedMessage(event);
    const isOriginal = envelope !== null && envelopeId(envelope) === missed.messageId;
    if (event.kind === 'lost')
      return isOriginal ? { ...missed, kind: 'spared', event: event.index } : undefined;
    if (isOriginal) return { ...about, kind: 'late', event: event.index };
    if (envelope !== null && this.replaces(envelope, missed))
      return { ...about, kind: 'late', event: event.index, others: [envelope.from], code: 'resent' };
    if (envelope !== null && missed.who.includes(envelope.to) && this.carries(envelope, missed))
      return { ...about, kind: 'late', event: event.index, code: 'carried' };
    if (envelope !== null && this.includesEntry(envelope, missed))
      return { ...about, kind: 'late', event: event.index, others: [envelope.from], code: 'included' };
    // A replica that only notes the votes of others still waits for their proposal.
    const isProposal = styleOf(this.run.assembly.manifest, missed.message)?.hue === 'proposal';
    const acts = isProposal && event.sent.length === 0 ? facts.filter(({ kind }) => kind !== 'step') : facts;
    // A replica that only now casts the same vote still needs those of the others.
    const votesToo = !isProposal && event.sent.some(({ message }) => message.type === missed.message.type);
    if (votesToo && facts.every(({ kind }) => kind !== 'decision')) return undefined;
    // In lock step, nobody waits for a message after its round.
    const isRoundOver = event.kind === 'replica' && event.input.kind === 'timer' && isLockStep(spec);
    const movesOn =
      isRoundOver && acts.some(({ kind, who }) => kind === 'step' && `${who}` === `${missed.who}`);
    // A delayed message is followed until it arrives, even if nobody needs it any more.
    const isOver = missed.code === 'dropped' && (movesOn || acts.some((fact) => goesOnWithout(fact, missed)));
    return isOver ? { ...about, kind: 'spared', event: event.index } : undefined;
  }

  /** The loss of a second copy takes nothing from the receiver. */
  private hasReceived(receiver: Endpoint, signature: string, before: number): boolean {
    for (let index = Math.max(0, before - limits.copySearch); index < before; index++) {
      const event = this.run.recording.glance(index);
      const envelope = event?.kind === 'replica' ? receivedMessage(event) : null;
      if (envelope?.to === receiver && holdsSignature(envelope.message, signature)) return true;
    }
    return false;
  }

  /** A signed message can also arrive inside another one, such as a certificate, a block or an echo. */
  private carries({ message }: Envelope, { messageId }: Missed): boolean {
    const signature = this.signatures.get(messageId);
    return signature !== undefined && holdsSignature(message, signature);
  }

  /** A leader may send the missing entry of a log together with later ones. */
  private includesEntry({ to, message }: Envelope, { who, message: { type, digest } }: Missed): boolean {
    const { manifest } = this.run.assembly;
    if (manifest.board?.kind !== 'logs' || !who.includes(to) || message.type !== type) return false;
    return digest !== null && (cachedSummary(message, manifest).carried?.includes(digest) ?? false);
  }

  /** Anybody can pass on a proposal, but a vote is replaced only by the same voter's. */
  private replaces({ from, to, message }: Envelope, missed: Missed): boolean {
    const { manifest } = this.run.assembly;
    const summary = cachedSummary(message, manifest);
    if (!missed.who.includes(to) || messageKey(summary) !== messageKey(missed.message)) return false;
    return missed.others?.includes(from) || styleOf(manifest, summary)?.hue === 'proposal';
  }
}

/**
 * A partition also catches the messages in flight, and that fault is followed as a whole. A scenario
 * that steers many messages by hand tells its own story.
 */
function isFollowed(messageId: string, { session }: PageRun): boolean {
  const { interventions } = session;
  const own = interventions.findLastIndex((act) => 'message' in act && act.message === messageId);
  // Several uses of one tool at the same moment are parts of one act.
  const first = interventions.findLast(({ joins }, index) => index <= own && joins !== true);
  if (own >= 0) return first?.do === 'drop' || first?.do === 'delay';
  return (
    session.scenario.commands.filter((command) => 'message' in command).length <= limits.followedMessages
  );
}

/** Only the user's rules are followed. One that catches all messages of a sender is told as its absence. */
function isFollowedRule(rule: StandingRule, run: PageRun): boolean {
  const { type, to } = rule.pattern;
  return (type !== undefined || to !== undefined) && isUsersRule(rule, run);
}

/** The `missed` facts among these whose message is still missing, the latest first. */
export function listStillMissed(facts: readonly Fact[]): readonly Fact[] {
  const latest = new Map(facts.flatMap((fact) => (fact.messageId ? [[fact.messageId, fact] as const] : [])));
  return [...latest.values()].filter(({ kind }) => kind === 'missed').reverse();
}

/**
 * True if the receiver acts on the message's value, or makes progress in its slot, or decides a later one.
 */
function goesOnWithout({ kind, who, slot, values = [], because = {} }: Fact, missed: Missed): boolean {
  const { digest, slot: needed } = missed.message;
  if (!who.some((end) => missed.who.includes(end))) return false;
  if (kind === 'step') return digest !== null && [...values, ...Object.values(because)].includes(digest);
  if (!PROGRESS.includes(kind)) return false;
  if (slot === undefined || needed === null) return true;
  return kind === 'decision' || kind === 'restored' ? slot >= needed : slot === needed;
}
