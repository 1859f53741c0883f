/** Puts the outcome of a run into clauses, by itself or in contrast to that of another run. */
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { endpointNames, formatCount, joinWithAnd, plural } from '../../../core/text/names.ts';
import {
  answerTime,
  findHarm,
  listBehind,
  listDecided,
  listInState,
  listStranded,
  listUnanswered,
  type Outcome,
  type RequestOutcome,
  type Violation,
} from '../../frames/outcome.ts';
import { markValue } from '../../narration/text/values.ts';
import { type Aspect, listOwnPayments, pairRequests } from '../model/aspects.ts';

/** More replicas or requests than this are counted. */
const MAX_NAMED = 3;

/**
 * How the run ends for those who wait: "client c0 gets her answer after 820 ms instead of 100".
 * @param usual the run with which the time or the decided value is contrasted
 */
export function describeResult(outcome: Outcome, usual: Outcome | null): string {
  const { ending, at, did } = outcome;
  if (ending === 'violated') return describeHarm(outcome);
  if (ending === 'limit')
    return `the end is unknown, because the run is too long to try beyond ${formatTime(at)}`;
  if (ending === 'unanswered')
    return `${describeWaiting(outcome)} after ${formatTime(at)}, and the run was not tried any further`;
  const contrast = usual?.ending === 'finished' || (usual?.ending === 'stuck' && did !== null) ? usual : null;
  if (did !== null) return describeDecision(outcome, contrast);
  return ending === 'stuck' ? describeStuck(outcome) : describeAnswers(outcome, contrast);
}

/** True if `describeResult` already says this. */
export function isInResult(aspect: Aspect, outcome: Outcome): boolean {
  const { did, ending, requests } = outcome;
  // Nobody asks about a further request while an earlier one waits.
  if (aspect === 'next') return ending !== 'finished';
  if (aspect === 'delay') return did !== null || ending !== 'finished' || requests.length === 1;
  if (did === null) return ['harm', 'unknown-end', 'unanswered'].includes(aspect);
  if (aspect === 'behind') return ending === 'unanswered' || listDecided(outcome).length === 0;
  return ['harm', 'unknown-end', 'unanswered', 'value'].includes(aspect);
}

/**
 * One aspect of an outcome in a clause: "R2 keeps a corrupted state". If only the other outcome has such a
 * consequence, the clause says what is better here: "R2 keeps a sound state".
 */
export function describeAspect(aspect: Aspect, own: Outcome, other: Outcome | null = null): string {
  switch (aspect) {
    case 'harm':
      return describeHarm(own);
    case 'unknown-end':
    case 'unanswered':
      return describeResult(own, null);
    case 'lost':
      return describeLoss(own);
    case 'invariant':
      return describeInvariants(own);
    case 'value':
      return own.did === null ? describePayments(own, other) : describeResult(own, null);
    case 'corrupted':
      return describeCorruption(own, other);
    case 'behind':
      return describeLag(own, other);
    case 'delay':
      return describeDelay(own, other);
    case 'leader':
      return describeLeader(own);
    case 'convicted':
      return describeConviction(own, other);
    case 'repaired':
      return describeRepair(own);
    case 'order':
      return 'the requests are executed in another order';
    case 'election':
      return describeElection(own, other);
    case 'next':
      return describeNextRequest(own);
    case 'stranded':
      return describeStranded(own);
  }
}

/** Miners need minutes, which nobody reads in milliseconds. */
export function formatTime(time: TimeUs): string {
  return time < 10_000_000 ? inMs(Math.round(time / 1000) * 1000) : `${Math.round(time / 1_000_000)} s`;
}

/** "one change of leader" */
export function formatLeaderChanges(count: number): string {
  return count === 1 ? 'one change of leader' : `${count === 0 ? 'no' : count} changes of leader`;
}

/** "R2 and R3", or "5 replicas". */
export function nameReplicas(ids: readonly ReplicaId[]): string {
  return ids.length > MAX_NAMED ? formatCount(ids.length, 'replica') : endpointNames(ids);
}

function about(ids: readonly ReplicaId[], one: string, many: string): string {
  return `${nameReplicas(ids)} ${plural(ids.length, one, many)}`;
}

/** "B and C", or "2 requests" if some have no name of their own. */
export function nameRequests(requests: readonly RequestOutcome[]): string {
  const names = new Set(requests.flatMap(({ name, byPayer }) => (name ? markValue(name) : (byPayer ?? []))));
  if (names.size === requests.length && names.size <= MAX_NAMED) return joinWithAnd([...names]);
  return requests.length === 1 ? 'one request' : formatCount(requests.length, 'request');
}

function describeHarm(outcome: Outcome): string {
  const harm = findHarm(outcome);
  if (harm === null) return 'no guarantee is violated';
  return `a guarantee is violated at ${formatTime(harm.at)}${describeReason(harm)}`;
}

function describeInvariants({ violations }: Outcome): string {
  const [first, ...others] = violations.filter(({ isHarm }) => !isHarm);
  if (first === undefined) return 'every invariant holds';
  const subject =
    others.length === 0 ? 'an invariant fails' : `${others.length + 1} invariants fail, the first`;
  return `${subject} at ${formatTime(first.at)}${describeReason(first)}`;
}

function describeReason({ headline }: Violation): string {
  return headline === null ? '' : `, because ${lowerInitial(headline)}`;
}

function describeAnswers(outcome: Outcome, usual: Outcome | null): string {
  const { requests, client } = outcome;
  if (requests.length === 0) return 'no request is made';
  if (requests.length > 1 || client === null) {
    const all = requests.length === 2 ? 'both' : `all ${requests.length}`;
    return `${all} requests are answered, each within ${formatTime(answerTime(outcome))}`;
  }
  const usualWait = outcome.isMined ? null : (usual?.requests[0]?.wait ?? null);
  const time = contrastTimes(answerTime(outcome), usualWait);
  // A name does not tell its pronoun, except for that of the usual client.
  return `client ${client.id} gets ${client.name === 'Alice' ? 'her' : 'an'} answer after ${time}`;
}

function describeDecision(outcome: Outcome, usual: Outcome | null): string {
  const verb = verbOf(outcome);
  const value = nameDecided(outcome);
  if (value === '') return `no honest replica ${outcome.ending === 'stuck' ? 'ever ' : ''}${verb}s`;
  const usualValue = usual === null ? '' : nameDecided(usual);
  const who = listBehind(outcome).length === 0 ? 'the honest replicas' : 'some replicas';
  // Another value matters more than another time, and a sentence bears only one contrast.
  const instead = usualValue !== '' && usualValue !== value ? ` instead of ${usualValue}` : '';
  const time = contrastTimes(answerTime(outcome), usual && usualValue === value ? answerTime(usual) : null);
  return `${who} ${verb} ${value}${instead} after ${time}`;
}

function nameDecided(outcome: Outcome): string {
  return joinWithAnd(listDecided(outcome).map(markValue));
}

/** "820 ms instead of 100" */
function contrastTimes(own: TimeUs, usual: TimeUs | null): string {
  const time = formatTime(own);
  if (usual === null || formatTime(usual) === time) return time;
  const [usualNumber, usualUnit] = formatTime(usual).split(' ');
  return `${time} instead of ${time.endsWith(` ${usualUnit}`) ? usualNumber : formatTime(usual)}`;
}

/** Of several requests, the one whose wait differs most. A refused one is named only if no other differs. */
function describeDelay(own: Outcome, other: Outcome | null): string {
  const gap = ([ours, theirs]: readonly [RequestOutcome, RequestOutcome]): number =>
    Math.abs((ours.wait ?? 0) - (theirs.wait ?? 0));
  const pairs = pairRequests(own, other ?? own).toSorted((a, b) => gap(b) - gap(a));
  const pair = pairs.find((both) => both[0].result !== 'refused' && gap(both) >= 1000) ?? pairs[0];
  if (pair === undefined) return `the decision takes ${formatTime(answerTime(own))}`;
  const [ours, theirs] = pair;
  if (own.requests.length === 1) return `the answer takes ${formatTime(ours.wait ?? 0)}`;
  if (own.isMined && other?.isMined) return 'the waits differ, which may be luck in mining';
  return `${nameRequests([ours])} waits ${contrastTimes(ours.wait ?? 0, theirs.wait)}`;
}

/** A request that queues behind an earlier one of its client was never sent, so it cannot be answered. */
function listOpen(outcome: Outcome): readonly RequestOutcome[] {
  const unanswered = listUnanswered(outcome);
  const sent = unanswered.filter(({ sentAt }) => sentAt !== null);
  return sent.length > 0 ? sent : unanswered;
}

function describeWaiting(outcome: Outcome): string {
  const { did, client, requests } = outcome;
  if (did !== null) return about(listBehind(outcome), `has not ${did}`, `have not ${did}`);
  if (client !== null && requests.length === 1) return `client ${client.id} still has no answer`;
  const open = listOpen(outcome);
  return `${nameRequests(open)} still ${plural(open.length, 'has', 'have')} no answer`;
}

function describeStuck(outcome: Outcome): string {
  const { client, requests } = outcome;
  const open = listOpen(outcome);
  const result =
    client !== null && requests.length === 1
      ? `client ${client.id} never gets an answer`
      : `${nameRequests(open)} ${plural(open.length, 'is', 'are')} never answered`;
  const causes = outcome.next.kind === 'no-quorum' ? listObstacles(outcome) : [];
  if (causes.length === 0) return `the run is stuck, and ${result}`;
  return `the run is stuck without a quorum, because ${joinWithAnd(causes)}, so ${result}`;
}

function listObstacles({ replicas, isSplit }: Outcome): readonly string[] {
  const down = replicas.filter(({ status }) => status === 'crashed').map(({ id }) => id);
  const paused = replicas.filter(({ status }) => status === 'paused').map(({ id }) => id);
  return [
    ...(down.length > 0 ? [about(down, 'is down', 'are down')] : []),
    ...(paused.length > 0 ? [about(paused, 'is paused', 'are paused')] : []),
    ...(isSplit ? ['the network is split'] : []),
  ];
}

function describeLoss({ requests }: Outcome): string {
  const lost = requests.filter(({ isLost }) => isLost);
  if (lost.length === 0) return 'no payment is lost';
  const subject = requests.length === 1 ? 'the payment' : nameRequests(lost);
  const [was, it] = lost.length === 1 ? ['was', 'it'] : ['were', 'them'];
  return `${subject} ${was} confirmed, but no honest replica has ${it} any more`;
}

/** "B is paid instead of A" */
function describePayments(own: Outcome, other: Outcome | null): string {
  const paid = listOwnPayments(own, other ?? own);
  const unpaid = listOwnPayments(other ?? own, own);
  if (paid.length === 0) return `${nameRequests(unpaid)} ${plural(unpaid.length, 'is', 'are')} not paid`;
  const instead = unpaid.length === 0 ? '' : ` instead of ${nameRequests(unpaid)}`;
  return `${nameRequests(paid)} ${plural(paid.length, 'is', 'are')} paid${instead}`;
}

/** Those that only the first list has. */
function without(ids: readonly ReplicaId[], others: readonly ReplicaId[]): readonly ReplicaId[] {
  return ids.filter((id) => !others.includes(id));
}

function describeCorruption(own: Outcome, other: Outcome | null): string {
  const ours = listInState(own, 'corrupted');
  const theirs = other === null ? [] : listInState(other, 'corrupted');
  const spared = without(theirs, ours);
  const hit = without(ours, theirs);
  if (spared.length === 0 || hit.length > 0)
    return about(hit.length > 0 ? hit : ours, 'keeps a corrupted state', 'keep a corrupted state');
  return describeSpared(own, spared, 'has a sound state', 'have a sound state');
}

function describeLag(own: Outcome, other: Outcome | null): string {
  const ours = listBehind(own);
  const theirs = other === null ? [] : listBehind(other);
  const spared = without(theirs, ours);
  const verb = verbOf(own);
  if (spared.length > 0 && without(ours, theirs).length === 0) {
    if (own.did === null) return describeSpared(own, spared, 'keeps up', 'keep up');
    return describeSpared(own, spared, `${verb}s too`, `${verb} too`);
  }
  if (own.did !== null) return about(ours, `never ${verb}s`, `never ${verb}`);
  const running = own.replicas.filter(({ isHonest, status }) => isHonest && status !== 'crashed');
  if (running.some(({ isBehind }) => !isBehind)) return about(ours, 'stays behind', 'stay behind');
  const lag = `no running honest replica has executed ${own.requests.length === 1 ? 'the' : 'every'} payment`;
  if (own.leaderWithoutEntry === null) return lag;
  const reason = `the new leader R${own.leaderWithoutEntry} has no entry of its own ${own.viewWord} yet`;
  return `${lag}, because ${reason}`;
}

/** A replica may escape a harm only because it is down or lies, and so is not judged. */
function describeSpared(own: Outcome, ids: readonly ReplicaId[], one: string, many: string): string {
  const down = ids.filter((id) => own.replicas[id]?.status === 'crashed');
  const liars = ids.filter((id) => own.replicas[id]?.isHonest === false);
  const judged = without(ids, [...down, ...liars]);
  if (judged.length > 0) return about(judged, one, many);
  return down.length > 0 ? about(down, 'is down', 'are down') : about(liars, 'lies', 'lie');
}

function describeLeader(outcome: Outcome): string {
  const { leaders, leaderChanges, isLeaderUnstable, replicas, viewWord } = outcome;
  if (isLeaderUnstable) return 'the leader is deposed again and again';
  const leader = leaders.at(-1);
  if (leaderChanges === 0 || leader === undefined) return 'the leader is not replaced';
  const place = `${viewWord} ${leader.view}`;
  const count = leaderChanges === 1 ? '' : `, after ${formatLeaderChanges(leaderChanges)}`;
  // Where leaders take turns by slot, somebody else may lead by now.
  if (leader.slot > 0) return `R${leader.replica} took over in ${place} of slot ${leader.slot}${count}`;
  if (!isInOffice(leader.replica, outcome)) return `R${leader.replica} took over in ${place}${count}`;
  const change = `R${leader.replica} is the new leader in ${place}${count}`;
  const former = leaders.findLast(({ replica }) => replica !== leader.replica)?.replica;
  if (former === undefined || !replicas[former]?.isCutOff) return change;
  return `${change}, while the old leader R${former} is cut off and can commit nothing`;
}

/** False if the last leader is down, or if the others may have left its view because the run is stuck. */
function isInOffice(leader: ReplicaId, { replicas, ending }: Outcome): boolean {
  return replicas[leader]?.status !== 'crashed' && ending !== 'stuck';
}

/** Nobody is replaced, but an election has another winner, or has to be repeated. */
function describeElection(own: Outcome, other: Outcome | null): string {
  const { leaders, viewWord } = own;
  const ours = leaders.at(-1);
  const theirs = other?.leaders.at(-1);
  if (ours === undefined || theirs === undefined) return 'nobody is elected';
  const [is, leads] = isInOffice(ours.replica, own) ? ['is', 'leads'] : ['was', 'led'];
  if (ours.replica !== theirs.replica) return `R${ours.replica} ${is} elected instead of R${theirs.replica}`;
  return `R${ours.replica} ${leads} ${viewWord} ${ours.view} instead of ${viewWord} ${theirs.view}`;
}

function describeConviction({ convicted, replicas, at }: Outcome, other: Outcome | null): string {
  const only = without(other?.convicted ?? [], convicted).length > 0 ? 'only ' : '';
  if (convicted.length > 0) return `${only}${about(convicted, 'is', 'are')} convicted of lying`;
  // A liar that still runs may give itself away later.
  const hasLiar = replicas.some(({ isHonest, status }) => !isHonest && status === 'up');
  return hasLiar ? `nobody is convicted within ${formatTime(at)}` : 'nobody is convicted';
}

function describeRepair(outcome: Outcome): string {
  const repaired = listInState(outcome, 'repaired');
  if (repaired.length === 0) return 'no state is repaired';
  return about(repaired, 'was corrupted, but is sound again', 'were corrupted, but are sound again');
}

function describeNextRequest({ next, replicas }: Outcome): string {
  switch (next.kind) {
    case 'ready':
      return 'a further request could be served';
    case 'no-quorum':
      return 'too few replicas can reach each other to serve a further request';
    case 'unsure':
      return 'a further request may be answered, but that is not guaranteed';
    case 'needs-leader': {
      const { status = 'crashed', isCutOff } = replicas[next.leader] ?? {};
      // A rule that drops or delays some of its messages need not stop it.
      if (status === 'up' && !isCutOff)
        return `messages to or from R${next.leader} are lost or slow, so it may not stay the leader`;
      const trouble = { crashed: 'is down', paused: 'is paused', up: 'cannot reach a quorum' }[status];
      return `R${next.leader} ${trouble}, so the next request needs a new leader`;
    }
  }
}

function describeStranded(outcome: Outcome): string {
  const stranded = listStranded(outcome);
  if (stranded.length === 0) return 'nobody is left asking for a new leader';
  return `${about(stranded, 'is', 'are')} left asking for a new leader, but the others do not join in`;
}

function verbOf({ did }: Outcome): string {
  return did === 'decided' ? 'decide' : 'deliver';
}

function lowerInitial(text: string): string {
  return text.replace(/^[A-Z](?=[a-z ])/, (initial) => initial.toLowerCase());
}
