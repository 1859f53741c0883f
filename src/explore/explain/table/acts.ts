/** Reads from a trace what each replica sent, locked and decided, and in which view. */
import { isRequest } from '../../../core/kernel/crypto/signed.ts';
import { type Digest, isClient, type ReplicaId, type Slot, type View } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { ProtocolOptions } from '../../../core/kernel/options.ts';
import { listMessageStyles } from '../../../core/kernel/present.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import { decisionVerb, isLockStep, plainSpec } from '../../../core/kernel/spec.ts';
import type { ReplicaEvent, TraceEvent } from '../../../core/kernel/trace.ts';
import { commitsIn } from '../../../core/kernel/verdicts/facts.ts';
import { inputAt } from '../../../core/kernel/verdicts/values.ts';
import { endpointName } from '../../../core/text/names.ts';
import { getReceived } from '../causes.ts';
import { formatEntry, type TableEntry, type TableReplica } from '../text/table.ts';
import { describeBriefly, listOwnProposals, type Naming } from './message-words.ts';

export interface TableRun extends Naming {
  /** The trace from its beginning. */
  readonly events: readonly TraceEvent[];
  readonly plan: { readonly replicas: number; readonly faults: number; readonly options: ProtocolOptions };
  /** The view of a replica just before an event. */
  viewAt(replica: ReplicaId, event: number): View;
  /** The value that the replica is locked on after its step, if the protocol reports locks. */
  lockAfter?(step: ReplicaEvent): Digest | undefined;
}

export interface Act extends Omit<TableEntry, 'column' | 'isFatal'> {
  /** In lock-step, this is the round. */
  readonly view: View;
  readonly slot: Slot | null;
  /** The index of the effect, if an honest replica sent a message or decided. */
  readonly effect?: number;
}

export function listReplicas({ events, manifest, plan }: TableRun): readonly TableReplica[] {
  const roles = Array.from({ length: plan.replicas }, (): TableReplica['role'] => 'honest');
  for (const event of events) {
    if (event.kind !== 'command' || event.refused !== null) continue;
    const { command } = event;
    if (command.do === 'say' || (command.do === 'behave' && command.as !== 'honest'))
      roles[command.replica] = 'liar';
    if ((command.do === 'crash' || command.do === 'recover') && roles[command.replica] !== 'liar')
      roles[command.replica] = command.do === 'crash' ? 'crashed' : 'honest';
  }
  const { values, solves, sender } = manifest.spec ?? plainSpec;
  return roles.map((role, replica) => {
    const hasInput = role !== 'liar' && (solves !== 'broadcast' || replica === sender);
    return { role, input: hasInput ? (values?.[inputAt(plan.options, replica)] ?? null) : null };
  });
}

/** In the order of the run. A message that is sent again counts once. */
export function listActs(run: TableRun, replicas: readonly TableReplica[]): readonly Act[] {
  const steps = run.events
    .filter((event) => event.kind === 'replica')
    .filter(({ replica }) => replicas[replica]?.role !== 'liar');
  const locks = new Map<ReplicaId, Digest | undefined>();
  const own = steps.flatMap((step) => {
    const sent = listSent(run, step);
    const lock = sent.length > 0 ? findNewLock(run, step, locks) : [];
    return [...findStart(run, step, sent.length === 0), ...lock, ...sent, ...listDecisions(run, step)];
  });
  const acts = [...own, ...listLies(run, replicas), ...listCrashes(run)].sort((a, b) => a.event - b.event);
  const repeats = groupBy(acts, (act) =>
    act.kind === 'fault' ? act : [act.replica, act.view, act.slot, formatEntry(act)].join(),
  );
  const busy = new Set(acts.filter(({ kind }) => kind !== 'other').map(placeOf));
  // A timeout is worth telling only where the replica did nothing else.
  return [...repeats.values()]
    .map(([first]) => first)
    .filter((act) => act.kind !== 'other' || !busy.has(placeOf(act)));
}

export function placeOf({ replica, view }: Act): string {
  return `${replica} ${view}`;
}

/** Stands for a step that has to be in the table, although it sent nothing. */
export function describeInput(run: TableRun, step: ReplicaEvent): Act {
  const view = findRound(run, step.at) ?? run.viewAt(step.replica, step.index);
  const act = createAct(step, view, 'other', step.input.kind === 'timer' ? 'times out' : 'starts');
  const received = getReceived(step);
  if (received === null) return act;
  const { label, value } = describeBriefly(run, received.message);
  const sentIn = findNamedView(run.manifest, received.message) ?? view;
  const detail = `${sentIn === view ? '' : `v${sentIn} `}from ${endpointName(received.from)}`;
  return { ...act, label: `gets ${label}`, value, detail };
}

export function findKind(manifest: Manifest, message: Message): Act['kind'] {
  const { type } = manifest.summary(message);
  const hue = listMessageStyles(manifest).find((style) => style.type === type)?.hue;
  if (hue === 'proposal') return 'proposal';
  return hue?.startsWith('vote') ? 'vote' : 'message';
}

/** A new leader may also propose inside the message that opens its view. */
export function isProposing(run: TableRun, { kind, event, label }: Act): boolean {
  if (kind === 'proposal') return true;
  const sent = run.events[event]?.sent ?? [];
  return sent.some(({ message }) => message.type === label && listOwnProposals(run, message).length > 0);
}

/** The summary of a vote says view 0 even if the vote has no view. */
export function findNamedView({ summary, viewWord = 'view' }: Manifest, message: Message): View | null {
  const { view } = summary(message);
  return view === 0 && !('view' in message) && !(viewWord in message) ? null : view;
}

export function hasRounds({ spec }: Manifest): boolean {
  return spec !== undefined && isLockStep(spec);
}

function createAct(
  { replica, index }: Pick<ReplicaEvent, 'replica' | 'index'>,
  view: View,
  kind: Act['kind'],
  label: string,
): Act {
  return { replica, event: index, view, slot: null, kind, label, value: null, detail: '' };
}

/** The round in which a message of this time travels. Null unless the protocol runs in lock-step. */
function findRound({ manifest, plan }: TableRun, at: number): number | null {
  return hasRounds(manifest) ? Math.floor(at / Number(plan.options.own?.round)) + 1 : null;
}

/** A step belongs to the view of the message that caused it, which may arrive long after that view. */
function findView(run: TableRun, step: ReplicaEvent): View {
  const received = getReceived(step);
  const named = received && !isClient(received.from) ? findNamedView(run.manifest, received.message) : null;
  // A round's timer runs out at the first instant of the next round.
  return findRound(run, Math.max(0, step.at - 1)) ?? named ?? run.viewAt(step.replica, step.index + 1);
}

function isRoutine({ idleTypes }: Manifest, message: Message): boolean {
  return idleTypes.includes(message.type) || isRequest(message);
}

function listSent(run: TableRun, step: ReplicaEvent): readonly Act[] {
  return step.effects.flatMap((made, effect) => {
    if ((made.kind !== 'send' && made.kind !== 'broadcast') || isRoutine(run.manifest, made.message))
      return [];
    const summary = run.manifest.summary(made.message);
    const view = findRound(run, step.at) ?? findNamedView(run.manifest, made.message) ?? findView(run, step);
    const act = createAct(step, view, findKind(run.manifest, made.message), summary.type);
    return { ...act, ...describeBriefly(run, made.message), slot: summary.slot, effect };
  });
}

/** A restart, or a timeout that shows in no message. */
function findStart(run: TableRun, step: ReplicaEvent, isSilent: boolean): readonly Act[] {
  const { input, replica, index } = step;
  if (input.kind === 'recover') {
    // A replica may forget its view, but its restart still belongs after what it did there.
    const last = run.events
      .slice(0, index)
      .findLast((event) => event.kind === 'replica' && event.replica === replica);
    const viewBefore = last === undefined ? 0 : run.viewAt(replica, last.index + 1);
    return [createAct(step, Math.max(viewBefore, findView(run, step)), 'fault', 'restarts')];
  }
  if (input.kind !== 'timer' || !isSilent || hasRounds(run.manifest)) return [];
  if (run.manifest.idleTimers.includes(input.timer)) return [];
  return run.viewAt(replica, index) === run.viewAt(replica, index + 1) ? [] : [describeInput(run, step)];
}

function findNewLock(
  run: TableRun,
  step: ReplicaEvent,
  locks: Map<ReplicaId, Digest | undefined>,
): readonly Act[] {
  const before = locks.get(step.replica);
  const lock = run.lockAfter?.(step);
  locks.set(step.replica, lock);
  if (lock === undefined || lock === before) return [];
  const received = getReceived(step);
  const slot = received && run.manifest.summary(received.message).slot;
  return [{ ...createAct(step, findView(run, step), 'lock', 'locks'), value: run.nameValue(lock), slot }];
}

function listDecisions(run: TableRun, step: ReplicaEvent): readonly Act[] {
  const { spec } = run.manifest;
  const verb = spec?.solves === 'broadcast' ? decisionVerb(spec) : 'decide';
  return commitsIn(step).map((commit) => ({
    ...createAct(step, findView(run, step), 'decision', `${verb}s`),
    value: run.nameValue(commit.digest),
    slot: commit.slot,
    effect: step.effects.indexOf(commit),
  }));
}

/** Of a liar's messages, only those count that reached an honest replica or a client. */
function listLies(run: TableRun, replicas: readonly TableReplica[]): readonly Act[] {
  const isLiar = (endpoint: unknown): boolean => replicas[Number(endpoint)]?.role === 'liar';
  const copies = run.events
    .flatMap((event) => getReceived(event) ?? [])
    .filter(({ from, to, message }) => isLiar(from) && !isLiar(to) && !isRoutine(run.manifest, message))
    .map(({ from, to, message, cause, sentAt }) => {
      const summary = run.manifest.summary(message);
      const named = findRound(run, sentAt) ?? findNamedView(run.manifest, message);
      const view = named ?? run.viewAt(Number(isClient(to) ? from : to), cause);
      const act = createAct(
        { replica: Number(from), index: cause },
        view,
        findKind(run.manifest, message),
        '',
      );
      return { to, act: { ...act, ...describeBriefly(run, message), slot: summary.slot } };
    });
  const lies = groupBy(copies, ({ act }) => [act.replica, act.view, act.slot, formatEntry(act)].join());
  return [...lies.values()].map((group) => {
    const [{ act }] = group;
    const receivers = [...new Set(group.map(({ to }) => endpointName(to)))].sort();
    return { ...act, detail: `${act.detail} to ${receivers.join(', ')}`.trim() };
  });
}

/** A crash with a restart right after it shows only as the restart. */
function listCrashes(run: TableRun): readonly Act[] {
  return run.events.flatMap((event) => {
    if (event.kind !== 'command' || event.command.do !== 'crash' || event.refused !== null) return [];
    const { replica } = event.command;
    const next = run.events[event.index + 1];
    if (next?.kind === 'command' && next.command.do === 'recover' && next.command.replica === replica)
      return [];
    const view = findRound(run, event.at) ?? run.viewAt(replica, event.index);
    return createAct({ replica, index: event.index }, view, 'fault', 'crashes');
  });
}
