/** The algorithm. The chart lets a replica echo, be ready and deliver, each once. */
import {
  addVote,
  baseState,
  broadcast,
  countFor,
  type Done,
  decide,
  digestOfValue,
  driverOf,
  emptyTally,
  hasVoted,
  inputOf,
  persist,
  type ReplicaId,
  recheck,
  runActions,
  type SignalOf,
  type Steps,
} from '../kit/index.ts';
import { broadcastChart } from './charts.ts';
import type { BrachaMessage, Phase } from './messages.ts';
import { delivers, hasEchoed, isReady, passesOn, repeatsSender } from './reasons.ts';
import { rules } from './rules.ts';
import { type BrachaState, sender, type Turn, thresholdsOf, votersFor } from './state.ts';

const chart = driverOf(broadcastChart, (_turn: Turn) => ({}));

/** The chart names each action only once. */
function signal(turn: Turn, type: SignalOf<typeof broadcastChart>, value: number): Done {
  runActions(turn, chart.signal(turn, type), {
    sendEcho: () => sendEcho(turn, value),
    sendReady: () => sendReady(turn, value),
    deliver: () => deliver(turn, value),
  });
}

function start(turn: Turn): Done {
  if (turn.ctx.self !== sender) return;
  const value = inputOf(turn.ctx);
  rules.cite(turn, 'send', { self: sender, value: digestOfValue(value) });
  broadcast(turn, { type: 'SEND', value });
  onSend(turn, { value }, sender);
}

function onSend(turn: Turn, { value }: { readonly value: number }, from: ReplicaId): Done {
  if (from !== sender) return rules.refuse(turn, 'not-the-sender', { sender });
  if (turn.state.mode.phase.echo === 'echoed')
    return rules.refuse(turn, 'echoed-already', {}, () => hasEchoed(turn, value));
  signal(turn, 'heard', value);
}

function sendEcho(turn: Turn, value: number): Done {
  rules.cite(turn, 'echo', { self: turn.ctx.self, value: digestOfValue(value) }, () => repeatsSender(value));
  tell(turn, 'ECHO', value);
}

function onVote(
  turn: Turn,
  { type, value }: { readonly type: Phase; readonly value: number },
  from: ReplicaId,
): Done {
  if (hasVoted(turn.state[type], from)) return rules.refuse(turn, 'duplicate', { type, from });
  store(turn, type, value, from);
  const digest = digestOfValue(value);
  const count = countFor(turn.state[type], digest);
  rules.cite(turn, 'count', { self: turn.ctx.self, type, from, value: digest, count });
}

function look(turn: Turn, value: number): Done {
  const { echoes, passOn, deliver: toDeliver } = thresholdsOf(turn.ctx);
  const has = (type: Phase, needed: number): boolean =>
    countFor(turn.state[type], digestOfValue(value)) >= needed;
  if (toDeliver[0] === 'READY' && (has('ECHO', echoes) || has('READY', passOn)))
    signal(turn, 'convinced', value);
  if (has(...toDeliver)) signal(turn, 'confirmed', value);
}

function sendReady(turn: Turn, value: number): Done {
  const hasQuorum = countFor(turn.state.ECHO, digestOfValue(value)) >= thresholdsOf(turn.ctx).echoes;
  if (hasQuorum) rules.cite(turn, 'ready', aboutVotes(turn, 'ECHO', value), () => isReady(turn, value));
  else rules.cite(turn, 'pass-on', aboutVotes(turn, 'READY', value), () => passesOn(turn, value));
  turn.state = { ...turn.state, hasPassedOn: !hasQuorum };
  tell(turn, 'READY', value);
}

function deliver(turn: Turn, value: number): Done {
  const [type] = thresholdsOf(turn.ctx).deliver;
  rules.cite(turn, 'deliver', aboutVotes(turn, type, value), () => delivers(turn, value));
  persist(turn, 'delivered', value);
  decide(turn, value);
}

function aboutVotes({ state, ctx }: Turn, type: Phase, value: number) {
  const digest = digestOfValue(value);
  return { self: ctx.self, type, value: digest, voters: votersFor(state[type], digest) };
}

/** The disk keeps a replica from saying something else after a restart. */
function tell(turn: Turn, type: Phase, value: number): Done {
  persist(turn, type, value);
  broadcast(turn, { type, value });
  store(turn, type, value, turn.ctx.self);
}

function store(turn: Turn, type: Phase, value: number, replica: ReplicaId): Done {
  turn.state = {
    ...turn.state,
    [type]: addVote(turn.state[type], { replica, digest: digestOfValue(value) }),
  };
  recheck(turn, value);
}

export const steps: Steps<BrachaMessage, BrachaState, number> = {
  init: () => ({
    ...baseState,
    mode: broadcastChart.start({}).state,
    ECHO: emptyTally,
    READY: emptyTally,
    hasPassedOn: false,
  }),
  start,
  receive: { SEND: onSend, ECHO: onVote, READY: onVote },
  look,
  recover(turn, { ECHO, READY, delivered }) {
    // It has performed these actions before its crash.
    const moves = (type: SignalOf<typeof broadcastChart>): boolean => chart.signal(turn, type).length > 0;
    if (typeof ECHO === 'number' && moves('heard')) store(turn, 'ECHO', ECHO, turn.ctx.self);
    if (typeof READY === 'number' && moves('convinced')) store(turn, 'READY', READY, turn.ctx.self);
    if (typeof delivered === 'number' && moves('confirmed')) decide(turn, delivered);
  },
};
