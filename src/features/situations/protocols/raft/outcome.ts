/** Reads the end of a run, and compares it with the table and with the plan. */

import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { roleOf } from '../../../../protocols/raft/charts.ts';
import type { RaftState } from '../../../../protocols/raft/state.ts';
import { LEADS } from '../../model/leaders.ts';
import type { Row } from '../../model/notation.ts';
import { NOTHING } from '../../model/situation.ts';
import type { RunView } from '../../model/solver.ts';
import type { Log } from './logs.ts';
import { messageOf } from './play.ts';
import { isWon, listVoters, type Step } from './steps.ts';
import { NOBODY, type Table } from './table.ts';

/** A replica as the user would enter it. Of the terms that it led, only the stated ones matter. */
export function observe(run: RunView<RaftState>, id: ReplicaId, { led, voting, offset, name }: Table): Row {
  const state = run.state(id);
  const won = led.map(({ term }) => term).filter((term) => findVoters(run, id, term).length >= voting.needed);
  return {
    cells: state.log.map(({ term }) => `${term}`),
    details: {
      term: `${state.currentTerm || NOTHING}`,
      commit: state.commitIndex === 0 ? NOTHING : `${state.commitIndex + offset}`,
      vote: state.votedFor === null ? NOTHING : name(state.votedFor),
      role: roleOf(state),
      [LEADS]: won.join(' '),
    },
  };
}

/** The answer tells who voted for each leader, so the run must bear that out. */
export function hasPlannedVotes(run: RunView<RaftState>, step: Step): boolean {
  return `${findVoters(run, step.leader, step.term).slice(0, step.voting.needed)}` === `${listVoters(step)}`;
}

function findVoters(
  { events }: RunView<RaftState>,
  candidate: ReplicaId,
  term: number,
): readonly ReplicaId[] {
  const others = events.flatMap((event) => {
    if (event.kind !== 'replica' || event.replica !== candidate || event.input.kind !== 'message') return [];
    const { envelope } = event.input;
    const message = messageOf(envelope);
    return message.type === 'VOTE' && message.granted && message.term === term ? Number(envelope.from) : [];
  });
  return [candidate, ...others];
}

function storesLog({ log }: RaftState, planned: Log): boolean {
  return `${log.map(({ term }) => term)}` === `${planned}`;
}

export function matchesTable(
  run: RunView<RaftState>,
  { logs, terms, commits, roles, votes }: Table,
): boolean {
  return logs.every((log, id) => {
    const state = run.state(id);
    const hasTerm = (terms[id] ?? state.currentTerm) === state.currentTerm;
    const hasCommit = (commits[id] ?? state.commitIndex) === state.commitIndex;
    const hasRole = roles[id] === null || roles[id] === roleOf(state);
    const hasVote = votes[id] === null || votes[id] === (state.votedFor ?? NOBODY);
    return storesLog(state, log) && hasTerm && hasCommit && hasRole && hasVote;
  });
}

export function matchesStep(run: RunView<RaftState>, step: Step): boolean {
  const winner = isWon(step) ? step.leader : null;
  return step.logs.every((log, id) => {
    const state = run.state(id);
    const leads = roleOf(state) === 'leader' && !step.voting.absent.includes(id);
    return storesLog(state, log) && leads === (id === winner);
  });
}

export function hasExecuted({ events }: RunView<RaftState>, entry: Log): boolean {
  const effects = events.flatMap((event) => (event.kind === 'replica' ? event.effects : []));
  return effects.some(
    (effect) => effect.kind === 'commit' && effect.slot === entry.length && effect.view === entry.at(-1),
  );
}
