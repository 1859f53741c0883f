/** The messages that the user has dropped or delayed, for as long as their receivers may need them. */
import { patternId, type StandingRule } from '../../../core/kernel/commands/standing-rules.ts';
import type { Endpoint } from '../../../core/kernel/ids.ts';
import { type CommandEvent, type Envelope, envelopeId, type TraceEvent } from '../../../core/kernel/trace.ts';
import { cachedSummary } from '../../frames/frame-of.ts';
import { applyEvent, type Picture } from '../../frames/picture.ts';
import { receivedMessage } from '../../history/taken-in.ts';
import { limits } from '../../limits.ts';
import type { PageRun } from '../../run/page-run.ts';
import { contains, decidesWithout, isCopy, type Loss } from './undo.ts';

const LOSING_COMMANDS = ['drop', 'delay', 'drop-all', 'delay-all'];

export class Losses {
  private readonly run: PageRun;
  private readonly byReceiver = new Map<Endpoint, readonly Loss[]>();

  /** It begins with the losses that the events between these two cursors leave open. */
  constructor(run: PageRun, from: number, to: number) {
    this.run = run;
    const picture = run.recording.pictureAt(from);
    for (const event of run.recording.slice(from, to)) {
      this.read(event, picture);
      applyEvent(picture, event, { isRefusal: () => false });
    }
  }

  /** The oldest comes first. */
  of(receiver: Endpoint): readonly Loss[] {
    return this.byReceiver.get(receiver) ?? [];
  }

  /** All who lack a message of the same type and view. */
  listReceivers({ message: { type, view } }: Loss): readonly Endpoint[] {
    return [...this.byReceiver.keys()].filter((receiver) =>
      this.of(receiver).some(({ message }) => message.type === type && message.view === view),
    );
  }

  /** @param picture the picture before the event */
  read(event: TraceEvent, picture: Picture): void {
    if (event.kind === 'command') this.readCommand(event, picture);
    if (event.kind === 'replica' || event.kind === 'client') this.readStep(event);
    if (event.kind === 'lost') this.forgetDelay(event.envelope);
    for (const envelope of event.sent) {
      if (!envelope.rules?.some((rule) => isUsersRule(rule, this.run))) continue;
      if (envelope.lost === 'rule') this.add(envelope, 'dropped');
      // Whoever needs a resend has missed the original, so the delay is not what it suffers from.
      if (envelope.lost === null && !envelope.resend) this.add(envelope, 'delayed');
    }
  }

  private readCommand({ command, refused }: CommandEvent, { flights }: Picture): void {
    if (refused !== null || (command.do !== 'drop' && command.do !== 'delay')) return;
    const envelope = flights.get(command.message);
    if (envelope === undefined) return;
    if (command.do === 'drop') this.forgetDelay(envelope);
    if (isChosenByUser(command.message, this.run))
      this.add(envelope, command.do === 'drop' ? 'dropped' : 'delayed');
  }

  /** Once a delayed message is lost, it is no longer the delay that keeps it from its receiver. */
  private forgetDelay(lost: Envelope): void {
    const isItsDelay = ({ fault, envelope }: Loss): boolean =>
      fault === 'delayed' && envelopeId(envelope) === envelopeId(lost);
    const open = this.of(lost.to).filter((loss) => !isItsDelay(loss));
    this.byReceiver.set(lost.to, open);
  }

  private readStep(event: Extract<TraceEvent, { readonly kind: 'replica' | 'client' }>): void {
    const { run } = this;
    const receiver = event.kind === 'replica' ? event.replica : event.client;
    const arrived = receivedMessage(event);
    const isOver = (loss: Loss): boolean => {
      if (arrived !== null && (isCopy(run, arrived, loss) || contains(run, arrived, loss))) return true;
      if (event.kind === 'replica') return decidesWithout(event.effects, loss);
      return event.action.kind === 'received' && event.action.accepted !== null;
    };
    const open = this.of(receiver).filter((loss) => !isOver(loss));
    this.byReceiver.set(receiver, open);
  }

  private add(envelope: Envelope, fault: Loss['fault']): void {
    const { manifest } = this.run.assembly;
    const known = this.of(envelope.to);
    if (manifest.idleTypes.includes(envelope.message.type)) return;
    const message = cachedSummary(envelope.message, manifest);
    const isLostAgain = (other: Loss): boolean =>
      isCopy(this.run, envelope, other) ||
      (message.relayed !== undefined && contains(this.run, envelope, other));
    if (known.some(isLostAgain)) return;
    const loss = { envelope, message, fault };
    this.byReceiver.set(envelope.to, [...known, loss].slice(-limits.lossesPerReceiver));
  }
}

export function hasUserLostMessages({ session }: PageRun): boolean {
  return session.interventions.some((act) => LOSING_COMMANDS.includes(act.do));
}

/** False for a rule of the scenario. */
export function isUsersRule({ pattern }: StandingRule, { session }: PageRun): boolean {
  return session.interventions.some(
    (act) => (act.do === 'drop-all' || act.do === 'delay-all') && patternId(act) === patternId(pattern),
  );
}

/** False for a message that the scenario drops, or that a partition has caught on its way. */
function isChosenByUser(messageId: string, { session: { interventions } }: PageRun): boolean {
  const part = interventions.findLastIndex((act) => 'message' in act && act.message === messageId);
  const action = interventions.findLast(({ joins }, index) => index <= part && joins !== true);
  return action !== undefined && LOSING_COMMANDS.includes(action.do);
}
