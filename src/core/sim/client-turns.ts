/** Clients receive replies, retry, and send due requests. Each of these is one event of the trace. */
import { invariant } from '../kernel/assert.ts';
import type { ClientId, Endpoint } from '../kernel/ids.ts';
import type { Envelope } from '../kernel/trace.ts';
import { type ClientState, type ClientWorld, nextDue, receive, retry, submit } from './clients.ts';
import type { Instant } from './instant.ts';
import { leaveNetwork, send } from './perform.ts';
import type { Core } from './state.ts';

/** Runs the next pending item of the lowest client that has one. */
export function runClient(core: Core, instant: Instant): void {
  const [item] = instant.clients.take(instant.clients.first(), 1);
  if (item === undefined) return;
  const client = core.state.clients[clientIndex(core, 'message' in item ? item.to : item.client)];
  if (client === undefined) return;
  if ('message' in item) deliverToClient(core, instant, client, item);
  else if (item.kind === 'due') sendOut(core, instant, submit(client, instant.at, createClientWorld(core)));
  else if (client.outstanding?.request.timestamp === item.timestamp)
    sendOut(core, instant, retry(client, item.to));
}

/** Schedules the client's next request, on the agenda or in the current instant. */
export function scheduleNext(core: Core, instant: Instant, id: ClientId): void {
  const client = core.state.clients[clientIndex(core, id)];
  const due = client === undefined ? null : nextDue(client, instant.at);
  if (due === null) return;
  const item = { kind: 'due', client: id, timestamp: 0 } as const;
  if (due > instant.at) core.state.agenda.put(due, item);
  else instant.add(item);
}

export function clientIndex(core: Core, id: Endpoint): number {
  return core.setup.plan.clients.findIndex((client) => client.id === id);
}

function deliverToClient(core: Core, instant: Instant, client: ClientState, envelope: Envelope): void {
  leaveNetwork(core, envelope);
  const next = receive(client, envelope, instant.at, createClientWorld(core));
  core.state.clients[clientIndex(core, client.id)] = next.client;
  const index = core.state.events;
  const event = {
    kind: 'client',
    index,
    at: instant.at,
    cause: envelope.cause,
    client: client.id,
    sent: [],
    action: next.action,
  } as const;
  core.record(instant, event, '');
  scheduleNext(core, instant, client.id);
}

function sendOut(core: Core, instant: Instant, next: ReturnType<typeof submit>): void {
  if (next === null) return;
  const { client, action } = next;
  const { outstanding, id } = client;
  invariant(outstanding !== null, `expected a request for client ${id} to send, found none`);
  const { state, setup } = core;
  state.clients[clientIndex(core, id)] = client;
  const { attempt, request } = outstanding;
  const index = state.events;
  const sent: Envelope[] = [];
  const sending = { from: id, message: request, at: instant.at, cause: index, resend: attempt > 0 };
  const only = 'to' in action ? action.to : undefined;
  const targets =
    only === undefined
      ? setup.clientRule.targets(attempt, client.leader, setup.plan.replicas, setup.bugs)
      : [only];
  for (const to of targets) send(core, sending, to, sent);
  core.record(instant, { kind: 'client', index, at: instant.at, cause: -1, sent, client: id, action }, '');
  const again = instant.at + setup.plan.options.clientRetry;
  state.agenda.put(again, { kind: 'retry', client: id, timestamp: request.timestamp });
}

function createClientWorld(core: Core): ClientWorld {
  const { clientRule, authenticator, plan, bugs } = core.setup;
  const config = { replicas: plan.replicas, faults: plan.faults, options: plan.options };
  return { rule: clientRule, authenticator, config, bugs };
}
