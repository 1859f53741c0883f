/**
 * Plays planned ballots on the real replicas, with timeouts, lost messages and restarts. Each value is the
 * payment of its own client. Until the situation is reached, the replies that would tell a leader that its
 * value is chosen are lost unless the plan needs them, so the board shows what the acceptors hold.
 */
import { balances, transfer } from '../../../../core/scenario/builders.ts';
import { endpointNames, plural } from '../../../../core/text/names.ts';
import type { Endpoint, ReplicaId } from '../../../../protocols/kit/index.ts';
import { roleOf } from '../../../../protocols/paxos/charts.ts';
import type { Proposal } from '../../../../protocols/paxos/messages.ts';
import type { PaxosState } from '../../../../protocols/paxos/state.ts';
import { LEADS, NOW } from '../../model/leaders.ts';
import type { Row } from '../../model/notation.ts';
import type { MessageFate, RunDriver, RunScript, RunView } from '../../model/solver.ts';
import { ANY_PROMISE, type Cluster, idsOf } from './acceptors.ts';
import type { Ballot } from './plan.ts';

interface Play {
  readonly driver: RunDriver<PaxosState>;
  readonly cluster: Cluster;
  readonly ballots: readonly Ballot[];
  /** By client. */
  readonly names: readonly string[];
  /** The run continues after the situation, where no old leader may act. */
  readonly goesOn: boolean;
}

/** No ballot takes longer, including the restart of its leader. */
const BALLOT_MS = 100;

/** `history` leads to the situation. The ballots of `future` follow it, and the last one chooses a value. */
export function createScript(
  label: string,
  cluster: Cluster,
  history: readonly Ballot[],
  future: readonly Ballot[] = [],
): RunScript<PaxosState> {
  const ballots = [...history, ...future];
  const names = [...new Set([...cluster.values, ...future.map(({ value }) => value)])];
  const ms = BALLOT_MS * (ballots.length + 2);
  const owners = ballots.map(({ ballot, leader }) => `${ballot}:R${leader}`).join(', ');
  const opening = balances(Object.fromEntries([...names, 'payee'].map((_, at) => [at + 1, '500'])));
  const last = future.at(-1);
  const delayed = history.find(({ receiver }) => receiver !== undefined);
  return {
    label,
    names: { viewOffset: -cluster.offset, viewDecimals: cluster.scale === 1 ? 0 : 1 },
    options: {
      clientRetryMs: 2 * ms,
      // Without a snapshot, a single replica would accept its value again in every ballot.
      ...(cluster.quorum === 1 && { checkpointInterval: 1 }),
      own: { electionMs: 2 * ms, backoffMs: 2 * ms, heartbeatMs: ms, ballots: owners },
    },
    scenario: {
      workload: { source: 'inline', opening, clients: Math.max(1, names.length), names },
    },
    play(driver): void {
      const play = { driver, cluster, ballots, names, goesOn: (last ?? delayed) !== undefined };
      for (const ballot of history) playBallot(play, ballot, false);
      playLateEvents(play);
      playCrashes(play);
      if (!play.goesOn || !isReached(driver, cluster)) return;
      driver.markStart();
      if (delayed) playDelayedAccept(play, delayed);
      for (const ballot of future) playBallot(play, ballot, ballot === last);
    },
    observe: (run, row) => observeRow(run, row, cluster),
    confirm(run): boolean {
      if (last) return nameOf(run.state(last.leader).learned[1], names) === last.value;
      if (delayed?.receiver !== undefined) {
        const held = run.state(delayed.receiver).accepted[1];
        return held?.ballot === delayed.ballot && nameOf(held, names) === delayed.value;
      }
      const learned = history.filter(({ isLearned }) => isLearned);
      return isReached(run, cluster) && learned.every(({ value }) => wasExecuted(run, names.indexOf(value)));
    },
  };
}

function observeRow(run: RunView<PaxosState>, row: ReplicaId, { values, ballotText }: Cluster): Row {
  const state = run.state(row);
  const held = state.accepted[1];
  const led = run.events
    .flatMap((event) => (event.kind === 'replica' && event.replica === row ? event.effects : []))
    .flatMap((effect) => (effect.kind === 'broadcast' ? effect.message : []))
    .flatMap((message) => (message.type === 'PREPARE' && 'ballot' in message ? Number(message.ballot) : []));
  const isLeading = ['proposer', 'leader'].includes(roleOf(state));
  const ballots = [state.promised, held?.ballot].map((ballot) => (ballot ? ballotText(ballot) : ''));
  return {
    cells: [...ballots, nameOf(held, values)],
    details: { [LEADS]: [...led.map(ballotText), ...(isLeading ? [NOW] : [])].join(' ') },
  };
}

function wasExecuted({ events }: RunView<PaxosState>, client: number): boolean {
  const effects = events.flatMap((event) => (event.kind === 'replica' ? event.effects : []));
  return effects.some(
    (effect) => effect.kind === 'commit' && effect.slot === 1 && effect.execute[0]?.client === `c${client}`,
  );
}

function isReached(run: RunView<PaxosState>, { acceptors, values }: Cluster): boolean {
  return acceptors.every(({ id, promised, ballot, value }) => {
    const state = run.state(id);
    const held = state.accepted[1];
    const isPromised = promised === ANY_PROMISE || promised === state.promised;
    return isPromised && (held?.ballot ?? 0) === ballot && nameOf(held, values) === value;
  });
}

function nameOf(proposal: Proposal | undefined, names: readonly string[]): string {
  return names.find((_, client) => proposal?.request?.client === `c${client}`) ?? '';
}

function playBallot(play: Play, planned: Ballot, decides: boolean): void {
  const { driver, cluster, ballots } = play;
  const { leader, ballot, value } = planned;
  // A restart stops an old leader. If it also erases the promise, it must wait for that leader's next ballot.
  const isForgetful = cluster.hasBug('promise-forgotten');
  const earlier = ballots.filter((other) => other.leader === leader && other.ballot < ballot);
  if (isForgetful && earlier.length > 0) {
    restart(driver, leader);
    for (const _used of earlier) timeOut(driver, leader);
  }
  driver.say(describeBallot(planned));
  timeOut(driver, leader);
  if (value !== '' && planned.report === undefined) sendRequest(play, planned);
  driver.settle(createFate(play, planned, decides));
  const staysLeader = !play.goesOn && cluster.leaders.some((one) => one.isCurrent && one.ballot === ballot);
  if (planned.acceptors.length === 0 || decides || staysLeader || isForgetful) return;
  driver.say(describeOutcome(cluster, planned));
  restart(driver, leader);
}

function timeOut(driver: Play['driver'], replica: ReplicaId): void {
  const timers = { follower: 'election', proposer: 'retry', outbid: 'backoff', leader: 'heartbeat' };
  driver.give({ do: 'expire', replica, timer: timers[roleOf(driver.state(replica))] });
}

function restart(driver: Play['driver'], replica: ReplicaId): void {
  driver.give({ do: 'crash', replica });
  driver.give({ do: 'recover', replica });
}

/** If several leaders need the same request, its client sends it to everyone. */
function sendRequest({ driver, ballots, names }: Play, planned: Ballot): void {
  const client = names.indexOf(planned.value);
  const uses = ballots.filter(({ value, report }) => value === planned.value && report === undefined);
  const row = transfer(client + 1, names.length + 1, `${10 * (client + 1)}`);
  if (uses[0] === planned)
    driver.give({ do: 'submit', client, row, ...(uses.length === 1 && { to: planned.leader }) });
  if (uses.length > 1) driver.give({ do: 'retry', client });
}

function createFate({ cluster, ballots }: Play, planned: Ballot, decides: boolean): MessageFate {
  const { ballot, leader, voters, acceptors, value, isLearned = false } = planned;
  const promisers = idsOf(cluster.acceptors.filter(({ promised }) => promised === ballot));
  const isRequestedLater = ballots.some(
    (other) => other.ballot > ballot && other.value === value && !other.report,
  );
  return ({ message, from, to }) => {
    const number = 'ballot' in message ? message.ballot : ballot;
    const origin = ballots.find((other) => other.ballot === number);
    if (origin && isHeldBack(origin, message.type, from, to)) return 'hold';
    const arrives: Record<string, boolean> = {
      REQUEST: to === leader,
      PREPARE: isAmong([...voters, ...promisers], to),
      PROMISE: isAmong(voters, from) && (value !== '' || voters.length < cluster.quorum),
      ACCEPT: isAmong(acceptors, to),
      ACCEPTED: decides || isLearned || acceptors.length < cluster.quorum,
      DECIDE: decides,
      // A client that has its answer would not send the request again.
      REPLY: decides || !isRequestedLater,
    };
    return number === ballot && (arrives[message.type] ?? true) ? 'deliver' : 'drop';
  };
}

function isHeldBack(planned: Ballot, type: string, from: Endpoint, to: Endpoint): boolean {
  const { voters, acceptors, late = [], receiver } = planned;
  if (type === 'ACCEPT') return isAmong(late, to) || to === receiver;
  return type === 'PROMISE' && receiver !== undefined && acceptors.length === 0 && isAmong(voters, from);
}

function isAmong(ends: readonly Endpoint[], end: Endpoint): boolean {
  return ends.includes(end);
}

/** With a planted bug, acceptors take ACCEPTs that were held back, or forget their promises. */
function playLateEvents(play: Play): void {
  const { driver, cluster, ballots } = play;
  const late = ballots.flatMap((ballot) => ballot.late ?? []);
  if (late.length > 0) {
    if (!cluster.hasBug('promise-ignored')) forgetPromises(play, late);
    driver.say(`A delayed ACCEPT now reaches ${endpointNames(late)}. The higher promise does not stop it.`);
    driver.settle(({ message, from, to }) => {
      const origin = ballots.find(({ ballot }) => 'ballot' in message && message.ballot === ballot);
      if (origin === undefined || !isHeldBack(origin, message.type, from, to)) return 'drop';
      return message.type === 'ACCEPT' && to !== origin.receiver ? 'deliver' : 'hold';
    });
  }
  const tooHigh = cluster.acceptors.filter(({ id, promised }) => driver.state(id).promised > promised);
  forgetPromises(play, idsOf(tooHigh));
}

function playCrashes({ driver, cluster }: Play): void {
  const down = idsOf(cluster.acceptors.filter(({ isDown }) => isDown));
  if (down.length === 0) return;
  driver.say(`${endpointNames(down)} ${plural(down.length, 'crashes and stays', 'crash and stay')} down.`);
  driver.give(...down.map((replica) => ({ do: 'crash', replica }) as const));
}

function playDelayedAccept(
  play: Play,
  { ballot, leader, acceptors, value, receiver = leader }: Ballot,
): void {
  const { driver, cluster } = play;
  if (cluster.hasBug('promise-forgotten') && driver.state(receiver).promised > ballot)
    forgetPromises(play, [receiver]);
  driver.say(
    acceptors.length === 0
      ? `The delayed promises for ballot ${ballot} now reach R${leader}. ` +
          `It proposes ${value}, and R${receiver} accepts it.`
      : `The delayed ACCEPT of ballot ${ballot} now reaches R${receiver}, which accepts ${value}.`,
  );
  driver.settle(({ message, to }) =>
    message.type === 'PROMISE' || (message.type === 'ACCEPT' && to === receiver) ? 'deliver' : 'drop',
  );
}

function forgetPromises({ driver }: Play, replicas: readonly ReplicaId[]): void {
  for (const replica of replicas) {
    driver.say(`R${replica} restarts and forgets its promise.`);
    restart(driver, replica);
  }
}

function describeBallot(planned: Ballot): string {
  const { ballot, leader, voters, report, value, acceptors } = planned;
  const start = `R${leader} starts ballot ${ballot}. ${endpointNames(voters)} will promise it`;
  if (value === '') return `${start}, but it ends before a value is proposed.`;
  if (acceptors.length === 0) return `${start}, but the promises are delayed.`;
  if (report) return `${start}, and R${leader} must adopt ${value} from ballot ${report.ballot}.`;
  return `${start}, and R${leader} is free to propose ${value}.`;
}

function describeOutcome({ quorum }: Cluster, planned: Ballot): string {
  const { ballot, leader, acceptors, value, isLearned } = planned;
  const who = `${endpointNames(acceptors)} ${plural(acceptors.length, 'has', 'have')}`;
  const accepted = `${who} accepted ${value} in ballot ${ballot}`;
  const outcome = acceptors.length < quorum ? `Only ${accepted}` : `${accepted}, so it is chosen`;
  const learned = isLearned ? 'has executed it. Now it ' : '';
  return `${outcome}. R${leader} ${learned}restarts and no longer leads.`;
}
