/**
 * Finds the repairs in a run: resent, relayed or fetched messages that will undo the user's drop or delay.
 * The first copy of a repair is an essential fact, so Deliver stops while it is in flight.
 */
import { fitsPattern } from '../../../core/kernel/commands/standing-rules.ts';
import type { MessagePattern } from '../../../core/kernel/commands/types.ts';
import { endpointIndex, type TimeUs } from '../../../core/kernel/ids.ts';
import { type Envelope, envelopeId, type TraceEvent } from '../../../core/kernel/trace.ts';
import { cachedSummary } from '../../frames/frame-of.ts';
import type { Fact, Repair } from '../../frames/narration.ts';
import type { Picture } from '../../frames/picture.ts';
import { receivedMessage } from '../../history/taken-in.ts';
import type { PageRun } from '../../run/page-run.ts';
import type { Losses } from './losses.ts';
import { contains, decidesWithout, isCopy, type Loss, tryArrival } from './undo.ts';

interface Undone {
  readonly loss: Loss;
  readonly way: Repair['way'];
  readonly isMixed?: boolean;
}

export class RepairReader {
  private readonly run: PageRun;
  private readonly losses: Losses;
  /** Until this time, more repairs of the same type, view and slot count as copies of the first. */
  private readonly toldUntil = new Map<string, TimeUs>();

  constructor(run: PageRun, losses: Losses) {
    this.run = run;
    this.losses = losses;
  }

  /** @param picture the picture before the event */
  read(event: TraceEvent, picture: Picture): readonly Fact[] {
    if (event.kind === 'command' && event.command.do === 'drop') this.toldUntil.clear();
    const facts = event.sent.flatMap((envelope) => {
      const undone = this.findUndone(envelope, event, picture);
      return undone === undefined ? [] : this.describe(envelope, event, undone);
    });
    this.losses.read(event, picture);
    return facts;
  }

  private findUndone(envelope: Envelope, event: TraceEvent, picture: Picture): Undone | undefined {
    const { run } = this;
    const { manifest } = run.assembly;
    if (envelope.lost !== null || envelope.held) return undefined;
    const isOvertaken = (loss: Loss): boolean => {
      const delayed = picture.flights.get(envelopeId(loss.envelope));
      return delayed === undefined || delayed.dueAt > envelope.dueAt;
    };
    const losses = this.losses.of(envelope.to).filter(isOvertaken);
    if (losses.length === 0) return undefined;
    const message = cachedSummary(envelope.message, manifest);
    const isPassedOn = envelope.resend || message.relayed !== undefined;
    const restored = losses.find(
      (loss) => isCopy(run, envelope, loss) || (isPassedOn && contains(run, envelope, loss)),
    );
    // Raft's answer to a heartbeat repeats what a lost acknowledgement said.
    const repeats = (loss: Loss): boolean =>
      manifest.idleTypes.includes(message.type) &&
      loss.envelope.from === envelope.from &&
      loss.message.slot === message.slot;
    const isFetched = isPassedOn && receivedMessage(event)?.from === envelope.to;
    const replaceable = envelope.resend || isFetched ? losses : losses.filter(repeats);
    if (restored === undefined && replaceable.length === 0) return undefined;

    const effects = tryArrival(run, envelope, picture);
    if (effects === null) return undefined;
    if (restored !== undefined) {
      const isSameType = restored.message.type === message.type;
      if (isSameType && restored.message.view !== message.view) return { loss: restored, way: 'renewed' };
      const isResent = isSameType && restored.envelope.from === envelope.from;
      return { loss: restored, way: isResent ? 'resent' : 'relayed' };
    }
    const [loss, ...more] = replaceable.filter((other) => decidesWithout(effects, other));
    const isMixed = more.some((other) => other.message.type !== loss?.message.type);
    return loss && { loss, way: 'replaced', isMixed };
  }

  private describe(envelope: Envelope, event: TraceEvent, { loss, way, isMixed }: Undone): Fact {
    const { manifest, plan } = this.run.assembly;
    const { type, view, slot } = loss.message;
    const key = `${type} ${view} ${slot}`;
    const isFirst = event.at > (this.toldUntil.get(key) ?? -1);
    if (isFirst) this.toldUntil.set(key, envelope.dueAt + plan.network.delay.max);
    const received = receivedMessage(event);
    const question = received?.from === envelope.to ? cachedSummary(received.message, manifest) : undefined;
    const alike = this.losses.of(envelope.to).filter(({ message }) => message.type === type);
    const undone = way === 'replaced' ? alike : alike.filter((other) => contains(this.run, envelope, other));
    const repair: Repair = {
      id: envelopeId(envelope),
      type: cachedSummary(envelope.message, manifest).type,
      way,
      ...(isMixed && { isMixed }),
      fault: loss.fault,
      lostIds: [loss, ...undone].map((other) => envelopeId(other.envelope)),
      pattern: this.choosePattern(envelope, loss),
      answers: question?.answer === 'no' ? 'refusal' : question?.type,
    };
    return {
      kind: 'repair',
      weight: isFirst ? 'essential' : 'routine',
      event: event.index,
      who: [envelope.from],
      others: [envelope.to],
      message: loss.message,
      repair,
    };
  }

  /** A rule for the lost messages also catches those that relay them. Any other repair needs its own. */
  private choosePattern(envelope: Envelope, loss: Loss): MessagePattern {
    const message = cachedSummary(envelope.message, this.run.assembly.manifest);
    const to = this.losses.listReceivers(loss).toSorted((a, b) => endpointIndex(a) - endpointIndex(b));
    // Where replicas decide once, a message without a round is summarised with view 0.
    const isTask = Boolean(this.run.assembly.manifest.spec?.values);
    const patternOf = ({ type, view }: Loss['message']): MessagePattern => ({
      type,
      ...(view !== null && (view > 0 || !isTask) && { view }),
      to,
    });
    const lost = patternOf(loss.message);
    return fitsPattern(lost, envelope, message) ? lost : patternOf(message);
  }
}
