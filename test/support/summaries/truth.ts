/**
 * What really came of a run, read from its raw trace and the replicas' last states. It shares no code with
 * the record of a run or with its rule for the end: it simply plays far beyond the last thing that happened.
 */
import { type Assembly, assemble } from '../../../src/assembly/assemble.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import type { TraceEvent } from '../../../src/core/kernel/trace.ts';
import { isHarm } from '../../../src/core/kernel/verdicts/harm.ts';
import { nameOfValue } from '../../../src/core/kernel/verdicts/values.ts';
import { drive } from '../../../src/core/run/drive.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';

/** How long the run goes on after its last news, in request timeouts. */
const PATIENCE = { idle: 10, waiting: 40 };
/** A request is also followed while that costs few events. */
const CHEAP = { events: 5_000, time: 130_000_000 };
const MAX_EVENTS = 40_000;
/** Besides proposals, only a leader sends these. */
const LEADERS_TYPES = ['NEW-VIEW', 'HEARTBEAT'];

export type Truth = Awaited<ReturnType<typeof readTruth>>;

/** @param maxEvents the run as it stands after so many events */
export async function readTruth(scenario: Scenario, maxEvents = MAX_EVENTS) {
  const { assembly, events } = await play(scenario, maxEvents);
  const { manifest, engine } = assembly;
  const violations = engine.state.monitor
    .verdicts()
    .filter(({ verdict }) => verdict === 'violated')
    .map(({ property, event }) => ({ property, event, at: events[event].at, isHarm: isHarm(property) }))
    .sort((a, b) => a.event - b.event);
  const replicas = readReplicas(assembly, events);
  const requests = readRequests(scenario, assembly, events);
  const decisions = replicas.flatMap(({ lied, decision }) => (lied ? [] : (decision ?? [])));
  const results = manifest.spec?.values ? decisions : requests.filter(({ wait }) => wait !== null);
  const { leaders, lastLeader } = readLeaders(assembly, events);
  const accusations = engine.state.monitor.accusations();
  const endsAt = events.at(-1).at;
  return {
    takesRequests: !manifest.spec?.values,
    requests,
    replicas,
    decisions,
    /** The times of the answers or decisions, in order. */
    results: results.map(({ at }) => at).sort((a, b) => a - b),
    harms: violations.filter((violation) => violation.isHarm),
    invariants: violations.filter((violation) => !violation.isHarm),
    commits: readCommits(events, replicas),
    leaders,
    lastLeader,
    /** True if a leader is still elected in the second half of the time after the last answer. */
    isLeaderUnstable:
      lastLeader?.view > 3 && lastLeader.at > (endsAt + Math.max(0, ...results.map(({ at }) => at))) / 2,
    convicted: [...new Set(accusations.map(({ replica }) => replica))].sort(),
    convictedAt: events[Math.min(...accusations.map(({ event }) => event))]?.at,
    endsAt,
  };
}

async function play(scenario: Scenario, maxEvents: number) {
  const { seed, commands } = scenario;
  const rows = workloadRows(scenario, null).value;
  const events: TraceEvent[] = [];
  const executed = new Set<string>();
  let newsAt = 1000 * Math.max(0, ...commands.map(({ atMs }) => atMs));
  let newsEvent = 0;
  let waiting = 0;
  const observe = (event): void => {
    events.push(event);
    const before = executed.size;
    for (const { execute = [] } of event.effects ?? [])
      for (const { client, timestamp } of execute) executed.add(`${event.replica} ${client} ${timestamp}`);
    const change = Number(event.action?.kind === 'submitted') - Number(Boolean(event.action?.accepted));
    waiting += change;
    if (change !== 0 || executed.size > before) newsAt = Math.max(newsAt, event.at);
    if (event.at <= newsAt) newsEvent = event.index;
  };
  const source = { scenario, rows, seed, commands, openEnded: true };
  const assembly = await assemble(source, observe, { hashes: false });
  const { engine, host, plan, manifest } = assembly;
  await drive(engine, host, () => {
    // Elections may go on without a request, and a miner that is cut off needs long for a chain of its own.
    const isWaiting = waiting > 0 || manifest.spec?.values || manifest.cluster.model === 'crash';
    const quiet = engine.state.now - newsAt;
    const isCheap = waiting > 0 && events.length - newsEvent < CHEAP.events && quiet < CHEAP.time;
    const timeouts = isWaiting ? PATIENCE.waiting : PATIENCE.idle;
    return events.length < maxEvents && (quiet < timeouts * plan.options.requestTimeout || isCheap);
  });
  return { assembly, events };
}

/** Includes the requests that were never sent, because their client still waits for an earlier answer. */
function readRequests(scenario: Scenario, { manifest, application, plan }: Assembly, events) {
  const requests = [];
  for (const { client, action, at } of events.filter(({ kind }) => kind === 'client')) {
    if (action.kind === 'submitted')
      requests.push({ key: `${client} ${action.timestamp}`, client, sentAt: at, at: null, wait: null });
    if (!action.accepted) continue;
    const request = requests.findLast((sent) => sent.client === client);
    const isPaid = application.readReceipt(action.accepted.result)?.code === 0;
    Object.assign(request, { at, wait: at - request.sentAt, isPaid });
  }
  const submitted = scenario.commands.filter((command) => command.do === 'submit').length;
  const planned = plan.clients.flatMap(({ operations }) => operations).length;
  const count = manifest.spec?.values ? 0 : planned + submitted;
  return Array.from({ length: count }, (_, index) => requests[index] ?? { key: null, at: null, wait: null });
}

function readReplicas({ manifest, plan, host, application }: Assembly, events) {
  const commands = events.flatMap(({ command, refused }) => (command && refused === null ? command : []));
  const has = (id, verb) => commands.some((command) => command.replica === id && command.do === verb);
  const ids = [...Array(plan.replicas).keys()];
  const steps = ids.map((id) => events.filter((event) => event.kind === 'replica' && event.replica === id));
  const commitsOf = (id) =>
    steps[id].flatMap(({ effects }) => effects.filter(({ kind }) => kind === 'commit'));
  const honest = ids.filter((id) => !has(id, 'behave'));
  const payments = honest.flatMap(commitsOf).filter(({ execute }) => execute.length > 0);
  const lastPaymentSlot = Math.max(0, ...payments.map(({ slot }) => slot));
  const soundRoots = new Map([[0, application.root(application.genesis)]]);
  for (const id of honest.filter((other) => !has(other, 'corrupt')))
    for (const { slot, root } of steps[id].flatMap(({ applied }) => applied)) soundRoots.set(slot, root);

  const callTypes = manifest.messages.filter(({ hue }) => hue === 'change').map(({ type }) => type);
  const lastSent = events.flatMap(({ sent }) => sent).slice(-50);

  return ids.map((id) => {
    const lives = commands.filter((one) => one.replica === id && /crash|lose-disk|recover/.test(one.do));
    const isUp = (lives.at(-1)?.do ?? 'recover') === 'recover';
    const lied = !honest.includes(id);
    const isJudged = isUp && !lied;
    const memory = host.lastMemory(id);
    const { executedSlot } = manifest.glyph(memory.protocol, { ...plan, bugs: new Set(), self: id });
    const values = manifest.spec?.values;
    const first = values && steps[id].find(({ effects }) => effects.some(({ kind }) => kind === 'commit'));
    const decision = first ? { value: nameOfValue(values, commitsOf(id)[0].digest), at: first.at } : null;
    const isSender = manifest.spec?.solves !== 'decision' && id === manifest.spec?.sender;
    const calls = steps[id]
      .flatMap(({ sent }) => sent)
      .filter(({ message }) => callTypes.includes(message.type));
    const soundRoot = soundRoots.get(executedSlot);
    const isCorrupted = soundRoot && application.root(memory.application) !== soundRoot;
    return {
      id,
      isUp,
      lied,
      decision,
      isBehind: isJudged && (values ? !decision && !isSender : executedSlot < lastPaymentSlot),
      hasPayments: executedSlot >= lastPaymentSlot,
      losesMessages: lastSent.some(
        ({ from, to, lost, rules }) => (from === id || to === id) && (lost || rules),
      ),
      /** The last view for which it has sent a message of an election; -1 if there is none. */
      asksForView: calls.length === 0 ? -1 : manifest.summary(calls.at(-1).message).view,
      wasCorrupted: has(id, 'corrupt'),
      /** Undefined if no sound replica has executed the same slot. */
      isCorrupted: isJudged && has(id, 'corrupt') && isCorrupted,
      order: [...new Set(commitsOf(id).flatMap(({ execute }) => execute.map(keyOf)))],
    };
  });
}

/** What honest replicas have committed, in the order of the trace. */
function readCommits(events, replicas) {
  return events
    .filter(({ kind, replica }) => kind === 'replica' && !replicas[replica].lied)
    .flatMap(({ index, effects }) =>
      effects
        .filter(({ kind }) => kind === 'commit')
        .map(({ slot, digest, commands }) => ({ event: index, slot, digest, requests: commands.map(keyOf) })),
    );
}

function keyOf({ client, timestamp }): string {
  return `${client} ${timestamp}`;
}

/** Those who took over from another replica, by the messages that they sent. Chains change leaders anyway. */
function readLeaders({ manifest }: Assembly, events) {
  const hasRounds = manifest.slotOfView !== undefined;
  if (manifest.spec?.values || (manifest.board?.kind !== 'logs' && !hasRounds)) return { leaders: [] };
  const proposals = manifest.messages.filter(({ hue }) => hue === 'proposal').map(({ type }) => type);
  const changes = [];
  // Where no election comes first, R0 leads even if it never says anything.
  const isElected = manifest.cluster.model === 'crash';
  let last = isElected ? { view: -1, slot: 0 } : { replica: 0, view: 0, slot: 0 };
  for (const { from, message, sentAt: at } of events.flatMap(({ sent }) => sent)) {
    const isOwn = (message.replica ?? from) === from;
    if (!isOwn || ![...proposals, ...LEADERS_TYPES].includes(message.type)) continue;
    const summary = manifest.summary(message);
    const leader = {
      replica: from,
      at,
      view: summary.view,
      views: [summary.view],
      slot: hasRounds ? summary.slot : 0,
    };
    // A liar's second copy may be a slot ahead, and a first round replaces nobody.
    if (hasRounds && leader.view === 0) continue;
    if ((leader.slot - last.slot || leader.view - last.view) <= 0) continue;
    const isChange = hasRounds ? leader.view > 0 : last.replica !== undefined && last.replica !== from;
    if (isChange) changes.push(leader);
    else if (changes.length > 0 && !hasRounds) changes.at(-1).views.push(leader.view);
    last = leader;
  }
  return { leaders: changes, lastLeader: last };
}
