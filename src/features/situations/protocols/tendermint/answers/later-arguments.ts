/**
 * Says why a value cannot get a polka after the situation, or cannot have been decided before it. The search
 * has already found that no history allows it, so these arguments only explain that.
 */

import type { ReplicaId } from '../../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import { type Explanation, UNKNOWN } from '../../../model/situation.ts';
import { choosePaths } from '../search/demands.ts';
import type { Search } from '../search/histories.ts';
import { findPolkaRounds, lockAllows } from '../search/paths.ts';
import { type Attempt, chooseVoters, planOldDecision } from '../search/plan.ts';
import {
  decisionQuorum,
  decisionsBind,
  findPlaces,
  formatRound,
  hasDecided,
  idsOf,
  isActive,
  knownPolka,
  listReplicas,
  type Row,
  type Table,
  toPlaces,
} from '../table.ts';
import {
  againstQuorum,
  describeTooFewPrecommits,
  formatValue,
  onlyNames,
  twoQuorums,
  withLiars,
  withVerb,
} from '../wording.ts';

export type Obstacle = Required<Omit<Explanation, 'answer' | 'filled'>>;

/** A polka that cannot come about. */
export interface Goal {
  /** Any of these values would do. */
  readonly values: readonly string[];
  /** What the sentences call them. */
  readonly subject: string;
  /** Every proposal of one of them that a leader can make. */
  readonly attempts: readonly Attempt[];
  /** The leader, if only its round counts. */
  readonly leader?: ReplicaId;
}

export function explainNoPolka(search: Search, goal: Goal): Obstacle {
  const { table } = search;
  const early = explainDecision(table, goal) ?? explainNoQuorum(table) ?? explainLastRound(search);
  if (early !== undefined) return early;
  const attempts = goal.attempts.filter((attempt) => chooseVoters(table, attempt, 0) !== null);
  if (attempts.length === 0) return explainNoProposal(table, goal);
  return explainLocks(table, { ...goal, attempts }) ?? explainTooFewPrevotes(table, goal);
}

/** Why these values have no polka and no decision to come, whatever the history is. */
export function explainWithoutSearch(table: Table, goal: Omit<Goal, 'attempts'>): Obstacle | undefined {
  const decision = explainDecision(table, goal);
  if (decision !== undefined || !decisionsBind(table)) return decision;
  for (const polka of table.rows.flatMap(({ lock }) => knownPolka(lock) ?? [])) {
    const { value, round } = polka;
    const locked = idsOf(table.rows.filter(({ lock }) => lock?.value === value && lock.round === round));
    if (goal.values.includes(value) || table.replicas - locked.length >= table.quorum) continue;
    return {
      argument: 'locks',
      headline: `No, too many replicas would refuse ${goal.subject}.`,
      reason:
        `${withVerb(table, locked, 'is', 'are')} locked${describeLocks(table, locked)}. Every polka ` +
        `needs one of them, so ${goal.subject} gets none that could open these locks (lines 23 and 29).`,
      marks: { refuses: toPlaces(locked), rival: toPlaces(locked, 'lock') },
      groups: againstQuorum(table, { label: 'Locked', rows: locked }),
    };
  }
  return undefined;
}

function explainDecision(table: Table, { values, subject }: Omit<Goal, 'attempts'>): Obstacle | undefined {
  const deciders = table.rows.filter(hasDecided).filter(({ decision }) => !values.includes(decision));
  const value = deciders[0]?.decision;
  if (value === undefined || !decisionsBind(table)) return undefined;
  const lockers = findPlaces(table, value, 'lock').map(({ row }) => row);
  return {
    argument: 'decision-locks',
    headline: `No, ${value} has been decided.`,
    reason:
      `${withVerb(table, idsOf(deciders), 'has', 'have')} decided ${value}, so a quorum has ` +
      'precommitted it. Its honest members are locked, and every other quorum includes one of them. ' +
      `From that round on, ${subject} cannot get a polka, so these locks never open.`,
    marks: { rival: findPlaces(table, value, 'decision') },
    groups: twoQuorums(table, { label: `Precommitted ${value}`, value }, { label: 'Any quorum' }, lockers),
  };
}

/** "R0 is down. R1 has decided, and no longer votes." */
function describeAbsent(table: Table): readonly string[] {
  const decided = idsOf(table.rows.filter(hasDecided)).filter((id) => !table.down.includes(id));
  const sentences: string[] = [];
  if (table.down.length > 0) sentences.push(`${withVerb(table, table.down, 'is', 'are')} down.`);
  if (decided.length > 0) sentences.push(`${withVerb(table, decided, 'has', 'have')} decided and moved on.`);
  return sentences;
}

function explainNoQuorum(table: Table): Obstacle | undefined {
  const absent = idsOf(table.rows.filter((row) => !isActive(table, row)));
  if (table.replicas - absent.length >= table.quorum) return undefined;
  const areDown = table.replicas - table.down.length < table.quorum;
  const need = `A polka still needs the PREVOTEs of ${table.quorum} of the ${table.replicas} replicas.`;
  return {
    argument: 'no-quorum',
    headline: areDown ? 'No, because no quorum is up.' : 'No, too few replicas still vote.',
    reason: [...describeAbsent(table), need].join(' '),
    marks: { refuses: toPlaces(absent) },
    groups: againstQuorum(table, {
      label: areDown ? 'Down' : 'No longer vote',
      rows: areDown ? table.down : absent,
    }),
  };
}

/** The liars, and the honest replicas that would prevote in at least one of the attempts. */
function listWilling(table: Table, attempts: readonly Attempt[]): readonly ReplicaId[] {
  const honest = idsOf(table.rows).filter((replica) =>
    attempts.some((attempt) => chooseVoters(table, attempt, 1, [replica]) !== null),
  );
  return withLiars(table, honest);
}

function explainLocks(table: Table, { subject, attempts }: Goal): Obstacle | undefined {
  const willing = listWilling(table, attempts);
  if (willing.length >= table.quorum) return undefined;
  const others = listReplicas(table).filter((id) => !willing.includes(id));
  const locked = idsOf(table.rows.filter((row) => isActive(table, row) && others.includes(row.replica)));
  const validRound = attempts.reduce((latest, { proposal }) => Math.max(latest, proposal.validRound), -1);
  const rule =
    validRound === -1
      ? `No leader can show an earlier polka for ${subject}, so line 23 applies, and a lock refuses it.`
      : `A leader can at best show a polka from ${formatRound(table, validRound)}, ` +
        'and line 29 opens no later lock.';
  const sentences = [
    `${withVerb(table, locked, 'is', 'are')} locked${describeLocks(table, locked)}.`,
    rule,
    ...describeAbsent(table),
    `So ${onlyNames(table, willing)} would prevote for it, but a polka needs ${table.quorum}.`,
  ];
  const label = locked.length === others.length ? 'Locked' : 'Locked or gone';
  return {
    argument: 'locks',
    headline: `No, too many replicas would refuse ${subject}.`,
    reason: sentences.join(' '),
    marks: { agrees: toPlaces(willing), refuses: toPlaces(others), rival: toPlaces(locked, 'lock') },
    groups: againstQuorum(table, { label, rows: others }),
  };
}

/** " on X since round 1", as far as the table says the same about all these locks. */
function describeLocks(table: Table, replicas: readonly ReplicaId[]): string {
  const locks = table.rows.filter(({ replica }) => replicas.includes(replica)).map(({ lock }) => lock);
  const value = findCommon(locks.map((lock) => lock?.value));
  const round = findCommon(locks.map((lock) => lock?.round));
  return (
    (value === undefined ? '' : ` on ${value}`) +
    (typeof round !== 'number' ? '' : ` since ${formatRound(table, round)}`)
  );
}

function findCommon<T>(cells: readonly T[]): T | undefined {
  const [first] = cells;
  return first !== UNKNOWN && cells.every((cell) => cell === first) ? first : undefined;
}

function explainLastRound({ table, histories }: Search): Obstacle | undefined {
  const anyPolka = { count: 0, isMetBy: () => true };
  if (histories.some((history) => choosePaths(table, history, anyPolka) !== null)) return undefined;
  const locked = idsOf(table.rows.filter(({ lock }) => lock !== null));
  return {
    argument: 'round-decides',
    headline: 'No, there will be no further round.',
    reason:
      'A replica leaves a round only with the PRECOMMITs of a quorum (line 47). So many replicas have ' +
      'precommitted the same value that these PRECOMMITs would decide it (line 49).',
    marks: { rival: toPlaces(locked, 'lock') },
    groups: againstQuorum(table, { label: 'Precommitted', rows: locked }),
  };
}

/** No polka can have followed a lock from the last round, so that lock is also the valid value. */
function findValidValue({ maxRound }: Table, { lock, valid }: Row): string | undefined {
  return lock?.round === maxRound && lock.value !== UNKNOWN ? lock.value : valid?.value;
}

/** Who would refuse the values even if they were proposed, without a valid round. */
function describeRefusers(table: Table, values: readonly string[]): string {
  const refusers = table.rows.filter((row) => {
    const lock = knownPolka(row.lock);
    return (
      isActive(table, row) && values.every((value) => !lockAllows(table, lock, { value, validRound: -1 }))
    );
  });
  if (refusers.length === 0) return '';
  return ` Without a later polka, ${table.names(idsOf(refusers))} would refuse it anyway (line 23).`;
}

function explainNoProposal(table: Table, { values, subject, leader }: Goal): Obstacle {
  const active = idsOf(table.rows.filter((row) => isActive(table, row)));
  const leaders = leader === undefined ? active : [leader];
  const names = table.names(leaders);
  if (leader !== undefined && !active.includes(leader)) {
    return {
      argument: 'no-proposal',
      headline: `No, ${names} proposes nothing.`,
      reason: `${names} leads that round, but has decided and moved on to the next height.`,
      marks: { refuses: toPlaces(leaders) },
      groups: againstQuorum(table, { label: 'Has decided', rows: leaders }),
    };
  }
  const rows = table.rows.filter(({ replica }) => leaders.includes(replica));
  const value = findCommon(rows.map((row) => findValidValue(table, row)));
  const held = value === undefined ? 'a different valid value' : `the valid value ${value}`;
  return {
    argument: 'valid-value',
    headline:
      leader === undefined ? `No, nobody would propose ${subject}.` : `No, ${names} would not propose it.`,
    reason:
      `${withVerb(table, leaders, 'has', 'have')} ${held}. An honest leader proposes its valid value again ` +
      '(line 16), and a replica prevotes only for what the leader proposes.' +
      describeRefusers(table, values),
    marks: { rival: toPlaces(leaders, 'valid') },
    groups: againstQuorum(table, { label: leader === undefined ? 'May lead' : 'Leads', rows: leaders }),
  };
}

/** Enough replicas could prevote, but not for the same proposal after the same history. */
function explainTooFewPrevotes(table: Table, { subject }: Goal): Obstacle {
  const locked = idsOf(table.rows.filter((row) => row.lock !== null && isActive(table, row)));
  const sentences = [
    `We tried every history that fits the table, and every proposal of ${subject} that can follow it.`,
    ...describeAbsent(table),
    `Each time, so many of ${table.names(locked)} are locked against it (lines 23 and 29) that fewer than ` +
      `${table.quorum} replicas prevote for it.`,
  ];
  return {
    argument: 'too-few-prevotes',
    headline: `No, too many replicas would refuse ${subject}.`,
    reason: sentences.join(' '),
    marks: { rival: toPlaces(locked, 'lock') },
    groups: againstQuorum(table, { label: 'May be locked', rows: locked }),
  };
}

export function explainNoOldDecision(search: Search, value: string): Obstacle {
  const { table } = search;
  const goal = { values: [value], subject: formatValue(table, value) };
  return explainDecision(table, goal) ?? explainNoDecider(search, value) ?? explainPrecommits(search, value);
}

function explainNoDecider(search: Search, value: string): Obstacle | undefined {
  const { table } = search;
  const honest = idsOf(table.rows);
  const plan = planOldDecision(search, value, honest);
  if (plan === null) return undefined;
  const round = plan.decisions.at(-1)?.round ?? 0;
  const voters = plan.paths.filter(({ steps }) => steps[round]?.precommit === value);
  return {
    argument: 'not-decided',
    headline: 'No, the table says so.',
    reason:
      `A quorum may have precommitted ${value} in ${formatRound(table, round)}, ` +
      'but nobody has decided it.',
    marks: { refuses: toPlaces(honest, 'decision') },
    groups: [
      { label: `May have precommitted ${value}`, value, rows: withLiars(table, idsOf(voters)) },
      { label: `Have not decided ${value}`, rows: honest },
    ],
  };
}

function explainPrecommits({ table, histories }: Search, value: string): Obstacle {
  const needed = decisionQuorum(table);
  const candidates = histories.flatMap(({ polkas, options }) =>
    findPolkaRounds(polkas, value).map((round) => {
      const paths = options.flatMap(
        (own) => own.find(({ steps }) => steps[round]?.precommit === value) ?? [],
      );
      return withLiars(table, idsOf(paths));
    }),
  );
  const voters = candidates.reduce((a, b) => (b.length > a.length ? b : a), table.liars);
  const group = { label: `May have precommitted ${value}`, value, rows: voters };
  const marks = { agrees: toPlaces(voters) };
  if (voters.length < needed) return { ...describeTooFewPrecommits(table, value, voters), marks };
  const staysBehind = isPlanted(table, 'current-round-only') ? ', and a replica that stays there' : '';
  return {
    argument: 'later-polka',
    headline: 'No, a later polka rules it out.',
    reason:
      `A decision needs ${needed} PRECOMMITs from one round${staysBehind}. With so many replicas locked ` +
      `on ${value}, the later polkas that the table needs could not have come about.`,
    marks,
    groups: againstQuorum(table, group),
  };
}
