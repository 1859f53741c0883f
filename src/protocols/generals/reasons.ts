/** The choices of a lieutenant as the stage draws them. */
import {
  type Comparison,
  digestOfValue,
  type Operand,
  type Reason,
  type ReportedValue,
  type StepContext,
} from '../kit/index.ts';
import { attack, commander, retreat } from './messages.ts';
import { countVotes, defaultOrder, heardAt, lastRound, othersBeside, type Reports } from './reports.ts';

/** After round 1. In later rounds a lieutenant passes on many reports at once. */
export function relaysOrder(order: number | null, ctx: StepContext): Reason {
  const value = digestOfValue(order ?? defaultOrder(ctx));
  if (order === null)
    return {
      parts: [{ form: 'timeout', label: `No order from R${commander}` }],
      outcome: `passes on the default, ${value}`,
    };
  const reports = [{ from: commander, value, note: 'the commander' }];
  return {
    parts: [{ form: 'reports', label: 'The order that it got', reports, chosen: value }],
    outcome: `passes ${value} on to the others`,
  };
}

/** @param votes the commander's order, and then one vote for each other lieutenant */
export function takesMajority(
  heard: Reports,
  votes: readonly number[],
  order: number,
  ctx: StepContext,
): Reason {
  const chosen = digestOfValue(order);
  const tally = compareVotes(votes, order);
  const outcome = tally.relation === '=' ? `breaks the tie with ${chosen}` : `decides ${chosen}`;
  const speakers = lastRound(ctx) > 1 ? [commander, ...othersBeside([commander], ctx)] : [commander];
  // A planted bug counts every report, so its votes do not belong to one speaker each.
  if (votes.length !== speakers.length) return { parts: [tally], outcome };
  const reports = votes.map((vote, index): ReportedValue => {
    const from = speakers[index] ?? commander;
    return { from, value: digestOfValue(vote), note: describeVote(heard, from, ctx) };
  });
  return {
    parts: [{ form: 'reports', label: 'What the commander ordered', reports, chosen }, tally],
    outcome,
  };
}

function describeVote(heard: Reports, from: number, ctx: StepContext): string {
  if (from !== commander && lastRound(ctx) > 2) return 'by most reports';
  const path = from === commander ? [commander] : [commander, from];
  if (heardAt(heard, path) === null) return 'silent, so the default';
  return from === commander ? 'told directly' : 'passed on';
}

function compareVotes(votes: readonly number[], chosen: number): Comparison {
  const other = chosen === attack ? retreat : attack;
  const tallyOf = (order: number): Operand => {
    const count = countVotes(votes, order);
    return { value: digestOfValue(order), text: count === 1 ? '1 vote' : `${count} votes` };
  };
  const isTie = countVotes(votes, chosen) === countVotes(votes, other);
  return { form: 'comparison', left: tallyOf(chosen), relation: isTie ? '=' : '>', right: tallyOf(other) };
}
