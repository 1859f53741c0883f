/** Says what is worth telling of one outcome, and how two outcomes differ. Both use one order. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import {
  answerTime,
  findHarm,
  hasKnownEnd,
  listBehind,
  listDecided,
  listInState,
  listStranded,
  listUnanswered,
  type Outcome,
  type RequestOutcome,
} from '../../frames/outcome.ts';

/** The most important comes first. */
const ASPECTS = [
  'harm',
  'unknown-end',
  'lost',
  'unanswered',
  'invariant',
  'value',
  'corrupted',
  'behind',
  'delay',
  'leader',
  'convicted',
  'repaired',
  'order',
  'election',
  'next',
  'stranded',
] as const;

export type Aspect = (typeof ASPECTS)[number];

/** All that can be said of a run that was not played to its end. */
const CERTAIN: readonly Aspect[] = ['harm', 'unknown-end', 'invariant', 'convicted'];

/** These mean something only beside another run. */
const RELATIVE: readonly Aspect[] = ['value', 'delay', 'order', 'election'];

/** What went wrong or changed in this run. The first is its main consequence. Empty after a plain run. */
export function listConsequences(outcome: Outcome): readonly Aspect[] {
  return listJudged([outcome]).filter(
    (aspect) => !RELATIVE.includes(aspect) && listFacts(aspect, outcome, outcome).length > 0,
  );
}

/** The same from either side. It is never empty if the end of either run is unknown. */
export function listDifferences(one: Outcome, other: Outcome): readonly Aspect[] {
  return listJudged([one, other]).filter((aspect) => {
    if (aspect === 'unknown-end') return !hasKnownEnd(one) || !hasKnownEnd(other);
    return listFacts(aspect, one, other).join() !== listFacts(aspect, other, one).join();
  });
}

/** The consequences of a run together with its differences from the usual one. */
export function listNews(outcome: Outcome, usual: Outcome): readonly Aspect[] {
  const consequences = listConsequences(outcome);
  const differences = listDifferences(outcome, usual);
  return ASPECTS.filter((aspect) =>
    (RELATIVE.includes(aspect) ? differences : consequences).includes(aspect),
  );
}

export function isMoreImportant(one: Aspect, other: Aspect): boolean {
  return ASPECTS.indexOf(one) < ASPECTS.indexOf(other);
}

function listJudged(outcomes: readonly Outcome[]): readonly Aspect[] {
  const isCutShort = outcomes.some(({ ending }) => ending === 'violated' || ending === 'limit');
  return isCutShort ? CERTAIN : ASPECTS;
}

/** One aspect of an outcome, in a form that can be compared with the same aspect of the other outcome. */
function listFacts(aspect: Aspect, own: Outcome, other: Outcome): readonly (string | number)[] {
  switch (aspect) {
    case 'harm': {
      const harm = findHarm(own);
      return harm === null ? [] : [harm.property, inWholeMs(harm.at)];
    }
    case 'unknown-end':
      return hasKnownEnd(own) ? [] : [own.ending];
    case 'lost':
      return listKeys(own.requests.filter(({ isLost }) => isLost));
    case 'unanswered':
      if (own.did === null) return listKeys(listUnanswered(own));
      return listDecided(own).length === 0 ? ['no decision'] : [];
    case 'invariant':
      return own.violations.flatMap(({ isHarm, property }) => (isHarm ? [] : property)).toSorted();
    case 'value':
      return own.did === null ? listKeys(listOwnPayments(own, other)) : listDecided(own).toSorted();
    case 'corrupted':
    case 'repaired':
      return listInState(own, aspect);
    case 'behind':
      return listBehind(own);
    case 'delay':
      if (own.did === null) return pairRequests(own, other).map(([{ wait }]) => inWholeMs(wait ?? 0));
      return listDecided(own).length > 0 && listDecided(other).length > 0 ? [inWholeMs(answerTime(own))] : [];
    case 'leader': {
      if (own.isLeaderUnstable) return ['unstable'];
      const { replica = '', view = '' } = own.leaders.at(-1) ?? {};
      return own.leaderChanges === 0 ? [] : [own.leaderChanges, replica, view];
    }
    case 'convicted':
      return own.convicted;
    case 'order': {
      const common = new Set(listExecuted(other));
      return listExecuted(own).filter((key) => common.has(key));
    }
    case 'election': {
      if (own.isLeaderUnstable || other.isLeaderUnstable) return [];
      const leader = own.leaders.at(-1);
      const isComparable = own.viewWord === other.viewWord && own.leaderChanges + other.leaderChanges === 0;
      return leader && isComparable && other.leaders.length > 0 ? [leader.replica, leader.view] : [];
    }
    case 'next':
      return own.next.kind === 'ready' ? [] : Object.values(own.next);
    case 'stranded':
      // Among endless elections, it is chance who is a candidate at the end.
      return own.isLeaderUnstable || other.isLeaderUnstable ? [] : listStranded(own);
  }
}

/** The requests that this run answers and carries out, while the other one refuses them or lacks them. */
export function listOwnPayments(own: Outcome, other: Outcome): readonly RequestOutcome[] {
  const theirs = new Map(other.requests.map((request) => [request.key, request]));
  return own.requests.filter(({ key, result }) => {
    const counterpart = theirs.get(key);
    if (result !== 'done') return false;
    return counterpart === undefined ? !own.hasOwnPayments : counterpart.result === 'refused';
  });
}

/** The requests that both runs pay or both refuse, in an order that is the same from either side. */
export function pairRequests(
  own: Outcome,
  other: Outcome,
): readonly (readonly [RequestOutcome, RequestOutcome])[] {
  const theirs = new Map(other.requests.map((request) => [request.key, request]));
  const answered = own.requests.filter(({ key, wait, result }) => {
    const counterpart = theirs.get(key);
    if (wait === null || counterpart?.wait == null) return false;
    return (result === 'refused') === (counterpart.result === 'refused');
  });
  return answered
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .map((request) => [request, theirs.get(request.key) ?? request]);
}

/** The longest log of an honest replica. */
function listExecuted({ replicas, requests }: Outcome): readonly string[] {
  const logs = replicas.filter(({ isHonest }) => isHonest).map(({ log }) => log);
  const longest = logs.reduce((found, log) => (log.length > found.length ? log : found), []);
  return longest.flatMap((index) => requests[index]?.key ?? []);
}

function listKeys(requests: readonly RequestOutcome[]): readonly string[] {
  return requests.map(({ key }) => key).toSorted();
}

/** No summary shows finer times. */
function inWholeMs(time: TimeUs): number {
  return Math.round(time / 1000);
}
