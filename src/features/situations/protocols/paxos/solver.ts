/** Situations for Paxos: each acceptor's promise, and the ballot and value that it accepted for one slot. */

import { numberWord, plural } from '../../../../core/text/names.ts';
import { majority } from '../../../../protocols/kit/index.ts';
import type { PaxosState } from '../../../../protocols/paxos/state.ts';
import { LEADS } from '../../model/leaders.ts';
import { type SituationForm, UNKNOWN } from '../../model/situation.ts';
import type { Solver } from '../../model/solver.ts';
import { ANY_PROMISE, type Cluster, findAbsentLeader, findLowPromise } from './acceptors.ts';
import { findAmendment } from './amendment.ts';
import { findContradiction } from './arguments.ts';
import { listFollowUps } from './follow-ups.ts';
import { type Answer, type Context, giveUp, inquire, type Proof } from './inquiry.ts';
import { notation } from './notation/notation.ts';
import { findFalseOutcome, withOutcomes } from './outcomes.ts';
import { type Ballot, createPlanner } from './plan.ts';
import { PROMISE } from './rows.ts';
import { hasUnknownCells, readCluster } from './table.ts';

const form: SituationForm = {
  title: 'Set up the acceptors',
  help: 'Type what each acceptor has promised and accepted, or paste text. Click a value to ask about it.',
  assumptions: [
    'We assume that no old leader still acts, nothing is in flight, and no disk is lost.',
    'An acceptor that is down stays down, and a majority keeps its size.',
    'A value is safe only if no sequence of ballots can choose another one.',
    'Only when we ask who can still accept a value may an old ACCEPT arrive late.',
  ],
  minReplicas: 1,
  columns: [
    { title: 'promised ballot', input: 'number', unknown: UNKNOWN },
    { title: 'accepted ballot', input: 'number', unknown: UNKNOWN },
    { title: 'accepted value', input: 'name', unknown: UNKNOWN },
  ],
  details: [{ id: LEADS, title: 'leads ballot' }],
  examples: [
    {
      id: 'not-chosen',
      title: 'Accepted by a majority, but not chosen',
      text: 'R0: 3 1 X\nR1: 3 1 X\nR2: 3 3 X\nR3: 2 2 Y\nR4: 2 - -',
    },
    {
      id: 'chosen',
      title: 'A later ballot adopts the chosen value',
      text: 'R0: 3 3 X\nR1: 3 3 X\nR2: 4 3 X\nR3: 4 4 X\nR4: 4 4 X',
    },
    { id: 'duel', title: 'Two proposers outbid each other', text: 'R0: 3 1 X\nR1: 4 2 Y\nR2: 4 - -' },
    {
      id: 'late-accept',
      title: 'A late ACCEPT after another value was chosen',
      text: 'R0: 5 5 X\nR1: 5 5 X\nR2: 5 5 X\nR3: 3 3 Y\nR4: 3 - -',
    },
    {
      id: 'down',
      title: 'One acceptor is down, and its state is unknown',
      text: 'R0: 2 1 X\nR1: 2 - -\nR2: down, ? ? ?',
    },
    {
      id: 'impossible',
      title: 'Another value after one was chosen',
      text: 'R0: 1 1 X\nR1: 2 1 X\nR2: 2 2 Y',
    },
  ],
};

export const solver: Solver<PaxosState> = {
  form,
  notation,
  quorumOf: majority,
  supportedBugs: [
    'promise-forgotten',
    'reports-ignored',
    'lowest-ballot',
    'gaps-left',
    'promise-ignored',
    'promise-not-raised',
  ],
  solve(situation, onProgress) {
    const table = readCluster(situation);
    if ('expected' in table) return table;
    const context: Context = {
      table,
      hasUnknownCells: hasUnknownCells(situation),
      planner: withOutcomes(createPlanner(onProgress)),
      ruleOut: (cluster) => findContradiction(cluster) ?? findFalseOutcome(cluster),
    };
    const reachable = askReachable(context);
    if (reachable.answer !== 'no')
      return { reachable, amendment: findAmendment(situation, table), ...listFollowUps(context) };
    return { reachable, notes: [], facts: { proposable: [], newValue: false, safe: [] }, questions: [] };
  },
};

function askReachable(context: Context): Answer {
  const { table } = context;
  const low = findLowPromise(table);
  const absent = findAbsentLeader(table);
  const contradiction = context.ruleOut(table);
  if (contradiction !== null) return contradiction;
  if (low !== undefined) {
    const reason =
      `${table.names([low.id])} accepted ${table.ballotName(low.ballot)}, ` +
      `but ${describePromise(table, low.promised)}. ` +
      'That is impossible if accepting also raises the promise, as it does here. The paper does not state ' +
      'this rule. Raise the promise, or drop the rule.';
    return { ...giveUp(reason), marks: { subject: [{ row: low.id, column: PROMISE }] } };
  }
  if (absent !== undefined) {
    const { promised = 0 } = table.acceptors[absent.id] ?? {};
    const fact = promised < absent.ballot ? describePromise(table, promised) : 'only others have accepted it';
    const reason =
      `${table.names([absent.id])} leads ${table.ballotName(absent.ballot)}, but ${fact}. The paper allows ` +
      'that, but our leaders are the first to promise and accept their own ballots. ' +
      'Try it without the leader.';
    return { ...giveUp(reason), marks: { subject: [{ row: absent.id }] } };
  }
  return inquire(context, {
    refute: context.ruleOut,
    prove: (cluster) => proveReachable(context, cluster),
    doubt: 'We found no run that ends in this state, and no argument that rules it out.',
  });
}

function describePromise(table: Cluster, promised: number): string {
  return `it has promised ${promised === 0 ? 'nothing' : `only ${table.ballotName(promised)}`}`;
}

/** The script delivers exactly these promises and ACCEPTs. */
function describeBallot({ names, ballotName }: Cluster, planned: Ballot): string {
  const { ballot, leader, voters, value, acceptors, late = [] } = planned;
  if (value === '')
    return `${names([leader])} starts ${ballotName(ballot)}, which is promised by ${names(voters)}.`;
  const takers = [...acceptors, ...late].sort();
  return (
    `${names([leader])} leads ${ballotName(ballot)} with promises from ${names(voters)}, ` +
    `and ${value} is accepted by ${names(takers)}.`
  );
}

function proveReachable(context: Context, cluster: Cluster): Proof | null {
  const history = context.planner.plan(cluster);
  if (history === null) return null;
  const isOpen = context.hasUnknownCells;
  const count = `${numberWord(history.length).toLowerCase()} ${plural(history.length, 'ballot')}`;
  const omitsPromises = !isOpen && cluster.acceptors.some(({ promised }) => promised === ANY_PROMISE);
  const sentences = [
    omitsPromises ? 'We chose the missing promises, and built this run.' : 'We built this run.',
    ...history.map((planned) => describeBallot(cluster, planned)),
  ];
  const isStart = history.length === 0;
  const start = isOpen ? 'Yes, for example before the first ballot.' : 'Yes, every run starts like this.';
  return {
    headline: isStart ? start : `Yes, after ${count}.`,
    reason: isStart ? 'No acceptor needs to have received a message.' : sentences.join(' '),
    label: 'Watch it happen',
    cluster,
    history,
  };
}
