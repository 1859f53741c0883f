/** Exam questions for Raft: random logs, whose keys come from the solver of situations. */

import { majority } from '../../../../protocols/kit/index.ts';
import {
  compareLogs,
  type Log,
  type Logs,
  lastTerm,
  logOf,
  startsWith,
} from '../../../situations/protocols/raft/logs.ts';
import { solver } from '../../../situations/protocols/raft/solver.ts';
import type { ExamRandom, PackExam, SolverFinding, StateDraft, StateRows } from '../../model/pack/exam.ts';
import {
  applyWrongRules,
  compareStates,
  findReachable,
  replicaNames,
  type SolvedState,
  solveItems,
  solveRows,
  textTable,
} from '../../model/pack/exam-parts.ts';
import { range } from '../../model/pack/parts.ts';
import type { SeatTable } from '../../model/pack/shown.ts';

const INTRO =
  'These Raft replicas follow Figure 2 of the paper. Each cell shows the term of a log entry. The members ' +
  'never change, and no disk is lost. A leader need not add an entry, and may send entries one at a time.';
const AT_REST = `${INTRO} All replicas are up, there is no leader, and no message is in flight.`;
const LONGEST_LOG = 6;

/** Each term's leader appends entries and copies a part of its log. It need not have won a majority. */
function randomState(random: ExamRandom, replicas: number): SolvedState | null {
  let logs: Logs = range(1, replicas).map(() => [1]);
  for (const term of range(1, random.whole('terms', 3, 5))) {
    const leader = random.whole('leader', 0, replicas - 1);
    const own = [
      ...logOf(logs, leader),
      ...range(1, random.pick('entries', [1, 1, 1, 2, 3])).map(() => term),
    ];
    logs = logs.map((log, replica) => {
      if (replica === leader) return own;
      const sent = own.slice(0, random.whole('sent', 1, own.length));
      return random.chance('arrives', 0.5) && !startsWith(log, sent) ? sent : log;
    });
  }
  const hasFork = !logs.some((longest) => logs.every((log) => startsWith(longest, log)));
  if (!hasFork || logs.some((log) => log.length > LONGEST_LOG)) return null;
  return solveRows(
    'raft',
    solver,
    logs.map((log) => log.map(String)),
  );
}

function toLogs(rows: StateRows): Logs {
  return rows.map((row) => row.map(Number));
}

function holdsForMajority(logs: Logs, test: (log: Log) => boolean): boolean {
  return logs.filter(test).length >= majority(logs.length);
}

function show(rows: StateRows, title: string): SeatTable {
  const columns = range(1, Math.max(...rows.map((row) => row.length))).map((index) => `entry ${index}`);
  return textTable(
    title,
    columns,
    rows.map((row, replica) => [`R${replica}`, ...row]),
  );
}

function askElectable(random: ExamRandom): StateDraft | null {
  const state = randomState(random, 5);
  const names = replicaNames(5);
  const key = state && solveItems(state, Object.fromEntries(names.map((name, id) => [name, `elect-${id}`])));
  if (state === null || key === null) return null;
  const logs = toLogs(state.rows);
  const byLength = (log: Log): boolean => holdsForMajority(logs, (other) => log.length >= other.length);
  if (logs.every((log, id) => byLength(log) === key.right.includes(`R${id}`))) return null;
  return {
    ...key,
    intro: AT_REST,
    tables: [show(state.rows, 'Logs')],
    prompt: 'Which replicas can win the next election?',
    mistakes: applyWrongRules(names, logs, {
      'voters compare only the lengths of the logs': byLength,
      'voters compare only the last terms': (log) =>
        holdsForMajority(logs, (other) => lastTerm(log) >= lastTerm(other)),
      'a candidate’s own vote does not count': (log) =>
        holdsForMajority(logs, (other) => other !== log && compareLogs(log, other) >= 0),
      'only the most up-to-date log can win': (log) => logs.every((other) => compareLogs(log, other) >= 0),
    }),
  };
}

/** It asks about a log with three entries that somebody lacks. A majority stores at least one of them. */
function askLoss(random: ExamRandom): StateDraft | null {
  const state = randomState(random, 5);
  if (state === null) return null;
  const logs = toLogs(state.rows);
  const owner = random.whole('owner', 0, logs.length - 1);
  const entries = logOf(logs, owner).map((_, index, log) => log.slice(0, index + 1));
  const isOnMajority = (entry: Log): boolean => holdsForMajority(logs, (log) => startsWith(log, entry));
  const isMissing = (entry: Log): boolean => !logs.every((log) => startsWith(log, entry));
  const open = entries.filter(isMissing);
  if (open.length !== 3 || !open.some(isOnMajority)) return null;
  const ids = open.map((entry) => [`entry ${entry.length}`, `lose-${entry.length}-${lastTerm(entry)}`]);
  const key = solveItems(state, Object.fromEntries(ids));
  if (key === null) return null;
  const electable = logs.filter((log) => holdsForMajority(logs, (other) => compareLogs(log, other) >= 0));
  const newestTerm = Math.max(...logs.map(lastTerm));
  // Counting the copies gives the key in most states, so most of those are skipped.
  if (key.right.length === open.filter((entry) => !isOnMajority(entry)).length && random.chance('skip', 0.6))
    return null;
  return {
    ...key,
    intro: AT_REST,
    tables: [show(state.rows, 'Logs')],
    prompt: `Which entries of R${owner}’s log can still be overwritten, after any number of elections?`,
    mistakes: applyWrongRules(key.items, open, {
      'an entry is safe once a majority stores it': (entry) => !isOnMajority(entry),
      'an entry is safe if everyone who can win now stores it': (entry) =>
        !electable.every((log) => startsWith(log, entry)),
      'an entry is safe only once every replica stores it': isMissing,
      'the log with the highest term always prevails': (entry) =>
        !logs.some((log) => lastTerm(log) === newestTerm && startsWith(log, entry)),
    }),
    plausible: range(0, open.length).map((first) => key.items.slice(first)),
  };
}

function askReachable(random: ExamRandom): StateDraft | null {
  return compareStates(random, {
    intro: INTRO,
    prompt: 'Which of these two states can occur?',
    generate(): SolverFinding | null {
      const state = randomState(random, 3);
      return state && findReachable(state);
    },
    show,
    wrongRules: {
      'all logs that satisfy Log Matching can occur': () => true,
      'two logs never hold different entries at one index': () => false,
      'the newest leader has every entry that a majority stores': (rows) => {
        const [oldest = [], middle = [], newest = []] = toLogs(rows).toSorted(compareLogs);
        return oldest.every((term, index) => term !== middle[index] || term === newest[index]);
      },
    },
  });
}

const argument =
  'Safety holds, because a replica still votes at most once in a term, and still compares logs.';

export const exam: PackExam = {
  topics: { electable: askElectable, loss: askLoss, reachable: askReachable },
  changes: {
    'any-candidate': {},
    'old-term-counted': {},
    'always-truncate': {},
    'commit-unchecked': {},
    'own-length-acked': {},
    'vote-forgotten': { needsFault: true, argument: 'Without a restart, the change has no effect.' },
    'vote-kept': { argument },
    'equal-timeouts': { argument },
    'commit-unchecked-with-whole-log': {
      bug: 'commit-unchecked',
      setting: { replicas: 3, outcome: 'harmless' },
      assumption:
        'Every AppendEntries, even a heartbeat, carries all entries up to the end of the leader’s log. A ' +
        'follower ignores the commit index of one that it rejects.',
      argument:
        'A follower that accepts such a message has matched the leader’s whole log, and the leader’s ' +
        'commit index lies within that log. So the follower commits only matched entries anyway. The rule ' +
        'matters when a message stops short of the commit index.',
    },
    'new-members-only-one-by-one': {
      bug: 'new-members-only',
      setting: { replicas: 5, outcome: 'harmless' },
      assumption:
        'This concerns changes of members. Each adds or removes one replica, and starts only when the ' +
        'leader has committed the previous change and an entry of its own term.',
      argument:
        'If two sets of members differ by one replica, every majority of one overlaps every majority of ' +
        'the other. For example, three of five and four of six make seven votes among six replicas. So ' +
        'the old and the new members cannot decide separately.',
    },
  },
};
