/** Describes how a plan goes on after the situation: who proposes, and who prevotes by which line. */

import { joinWithAnd, plural } from '../../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import type { Explanation } from '../../../model/situation.ts';
import type { Decision } from '../search/demands.ts';
import { findPolkaRounds, type Path } from '../search/paths.ts';
import type { LaterRound, Plan } from '../search/plan.ts';
import {
  formatRound,
  hasLyingLeader,
  idsOf,
  isActive,
  leaderOf,
  listRounds,
  type Table,
  toPlaces,
} from '../table.ts';
import { formatValue, withLiars, withVerb } from '../wording.ts';
import { describeAdditions } from './filled.ts';

type Story = Pick<Explanation, 'reason' | 'marks' | 'groups'>;

/** Why a replica prevotes as it does. */
type Stance = 'unlocked' | 'same-value' | 'opens' | 'ignores' | 'forgets' | 'refuses';

export function describeLaterRound(table: Table, plan: Plan, later: LaterRound): Story {
  const { round, proposal, voters } = later;
  const active = idsOf(table.rows.filter((row) => isActive(table, row)));
  const paths = plan.paths.filter(({ replica }) => active.includes(replica));
  const whoHas = (stance: Stance): readonly ReplicaId[] =>
    idsOf(paths.filter((path) => findStance(table, later, path) === stance));
  const stances = [...new Set(paths.map((path) => findStance(table, later, path)))];
  const failed = listRounds(round - 1)
    .slice(plan.polkas.length)
    .map((each) => String(table.firstRound + each));
  const sentences = [
    describeSupposition(table, plan),
    failed.length > 0 && `Nothing comes of ${plural(failed.length, 'round')} ${joinWithAnd(failed)}.`,
    describeProposal(table, plan, later),
    ...stances.map((stance) => describeStance(table, later, stance, whoHas(stance))),
    table.liars.length > 0 &&
      `${withVerb(table, table.liars, 'lies and votes', 'lie and vote')} for it, too.`,
  ];
  const refusers = whoHas('refuses');
  const prevoters = {
    label: `Prevote in ${formatRound(table, round)}`,
    value: proposal.value,
    rows: withLiars(table, voters),
  };
  return {
    reason: sentences.filter(Boolean).join(' '),
    marks: { agrees: toPlaces(voters), refuses: toPlaces(refusers) },
    ...(refusers.length > 0 && { groups: [{ label: 'Locked against it', rows: refusers }, prevoters] }),
  };
}

function describeSupposition(table: Table, plan: Plan): string | null {
  const additions = describeAdditions(table, plan);
  return additions && `Suppose that ${additions}.`;
}

function describeProposal(table: Table, plan: Plan, { round, proposal }: LaterRound): string {
  const { value, validRound } = proposal;
  const leader = `${table.names([leaderOf(table, round)])} leads ${formatRound(table, round)}`;
  const name = value === table.newValue ? `${formatValue(table, value)}, ${value},` : value;
  if (validRound === -1) return `${leader} and proposes ${name} without a valid round, so line 23 applies.`;
  const backing = `the valid ${formatRound(table, validRound)}`;
  const start = `${leader} and proposes ${name} with ${backing}, so line 29 applies.`;
  if (!findPolkaRounds(plan.polkas, value).includes(validRound))
    return `${start} That round had no polka for it, but nobody checks.`;
  const wasSeen = plan.paths.some(({ steps }) => steps[validRound]?.sees === value);
  if (wasSeen || !hasLyingLeader(table, round)) return start;
  return `${start} It shows a polka from that round, which no honest replica had seen.`;
}

function findStance(
  table: Table,
  { proposal, voters, restarts }: LaterRound,
  { replica, lock }: Path,
): Stance {
  if (!voters.includes(replica)) return 'refuses';
  if (lock === null) return 'unlocked';
  if (restarts.includes(replica)) return 'forgets';
  if (lock.value === proposal.value) return 'same-value';
  return isPlanted(table, 'no-lock') && lock.round > proposal.validRound ? 'ignores' : 'opens';
}

function describeStance(
  table: Table,
  later: LaterRound,
  stance: Stance,
  replicas: readonly ReplicaId[],
): string {
  const { value, validRound } = later.proposal;
  const prevote = withVerb(table, replicas, 'prevotes', 'prevote');
  const they = (singular: string, many: string): string => plural(replicas.length, singular, many);
  const locks = they('its lock is', 'their locks are');
  const reasons: Readonly<Record<Stance, string>> = {
    unlocked: `for it, because ${they('it has', 'they have')} no lock`,
    'same-value': `for it, because ${they('it is', 'they are')} locked on ${value}`,
    opens: `for it, because this polka opens ${they('its lock', 'their locks')}`,
    ignores: 'for it, because locks do not bind',
    forgets: `for it after a restart, in which ${locks} lost`,
    refuses: `nil, because ${locks} ${validRound === -1 ? 'on another value' : 'later than that polka'}`,
  };
  return `${prevote} ${reasons[stance]}.`;
}

export function describeOldDecision(table: Table, plan: Plan, decision: Decision): Story {
  const { replica, value, round } = decision;
  const honest = idsOf(plan.paths.filter(({ steps }) => steps[round]?.precommit === value));
  const voters = withLiars(table, honest);
  const decider = table.names([replica]);
  const sentences = [
    describeSupposition(table, { ...plan, decisions: [] }),
    `${table.names(voters)} may have precommitted ${value} in ${formatRound(table, round)}.`,
    plan.lateDecision === undefined
      ? `These PRECOMMITs are enough for ${decider} to have decided it (line 49).`
      : `If these PRECOMMITs still reach ${decider}, it decides ${value} (line 49).`,
  ];
  return { reason: sentences.filter(Boolean).join(' '), marks: { agrees: toPlaces(voters) } };
}
