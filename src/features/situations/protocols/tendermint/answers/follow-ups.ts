/** What can follow a situation: who would prevote for what, and which values can still be decided. */

import type { View } from '../../../../../protocols/kit/index.ts';
import type { TendermintState } from '../../../../../protocols/tendermint/state.ts';
import type { Claim, Question, Solution } from '../../../model/solver.ts';
import { createScript } from '../run/script.ts';
import type { Search } from '../search/histories.ts';
import { listAttemptsIn, planDecision, planLaterRound } from '../search/plan.ts';
import { findPlaces, formatRound, idsOf, leaderOf, liarsTolerated, listReplicas } from '../table.ts';
import { formatValue, withLiars } from '../wording.ts';
import {
  aboutValue,
  answerCommit,
  answerExecuted,
  answerLoss,
  answerLossWith,
  answerNoPolka,
  listRivals,
} from './fates.ts';
import { describeLaterRound } from './later-story.ts';
import { describeRow } from './notes.ts';

export function listFollowUps(search: Search): Omit<Solution<TendermintState>, 'reachable'> {
  const { table } = search;
  const shortest = keepShortest(search);
  const nextRound = findNextRound(shortest);
  const candidates = [...table.values, table.newValue];
  const decidable = candidates.filter((value) => planDecision(search, value) !== null);
  const isSafe = (value: string): boolean =>
    search.isComplete
      ? listRivals(table, value).every((rival) => !decidable.includes(rival))
      : answerLoss(search, value).answer === 'no';
  return {
    notes: listReplicas(table).map((replica) => describeRow(aboutOneRound(shortest), nextRound, replica)),
    facts: {
      nextRound: table.firstRound + nextRound,
      nextLeader: table.down.length === table.replicas ? null : leaderOf(table, nextRound),
      safe: table.values.filter(isSafe).sort(),
      decidable: table.values.filter((value) => decidable.includes(value)).sort(),
      newValue: decidable.includes(table.newValue),
    },
    questions: [
      ...table.values.map((value) => askAboutLoss(search, value)),
      ...candidates.map((value) =>
        askAboutPrevotes(decidable.includes(value) ? aboutOneRound(shortest) : shortest, nextRound, value),
      ),
    ],
    suspects: {
      rows: idsOf(table.rows).filter((replica) => !table.down.includes(replica)),
      max: Math.max(0, liarsTolerated(table) - table.liars.length),
    },
  };
}

/** A polka in a round that was taken to be quiet could change what a single round does. */
function aboutOneRound(search: Search): Search {
  return search.hasQuietRounds ? { ...search, isComplete: false } : search;
}

/** A table may leave open how many rounds are over. The next round is the one after the fewest that fit. */
function keepShortest(search: Search): Search {
  const length = search.histories[0]?.polkas.length;
  return { ...search, histories: search.histories.filter(({ polkas }) => polkas.length === length) };
}

/** The first round after the table whose leader is up. */
function findNextRound({ table, histories }: Search): View {
  const first = histories[0]?.polkas.length ?? 0;
  const rounds = listReplicas(table).map((offset) => first + offset);
  return rounds.find((round) => !table.down.includes(leaderOf(table, round))) ?? first;
}

function askAboutLoss(search: Search, value: string): Question<TendermintState> {
  const { table } = search;
  return {
    id: `lose-${value}`,
    topic: 'loss',
    text: `Can ${value} still be lost?`,
    label: value,
    places: findPlaces(table, value),
    solve: () => aboutValue(table, value, answerLoss(search, value)),
    fate: {
      commit: {
        text: `Can ${value} still be decided?`,
        solve: () => aboutValue(table, value, answerCommit(search, value)),
      },
      executed: {
        text: `May ${value} already have been decided?`,
        solve: () => aboutValue(table, value, answerExecuted(aboutOneRound(search), value)),
      },
      loseWith: (liars) => aboutValue(table, value, answerLossWith(table, value, liars)),
    },
  };
}

function askAboutPrevotes(search: Search, round: View, value: string): Question<TendermintState> {
  const { table } = search;
  const name = formatValue(table, value);
  return {
    id: `prevote-${value === table.newValue ? 'new' : value}`,
    topic: 'leader',
    text: `Would a quorum prevote for ${name} in ${formatRound(table, round)}?`,
    label: name,
    places: findPlaces(table, value),
    solve: () => aboutValue(table, value, answerPrevotes(search, round, value)),
  };
}

function answerPrevotes(search: Search, round: View, value: string): Claim<TendermintState> {
  const { table, histories } = search;
  const attempts = histories.flatMap((history) => listAttemptsIn(table, history, round, value));
  const plan = planLaterRound(table, attempts);
  if (plan?.laterRound === undefined) {
    const subject = formatValue(table, value);
    return answerNoPolka(search, { values: [value], subject, attempts, leader: leaderOf(table, round) });
  }
  return {
    answer: 'yes',
    headline: `Yes, ${table.names(withLiars(table, plan.laterRound.voters))} would.`,
    ...describeLaterRound(table, plan, plan.laterRound),
    script: createScript('Watch them prevote', table, plan),
  };
}
