/** The questions about what can follow a situation, and the facts and notes that their answers give. */

import type { PaxosState } from '../../../../protocols/paxos/state.ts';
import type { RowNote } from '../../model/situation.ts';
import type { FateQuestions, Question, Solution } from '../../model/solver.ts';
import { askAccept } from './accept.ts';
import { acceptedCells, holding, isComplete } from './acceptors.ts';
import { askCommit } from './commit.ts';
import { askExecuted } from './executed.ts';
import { type Answer, type Context, inquire } from './inquiry.ts';
import { askLoss } from './loss.ts';
import { askProposal } from './next-ballot.ts';
import { findStated, refuteRivals } from './outcomes.ts';

interface Outlook {
  readonly value: string;
  readonly loss: Answer;
  readonly proposal: Answer;
}

export function listFollowUps(context: Context): Omit<Solution<PaxosState>, 'reachable'> {
  const { table } = context;
  const chosen = findStated(table)?.value;
  const noRival = refuteRivals(table);
  const outlooks = table.values.map((value) => ({
    value,
    loss: noRival && value === chosen ? noRival : inquire(context, askLoss(context, value)),
    proposal: noRival && value !== chosen ? noRival : inquire(context, askProposal(context, value)),
  }));
  const newValue = noRival ?? inquire(context, askProposal(context, null));
  const ranked = outlooks.toSorted((a, b) => holding(table, b.value).length - holding(table, a.value).length);
  const questions: Question<PaxosState>[] = ranked.map(({ value, loss }) => ({
    id: `lose-${value}`,
    topic: 'loss',
    text: `Can ${value} still be lost?`,
    label: value,
    places: acceptedCells(holding(table, value)),
    solve: () => loss,
    fate: listFateQuestions(context, value),
  }));
  // A single replica has learned what it accepted, so it never proposes that again.
  for (const { value, proposal } of table.acceptors.length > 1 ? ranked : [])
    questions.push({
      id: `propose-${value}`,
      topic: 'leader',
      text: `Can the next leader propose ${value}?`,
      label: value,
      places: acceptedCells(holding(table, value)),
      solve: () => proposal,
    });
  questions.push({
    id: 'new-value',
    topic: 'leader',
    text: 'Can the next leader propose a new value?',
    label: 'a new value',
    places: [],
    solve: () => newValue,
  });
  const facts = {
    proposable: outlooks.flatMap(({ value, proposal }) => (proposal.answer === 'yes' ? value : [])).sort(),
    newValue: newValue.answer === 'yes',
    safe: outlooks.flatMap(({ value, loss }) => (loss.answer === 'no' ? value : [])),
  };
  const hasChoice = facts.proposable.length > 1 || facts.newValue;
  const notes = table.acceptors.map(({ value }) => {
    const outlook = outlooks.find((candidate) => candidate.value === value);
    return outlook ? writeNote(context, outlook, hasChoice) : null;
  });
  return { questions, facts, notes };
}

function listFateQuestions(context: Context, value: string): FateQuestions<PaxosState> {
  const commit = {
    text: `Can ${value} still be chosen?`,
    solve: () => inquire(context, askCommit(context, value)),
  };
  const executed = {
    text: `May ${value} already have been chosen and executed?`,
    solve: () => inquire(context, askExecuted(context, value)),
  };
  const accept = {
    text: `Can any acceptor still accept ${value}?`,
    solve: () => inquire(context, askAccept(context, value)),
  };
  return context.table.acceptors.length > 1 ? { commit, executed, accept } : { commit, executed };
}

function writeNote(
  { table }: Context,
  { value, loss, proposal }: Outlook,
  hasChoice: boolean,
): RowNote | null {
  if (proposal.answer === 'unknown') return null;
  if (proposal.answer === 'no') return { text: `${value} cannot be proposed` };
  // An unknown cell may hold a value that has no question of its own.
  const isForced = isComplete(table) ? !hasChoice : loss.answer === 'no';
  if (isForced) return { text: `${value} must be proposed`, detail: 'with any majority' };
  const voters = proposal.marks?.agrees?.map(({ row }) => row) ?? [];
  return { text: `${value} can be proposed`, detail: `with ${table.names(voters)}` };
}
