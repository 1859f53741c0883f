/** Reads from a run's trace who was faulty, who decided what, and which messages were counted. */
import { readMessage } from '../../../assembly/custom/small-messages.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { Envelope, ReplicaEvent, TraceEvent } from '../../../core/kernel/trace.ts';
import { commitsIn } from '../../../core/kernel/verdicts/facts.ts';
import { digestOfValue } from '../../../core/kernel/verdicts/values.ts';
import { getReceived } from '../../../explore/explain/causes.ts';
import { valueNames } from '../../../protocols/kit/small/messages.ts';
import type { StageReplay } from '../model/judgement.ts';
import type { StageRun } from './run.ts';

export function listRoles({ events, inputs }: StageRun): readonly StageReplay['replicas'][number]['role'][] {
  const commands = events.flatMap((event) =>
    event.kind === 'command' && !event.refused ? event.command : [],
  );
  return inputs.map((_, replica) => {
    const own = commands.filter((command) => 'replica' in command && command.replica === replica);
    if (own.some((command) => command.do === 'behave' || command.do === 'say')) return 'liar';
    return own.some((command) => command.do === 'crash') ? 'crashed' : 'honest';
  });
}

export function listHonestSteps(run: StageRun): readonly ReplicaEvent[] {
  const roles = listRoles(run);
  return run.events
    .filter((event) => event.kind === 'replica')
    .filter(({ replica }) => roles[replica] !== 'liar');
}

/** The run up to the first exception of an honest replica. It throws one that only a liar's code met. */
export function untilException(run: StageRun): StageRun | null {
  const [first] = run.exceptions.values();
  if (first === undefined) return null;
  for (const { index } of listHonestSteps(run)) {
    const thrown = run.exceptions.get(run.recorder.argumentsAt(index)?.[1]);
    if (thrown) return { ...run, events: run.events.slice(0, index + 1), thrown };
  }
  throw first;
}

export function listDecisions(run: StageRun) {
  return listHonestSteps(run).flatMap((event) =>
    commitsIn(event).map((commit) => ({
      event,
      replica: event.replica,
      value: valueNames[commit.digest === digestOfValue(0) ? 0 : 1],
      view: commit.certificate.map(readMessage)[0]?.view ?? commit.view,
      counted: commit.certificate,
      line: run.lines.get(commit) ?? null,
    })),
  );
}

export function listWaiting(run: StageRun): readonly number[] {
  const [roles, decided] = [listRoles(run), listDecisions(run).map(({ replica }) => replica)];
  // The sender of a broadcast knows its own input, so it need not deliver it.
  const owing = [...roles.keys()].slice(run.solves === 'broadcast' ? 1 : 0);
  return owing.filter((replica) => roles[replica] === 'honest' && !decided.includes(replica));
}

/** What a replica got or sent up to an event, in that order. A repeat is left out. */
export function listHeld(run: StageRun, replica: number, until = run.events.length) {
  const held = listHonestSteps(run)
    .filter((step) => step.replica === replica && step.index <= until)
    .flatMap((step) => [getReceived(step) ?? [], step.sent].flat())
    .map(({ message }) => readMessage(message));
  return [...groupBy(held, ({ signer, label }) => `${signer} ${label}`).values()].map(([first]) => first);
}

/** Code may count votes for one value and decide the other. Only those for its decision support it. */
export function listSupport(
  run: StageRun,
  { replica, event, value, counted }: ReturnType<typeof listDecisions>[number],
): readonly Message[] {
  const [first] = counted.map(readMessage);
  if (!first?.value || first.value === value) return counted;
  return listHeld(run, replica, event.index)
    .filter((held) => held.type === first.type && held.view === first.view && held.value === value)
    .map(({ message }) => message);
}

/** The largest group of matching messages with the type and view of the replica's last message. */
export function listLatest(run: StageRun, replica: number): readonly Message[] {
  const held = listHeld(run, replica);
  const latest = held.filter(({ type, view }) => type === held.at(-1)?.type && view === held.at(-1)?.view);
  const [most = []] = [...groupBy(latest, ({ value }) => value).values()].sort((a, b) => b.length - a.length);
  return most.map(({ message }) => message);
}

/**
 * The arrivals that led to these steps. A step counts the message that caused it, and the earlier ones that
 * say the same as that one or as one of its own.
 */
export function findCounted({ events }: StageRun, steps: readonly TraceEvent[]): ReadonlySet<Envelope> {
  const counted = new Set<Envelope>();
  const open = new Set<TraceEvent | undefined>(steps);
  for (const step of open) {
    if (step?.kind !== 'replica') continue;
    const own = [getReceived(step) ?? [], commitsIn(step).length > 0 ? step.sent : []].flat();
    const labels = own.map(({ message }) => readMessage(message).label);
    for (const envelope of events.slice(0, step.index + 1).map(getReceived)) {
      if (envelope?.to !== step.replica || !labels.includes(readMessage(envelope.message).label)) continue;
      counted.add(envelope);
      open.add(events[envelope.cause]);
    }
    // The replica's own vote counts too.
    const isVote = ({ from, message }: Envelope) =>
      from === step.replica && labels.includes(readMessage(message).label);
    open.add(events.slice(0, step.index).find(({ sent }) => sent.some(isVote)));
  }
  return counted;
}
