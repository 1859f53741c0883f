/**
 * The state of the world between two events, folded from the trace: which replicas are up, messages in
 * flight, running timers, waiting clients. The recording keeps a copy every few hundred events, so any moment
 * needs only a short fold.
 */

import { unreachable } from '../../core/kernel/assert.ts';
import { rulesAfter, type StandingRule } from '../../core/kernel/commands/standing-rules.ts';
import { affects, type CommandWith } from '../../core/kernel/commands/traits.ts';
import type { DelayUs, SimCommand } from '../../core/kernel/commands/types.ts';
import type { ClientId, Endpoint, Hex, ReplicaId, TimerName, TimeUs } from '../../core/kernel/ids.ts';
import type { Members } from '../../core/kernel/members.ts';
import type { Reply } from '../../core/kernel/message.ts';
import { type Envelope, envelopeId, type ReplicaEvent, type TraceEvent } from '../../core/kernel/trace.ts';
import { foldReplies, type ReplyLogs } from '../../core/sim/world/reply-log.ts';

export interface Picture {
  /** The number of events folded so far. */
  cursor: number;
  at: TimeUs;
  /** The number of messages sent so far. */
  sent: number;
  readonly flights: Map<string, Envelope>;
  /** The ids of messages that a command delayed. */
  readonly held: Set<string>;
  /** The ids of messages whose content a command changed. */
  readonly altered: Set<string>;
  readonly replicas: ReplicaPicture[];
  readonly clients: Map<ClientId, ClientPicture>;
  readonly replyLogs: ReplyLogs;
  /** Single cut links, as "from>to". */
  readonly cuts: Set<string>;
  /** Links that differ from the network's default, by name. */
  readonly links: Map<string, LinkPicture>;
  /** Absent: there never was one. */
  rules?: readonly StandingRule[];
  groups: readonly (readonly ReplicaId[])[];
}

export interface LinkPicture {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly delay?: DelayUs | undefined;
  readonly lossRate?: number | undefined;
  readonly duplicateRate?: number | undefined;
}

export interface ReplicaPicture {
  readonly status: 'up' | 'crashed' | 'paused';
  readonly behaviour: string;
  readonly also?: readonly string[] | undefined;
  readonly timers: ReadonlyMap<TimerName, { readonly armedAt: TimeUs; readonly dueAt: TimeUs }>;
}

export interface ClientPicture {
  readonly submitted: number;
  readonly accepted: number;
  /** The accepted requests that the ledger refused. */
  readonly rejected: number;
  /** The account of all its requests so far, if they have the same one. */
  readonly onlyAccount?: number | undefined;
  readonly timestamp: number;
  readonly operation: Hex;
  /** The replica that it asks with this request, if it asks no other. */
  readonly onlyReplica?: ReplicaId | undefined;
  /** The last reply of each replica so far. After the result, only those that made it. */
  readonly replies: readonly Reply[];
  /** The accepted result of the last request; null while the client waits. */
  readonly result: Hex | null;
  /** The members that it knew when it sent the request, and that it knows now. Absent: the first ones. */
  readonly trusted?: Members;
  readonly learnt?: Members;
}

export interface LedgerReaders {
  readonly isRefusal: (receipt: Hex) => boolean;
  readonly accountOf?: (operation: Hex) => number | undefined;
}

const up: ReplicaPicture = { status: 'up', behaviour: 'honest', timers: new Map() };

const idleClient: ClientPicture = {
  submitted: 0,
  accepted: 0,
  rejected: 0,
  timestamp: 0,
  operation: '',
  replies: [],
  result: null,
};

export function firstPicture(
  replicas: number,
  cut: readonly (readonly [Endpoint, Endpoint])[],
  links: readonly LinkPicture[] = [],
): Picture {
  return {
    cursor: 0,
    at: 0,
    sent: 0,
    flights: new Map(),
    held: new Set(),
    altered: new Set(),
    replicas: new Array<ReplicaPicture>(replicas).fill(up),
    clients: new Map(),
    replyLogs: new Map(),
    cuts: new Set(cut.map(([from, to]) => linkName(from, to))),
    links: new Map(links.map((link) => [linkName(link.from, link.to), link])),
    groups: [],
  };
}

/** A folded picture has only the clients that have acted, so that runs with other clients can share it. */
export function withClients(picture: Picture, clients: readonly ClientId[]): Picture {
  return { ...picture, clients: new Map(clients.map((id) => [id, picture.clients.get(id) ?? idleClient])) };
}

export function copyPicture(picture: Picture): Picture {
  const { flights, held, altered, replicas, clients, cuts, links } = picture;
  return {
    ...picture,
    flights: new Map(flights),
    held: new Set(held),
    altered: new Set(altered),
    replicas: replicas.slice(),
    clients: new Map(clients),
    replyLogs: new Map(picture.replyLogs),
    cuts: new Set(cuts),
    links: new Map(links),
  };
}

/** Folds the next event into the picture, in place. */
export function applyEvent(picture: Picture, event: TraceEvent, readers: LedgerReaders): void {
  picture.cursor = event.index + 1;
  picture.at = event.at;
  for (const { duplicate } of event.sent) if (!duplicate) picture.sent += 1;
  foldReplies(picture.replyLogs, event);
  switch (event.kind) {
    case 'replica':
      if (event.input.kind === 'message') picture.flights.delete(envelopeId(event.input.envelope));
      foldTimers(picture, event);
      break;
    case 'lost':
      picture.flights.delete(envelopeId(event.envelope));
      break;
    case 'client':
      foldClient(picture, event, readers);
      break;
    case 'command':
      if (event.refused === null) foldCommand(picture, event.command, event.at);
      if (event.command.do === 'say')
        for (const envelope of event.sent) picture.altered.add(envelopeId(envelope));
  }
  for (const envelope of event.sent)
    if (envelope.lost === null) picture.flights.set(envelopeId(envelope), envelope);
}

export function linkName(from: Endpoint, to: Endpoint): string {
  return `${from}>${to}`;
}

function foldTimers(picture: Picture, event: ReplicaEvent): void {
  const { input, effects, replica, at } = event;
  const fired = input.kind === 'timer' ? input.timer : null;
  const moves = effects.some((effect) => effect.kind === 'arm' || effect.kind === 'disarm');
  if (fired === null && !moves) return;
  const before = picture.replicas[replica] ?? up;
  const timers = new Map(before.timers);
  if (fired !== null) timers.delete(fired);
  for (const effect of effects) {
    if (effect.kind === 'arm') timers.set(effect.timer, { armedAt: at, dueAt: at + effect.after });
    else if (effect.kind === 'disarm') timers.delete(effect.timer);
  }
  picture.replicas[replica] = { ...before, timers };
}

function foldClient(
  picture: Picture,
  event: TraceEvent & { kind: 'client' },
  { isRefusal, accountOf }: LedgerReaders,
): void {
  const { action, client } = event;
  const before = picture.clients.get(client) ?? idleClient;
  if (action.kind === 'submitted') {
    const { timestamp, operation } = action;
    const submitted = before.submitted + 1;
    const hasOneAccount = submitted === 1 || before.onlyAccount !== undefined;
    const account = hasOneAccount ? accountOf?.(operation) : undefined;
    const request = { timestamp, operation, onlyReplica: action.to, replies: [], result: null };
    picture.clients.set(client, {
      ...before,
      submitted,
      onlyAccount: submitted === 1 || account === before.onlyAccount ? account : undefined,
      ...request,
      ...(before.learnt && { trusted: before.learnt }),
    });
  } else if (action.kind === 'received') {
    picture.flights.delete(envelopeId(action.envelope));
    if (action.refused !== null) return;
    const { accepted } = action;
    const reply = action.envelope.message as Reply; // a client counts well-formed replies only
    const replies = [...before.replies.filter(({ replica }) => replica !== reply.replica), reply];
    if (accepted === null) {
      picture.clients.set(client, { ...before, replies });
      return;
    }
    const { result, voters } = accepted;
    const { members } = reply;
    const rejected = before.rejected + (isRefusal(result) ? 1 : 0);
    picture.clients.set(client, {
      ...before,
      ...(members && { learnt: members }),
      replies: replies
        .filter(({ replica }) => voters.includes(replica))
        .sort((a, b) => a.replica - b.replica),
      result,
      accepted: before.accepted + 1,
      rejected,
    });
  }
}

function foldCommand(picture: Picture, command: SimCommand, at: TimeUs): void {
  if (affects(command, 'links')) {
    foldLinkCommand(picture, command);
    return;
  }
  switch (command.do) {
    case 'crash':
    case 'lose-disk':
      changeReplica(picture, command.replica, { status: 'crashed', timers: new Map() });
      return;
    case 'recover':
    case 'resume':
      changeReplica(picture, command.replica, { status: 'up' });
      return;
    case 'pause':
      changeReplica(picture, command.replica, { status: 'paused' });
      return;
    case 'behave': {
      const { as, replica } = command;
      const { behaviour, also = [] } = picture.replicas[replica] ?? up;
      const adds = command.also && behaviour !== 'honest';
      changeReplica(picture, replica, adds ? { also: [...also, as] } : { behaviour: as, also: undefined });
      return;
    }
    case 'drop':
      picture.flights.delete(command.message);
      return;
    case 'delay':
      moveFlight(picture, command.message, (flight) => (flight.held ? at : flight.dueAt) + command.by);
      picture.held.add(command.message);
      return;
    case 'alter':
      picture.altered.add(command.message);
      return;
    case 'deliver':
      moveFlight(picture, command.message, () => at);
      picture.held.delete(command.message);
      return;
    case 'corrupt':
    case 'expire':
    case 'retry':
    case 'submit':
    case 'duplicate':
    case 'say':
    case 'control':
    case 'choose':
      // The picture takes their results from the messages that are sent, and from later events.
      return;
    default:
      unreachable(command);
  }
}

function foldLinkCommand(picture: Picture, command: CommandWith<SimCommand, { affects: 'links' }>): void {
  switch (command.do) {
    case 'partition':
      picture.groups = command.groups;
      return;
    case 'heal':
      picture.groups = [];
      picture.cuts.clear();
      return;
    case 'cut':
      picture.cuts.add(linkName(command.from, command.to));
      return;
    case 'mend':
      picture.cuts.delete(linkName(command.from, command.to));
      return;
    case 'drop-all':
    case 'delay-all':
    case 'lift':
      picture.rules = rulesAfter(picture.rules ?? [], command);
      return;
    case 'link': {
      const { from, to, delay, lossRate, duplicateRate } = command;
      const name = linkName(from, to);
      const before = picture.links.get(name);
      picture.links.set(name, {
        from,
        to,
        delay: delay ?? before?.delay,
        lossRate: lossRate ?? before?.lossRate,
        duplicateRate: duplicateRate ?? before?.duplicateRate,
      });
      return;
    }
    default:
      unreachable(command);
  }
}

/** Releases a held message and sets its arrival time. */
function moveFlight(picture: Picture, id: string, due: (flight: Envelope) => TimeUs): void {
  const flight = picture.flights.get(id);
  if (flight === undefined) return;
  const { held: _held, ...onItsWay } = flight;
  picture.flights.set(id, { ...onItsWay, dueAt: due(flight) });
}

function changeReplica(picture: Picture, replica: ReplicaId, changes: Partial<ReplicaPicture>): void {
  picture.replicas[replica] = { ...(picture.replicas[replica] ?? up), ...changes };
}
