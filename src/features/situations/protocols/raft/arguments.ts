/** The arguments for a "no", and the rules on which each of them rests. */

import { joinWithAnd, plural } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { rules } from '../../../../protocols/raft/rules.ts';
import type { Explanation, Place } from '../../model/situation.ts';
import { type LostElection, refusers } from './history.ts';
import { branchHolders, type Log, logOf } from './logs.ts';
import {
  ANY,
  entryName,
  GAP,
  inWords,
  lastCells,
  leaderOf,
  otherReplicas,
  type Table,
  votingIn,
} from './table.ts';

const TWO_LEADERS = ['small-majority', 'vote-forgotten', 'no-step-down'] as const;
const EXTRA_DELETIONS = ['tail-dropped', 'always-truncate'] as const;
const LOST_COMMITS = [...TWO_LEADERS, ...EXTRA_DELETIONS, 'any-candidate'] as const;
const EARLY_COMMITS = ['old-term-counted', 'commit-unchecked', 'own-length-acked', 'sent-counted'] as const;

/** The planted bugs that defeat each argument. Counting votes already follows the table's `voting`. */
const DEFEATED_BY = {
  'no-gaps': [],
  // A replica forgets its term together with its vote.
  'terms-never-decrease': ['vote-forgotten'],
  'log-matching': TWO_LEADERS,
  'election-safety': TWO_LEADERS,
  'no-majority': [...TWO_LEADERS, 'tail-dropped'],
  'stored-everywhere': EXTRA_DELETIONS,
  'leader-completeness': [...TWO_LEADERS, ...EXTRA_DELETIONS],
  'current-term': ['vote-forgotten'],
  'one-vote': [...TWO_LEADERS, ...EXTRA_DELETIONS, 'vote-kept'],
  'commit-rule': [...LOST_COMMITS, ...EARLY_COMMITS],
  'never-elected': [...TWO_LEADERS, ...EXTRA_DELETIONS, 'commit-unchecked'],
  'election-restriction': [],
  down: [],
} as const;

export type ArgumentId = keyof typeof DEFEATED_BY;
export type Argument = Omit<Explanation, 'answer'> & { readonly argument: ArgumentId };

export function unknown(reason: string): Explanation {
  return { answer: 'unknown', headline: 'We could not tell.', reason };
}

/** A "no", unless its argument rests on a rule that is dropped. */
export function argue(table: Table, no: Argument): Explanation {
  return findDroppedRule(table, no.argument) ?? { answer: 'no', ...no };
}

/** The answer that remains if this argument does not hold under the table's rules. */
export function findDroppedRule({ bugs }: Table, argument: ArgumentId): Explanation | undefined {
  const dropped = DEFEATED_BY[argument].find((bug) => bugs.includes(bug));
  if (dropped === undefined) return undefined;
  const rule = rules.bugs[dropped]?.drops;
  return unknown(`We found no run, but the argument against one needs a rule that is dropped: “${rule}”`);
}

/** The picture of a group beside the majority that avoids it best. */
export function besideMajority(
  table: Table,
  label: string,
  rows: readonly ReplicaId[],
  majorityLabel = 'Any majority',
): NonNullable<Explanation['groups']> {
  const isDown = (id: ReplicaId): number => Number(table.voting.absent.includes(id));
  const preferred = [...otherReplicas(table, rows), ...rows].sort((a, b) => isDown(a) - isDown(b));
  const majority = preferred.slice(0, table.voting.needed).sort((a, b) => a - b);
  return [
    { label, rows },
    { label: majorityLabel, rows: majority },
  ];
}

/** Finds logs that contradict themselves or each other, whoever was elected. */
export function findContradiction(table: Table): Explanation | undefined {
  const rows = [...table.logs.keys()];
  const pairs = rows.flatMap((one) => rows.slice(one + 1).map((other) => [one, other] as const));
  const [found] = [
    ...rows.flatMap((row) => findGap(table, row) ?? []),
    ...rows.flatMap((row) => findFallingTerm(table, row) ?? []),
    ...rows.flatMap((row) => findLowTerm(table, row) ?? findHighCommit(table, row) ?? []),
    ...pairs.flatMap((pair) => findMismatch(table, ...pair) ?? findSecondLeader(table, ...pair) ?? []),
  ];
  return found && argue(table, found);
}

function cells(row: ReplicaId, ...columns: readonly number[]): readonly Place[] {
  return columns.map((column) => ({ row, column }));
}

function findGap({ logs, name, offset }: Table, row: ReplicaId): Argument | null {
  const column = logOf(logs, row).lastIndexOf(GAP);
  if (column < 0) return null;
  return {
    argument: 'no-gaps',
    headline: 'No, a log never has a gap.',
    reason:
      `${name(row)} has entry ${offset + column + 2} but not entry ${offset + column + 1}. ` +
      'A replica accepts an entry only if it has the one before it.',
    marks: { clash: cells(row, column, column + 1) },
  };
}

function findFallingTerm({ logs, name }: Table, row: ReplicaId): Argument | null {
  const log = logOf(logs, row);
  const knownBefore = (at: number): number => log.slice(0, at).findLastIndex((term) => term !== ANY);
  const column = log.findIndex((term, at) => term !== ANY && term < (log[knownBefore(at)] ?? 0));
  if (column < 0) return null;
  return {
    argument: 'terms-never-decrease',
    headline: 'No, terms never decrease along a log.',
    reason:
      `In ${name(row)}’s log, term ${log[column]} follows term ${log[knownBefore(column)]}. ` +
      `The leader of term ${log[column]} would have stepped down before it stored an entry of a later term.`,
    marks: { clash: cells(row, knownBefore(column), column) },
  };
}

function findLowTerm({ logs, terms, name }: Table, row: ReplicaId): Argument | null {
  const log = logOf(logs, row);
  const current = terms[row] ?? Number.POSITIVE_INFINITY;
  // An unknown entry has at least term 1.
  const column = log.findLastIndex((term) => Math.max(term, 1) > current);
  if (column < 0) return null;
  const entry = log[column] === ANY ? 'an entry' : `an entry of term ${log[column]}`;
  return {
    argument: 'current-term',
    headline: `No, the current term of ${name(row)} is too low.`,
    reason:
      `${name(row)} stores ${entry}, but its current term is ${current}. A replica adopts the term of the ` +
      'leader that sends it an entry, and its term never decreases.',
    marks: { clash: [...cells(row, column), { row, detail: 'term' }] },
  };
}

function findHighCommit({ logs, open, commits, name, offset }: Table, row: ReplicaId): Argument | null {
  const commit = commits[row] ?? 0;
  if (open.includes(row) || commit <= logOf(logs, row).length) return null;
  return {
    argument: 'commit-rule',
    headline: `No, the commit index of ${name(row)} lies beyond its log.`,
    reason:
      `${name(row)} has commit index ${offset + commit}, but no entry ${offset + commit}. A replica ` +
      'raises its commit index only to an entry that it stores, and a committed entry is never deleted.',
    marks: { clash: [{ row, detail: 'commit' }] },
  };
}

function findMismatch(table: Table, one: ReplicaId, other: ReplicaId): Argument | null {
  const { logs, name, offset } = table;
  const [first, second] = [logOf(logs, one), logOf(logs, other)];
  const differs = first.findIndex((term, at) => term !== second[at] && term !== ANY && second[at] !== ANY);
  const agrees = first.findIndex((term, at) => at > differs && term !== ANY && term === second[at]);
  if (differs < 0 || agrees < 0) return null;
  return {
    argument: 'log-matching',
    headline: 'No, it violates Log Matching.',
    reason:
      `${name(one, other)} both store ${entryName(table, first.slice(0, agrees + 1))}, so their logs ` +
      `must be identical up to there. But they differ at entry ${offset + differs + 1}.`,
    marks: { clash: [...cells(one, differs, agrees), ...cells(other, differs, agrees)] },
  };
}

/** Whether the log shows where this term begins. */
function showsStart(log: Log, term: number): boolean {
  return term !== ANY && log.includes(term) && log[log.indexOf(term) - 1] !== ANY;
}

function findSecondLeader({ logs, name, offset }: Table, one: ReplicaId, other: ReplicaId): Argument | null {
  const [first, second] = [logOf(logs, one), logOf(logs, other)];
  const term = first.find(
    (own) => showsStart(first, own) && showsStart(second, own) && second.indexOf(own) !== first.indexOf(own),
  );
  if (term === undefined) return null;
  const [here, there] = [first.indexOf(term), second.indexOf(term)];
  return {
    argument: 'election-safety',
    headline: `No, term ${term} would need two leaders.`,
    reason:
      `Term ${term} begins at entry ${offset + here + 1} for ${name(one)}, but at entry ` +
      `${offset + there + 1} for ${name(other)}. A term has only one leader (Election Safety), which ` +
      'never rewrites its own log.',
    marks: { clash: [...cells(one, here), ...cells(other, there)] },
  };
}

function describeDefeat(table: Table, { term, leader }: LostElection): string {
  if (leaderOf(table, term) !== leader)
    return `No, the leader of term ${term} could not have won a majority.`;
  return `No, ${table.name(leader)} could not have won a majority in term ${term}.`;
}

export function explainLostElection(table: Table, election: LostElection): Explanation {
  const { term, leader, logs } = election;
  if (votingIn(table, term).absent.length > 0) return explainAbsentVoters(table, election);
  const own = logOf(logs, leader);
  const all = refusers(election);
  const branches = all.filter((id) => branchHolders(logs).includes(id));
  const needsCopies = logs.length - branches.length >= table.voting.needed;
  const against = needsCopies ? all : branches;
  const entries = joinWithAnd([...new Set(against.map((id) => entryName(table, logOf(logs, id))))]);
  const newer = plural(against.length, 'a newer log', 'newer logs');
  const why = needsCopies ? ', because later leaders could not have made all the copies' : '';
  return argue(table, {
    argument: 'no-majority',
    headline: describeDefeat(table, election),
    reason:
      `That leader’s log ${own.length === 0 ? 'was empty' : `ended with ${entryName(table, own)}`}. ` +
      `By then, ${inWords(against.length, 'replica')} must have had ${newer} ` +
      `(with ${entries})${why}. That leaves ${inWords(logs.length - against.length, 'vote')} of ` +
      `${inWords(logs.length)}.`,
    marks: { clash: [...cells(leader, own.length), ...lastCells(logs, against)] },
  });
}

function explainAbsentVoters(table: Table, election: LostElection): Explanation {
  const { term, leader, logs } = election;
  const { absent, needed } = votingIn(table, term);
  const isDecisive = logs.length - absent.length < needed;
  const newer = isDecisive ? [] : refusers(election).filter((id) => !absent.includes(id));
  const against = [...absent, ...newer].sort((a, b) => a - b);
  const refusal =
    newer.length === 0
      ? ''
      : ` Of the others, ${inWords(newer.length)} must have had a newer log than that leader.`;
  const noCandidate = absent.some((id) => table.terms[id] === term) ? ' and is no candidate in it' : '';
  const lowTerms = absent.map((row) => ({ row, detail: 'term' }));
  return argue(table, {
    argument: 'no-majority',
    headline: describeDefeat(table, election),
    reason:
      `Whoever voted for that leader has at least term ${term}${noCandidate}, which rules out ` +
      `${table.name(...absent)}.${refusal} That leaves ${inWords(logs.length - against.length, 'vote')} of ` +
      `${inWords(logs.length)}.`,
    marks: { clash: [...cells(leader, logOf(logs, leader).length), ...lowTerms, ...lastCells(logs, newer)] },
    groups: besideMajority(table, `Cannot have voted in term ${term}`, against),
  });
}
