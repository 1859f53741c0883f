/** The board of Raft: term, vote and log, which are the persistent state of Figure 2. */
import {
  type BoardEntry,
  type BoardVariable,
  type BoardView,
  type DescribeContext,
  majority,
  weighed,
} from '../kit/index.ts';
import { roleOf } from './charts.ts';
import { configurationOf } from './members.ts';
import type { RaftState } from './state.ts';
import { entriesIn } from './view.ts';

export const board: BoardView<RaftState> = {
  kind: 'logs',
  title: 'What each replica has stored',
  variables,
  entries,
  dropsBy: ['raft/store', 'raft/install'],
};

function variables(state: RaftState, ctx: DescribeContext): readonly BoardVariable[] {
  const { currentTerm: term, votedFor } = state;
  const isCandidate = roleOf(state) === 'candidate';
  return [
    { name: 'term', text: String(term), meaning: 'The latest term that it has heard of.' },
    {
      name: 'vote',
      text: votedFor === null ? '–' : `for R${votedFor}`,
      longest: `for R${ctx.replicas - 1}`,
      meaning: 'Who has its vote in this term. It votes once in a term.',
      ...(isCandidate && { votes: { type: 'VOTE', from: state.votes, ...majorityOf(state, ctx) } }),
      ...(votedFor !== null && { counts: `votes for R${votedFor}` }),
    },
  ];
}

/** Only a leader counts who stores an entry. */
function entries(state: RaftState, ctx: DescribeContext): readonly BoardEntry[] {
  const counted = roleOf(state) === 'leader' && majorityOf(state, ctx);
  return entriesIn(state, ctx.self).map(({ slot, term, digest, phase, by }) => ({
    slot,
    value: digest,
    view: term,
    phase: phase === 'stored' ? phase : 'committed',
    stage: phase === 'stored' ? 'held' : 'final',
    ...(counted && { votes: { type: 'APPENDED', from: by, ...counted } }),
  }));
}

function majorityOf(state: RaftState, ctx: DescribeContext) {
  const members = configurationOf({ state, ctx });
  return { needed: majority(members.total), ...weighed(members) };
}
