/**
 * Arguments that no history ends in a table. Each holds by itself, and none is used if its rule is dropped.
 */

import { joinWithAnd } from '../../../../../core/text/names.ts';
import type { ReplicaId, View } from '../../../../../protocols/kit/index.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import { type Explanation, type Place, UNKNOWN } from '../../../model/situation.ts';
import { dissentNeeded } from '../search/demands.ts';
import { addOtherRounds } from '../search/other-rounds.ts';
import { lockAllows } from '../search/paths.ts';
import {
  COLUMNS,
  decisionQuorum,
  decisionsBind,
  findPlaces,
  fits,
  formatRound,
  hasDecided,
  idsOf,
  knownDecision,
  knownPolka,
  leaderOf,
  listRounds,
  maxPolkas,
  type Polka,
  precommitsNeeded,
  prevotesNeeded,
  type Row,
  type Table,
  toPlaces,
} from '../table.ts';
import { againstQuorum, describeTooFewPrecommits, twoQuorums, withLiars, withVerb } from '../wording.ts';
import { describePlaces, type Refutation } from './clash.ts';

/** A polka that the table names, and its cell. */
type NamedPolka = Polka & { readonly place: Place };

/** An argument that holds for runs of any length. */
export function findArgument(table: Table): Explanation | undefined {
  const wide = addOtherRounds(table);
  const refutation = listRefutations(wide).find(Boolean);
  if (refutation === undefined) return undefined;
  const { clash, reason, ...argument } = refutation;
  const stated = `The table says that ${describePlaces(wide, clash)}.`;
  return { answer: 'no', ...argument, reason: `${stated} ${reason}`, marks: { clash } };
}

function listRefutations(table: Table): readonly (Refutation | undefined)[] {
  const polkas = listPolkas(table);
  const decided = table.rows.filter(hasDecided);
  return [
    ...table.rows.map((row) => refuteRow(table, row)),
    ...listRounds(table.maxRound).map((round) => refuteTwoPolkas(table, round)),
    refuteTwoDecisions(table),
    ...decided.map(({ decision, decisionRound }) => refuteDecision(table, decision, decisionRound)),
    ...polkas.map((polka) => refutePolka(table, polka)),
    ...polkas.map((polka) => refuteLaterRound(table, polka)),
  ];
}

function listPolkas(table: Table): readonly NamedPolka[] {
  const polkas = table.rows.flatMap((row) =>
    (['lock', 'valid', 'decision'] as const).flatMap((kind) => {
      // Liars that can decide by themselves need no polka.
      if (kind === 'decision' && precommitsNeeded(table) <= 0) return [];
      const polka = kind === 'decision' ? knownDecision(row) : knownPolka(row[kind]);
      return polka === null ? [] : { ...polka, place: { row: row.replica, column: COLUMNS[kind] } };
    }),
  );
  return polkas.toSorted((a, b) => a.round - b.round);
}

function refuteRow(table: Table, row: Row): Refutation | undefined {
  const { replica } = row;
  const name = table.names([replica]);
  const clash = [...toPlaces([replica], 'lock'), ...toPlaces([replica], 'valid')];
  const values = [...table.values, table.newValue];
  const all = [
    null,
    ...listRounds(table.maxRound).flatMap((round) => values.map((value) => ({ value, round }))),
  ];
  const locks = all.filter((held) => fits(row.lock, held));
  const valids = all.filter((held) => fits(row.valid, held));
  if (locks.some((lock) => valids.includes(lock))) return undefined;
  if (isPlanted(table, 'late-polka-ignored')) {
    const reason = `Late polkas are lost, so ${name} sets its valid value only together with its lock.`;
    return { argument: 'late-polka', headline: 'No, its valid value must be its lock.', reason, clash };
  }
  if (locks.some((lock) => valids.some((valid) => (valid?.round ?? -1) > (lock?.round ?? -1))))
    return undefined;
  return {
    argument: 'lock-is-valid',
    headline: 'No, a lock also sets the valid value.',
    reason:
      `When ${name} locks a value, that value becomes its valid value (lines 36 to 43). ` +
      'Only the polka of a later round can replace it.',
    clash,
  };
}

function refuteTwoPolkas(table: Table, round: View): Refutation | undefined {
  const polkas = listPolkas(table).filter((polka) => polka.round === round);
  const values = [...new Set(polkas.map(({ value }) => value))];
  const [first = '', second = ''] = values;
  if (values.length <= maxPolkas(table, round) || prevotesNeeded(table) <= 0) return undefined;
  const clash = polkas.map(({ place }) => place);
  const need = `${joinWithAnd(values)} each need a polka in ${formatRound(table, round)}`;
  if (values.length * prevotesNeeded(table) <= table.rows.length) {
    const leader = table.names([leaderOf(table, round)]);
    const reason = `${need}, and its proposal. But ${leader} leads that round, and proposes only one value.`;
    return { argument: 'one-proposal', headline: 'No, an honest leader proposes one value.', reason, clash };
  }
  const count = values.length === 2 ? 'two' : 'so many';
  const voters = polkas.filter(({ value }) => value === first).map(({ place }) => place.row);
  const toGroup = (value: string) => ({ label: `A polka for ${value}`, value });
  return {
    argument: 'one-polka',
    headline: `No, ${formatRound(table, round)} cannot have ${count} polkas.`,
    reason:
      `${need}, which takes the PREVOTEs of ${table.quorum} of the ${table.replicas} replicas. ` +
      'Some honest replica would have had to prevote twice.',
    clash,
    ...(values.length === 2 && { groups: twoQuorums(table, toGroup(first), toGroup(second), voters) }),
  };
}

function refuteTwoDecisions(table: Table): Refutation | undefined {
  const decided = table.rows.filter(hasDecided);
  const [first, second] = new Set(decided.map(({ decision }) => decision));
  if (first === undefined || second === undefined || !decisionsBind(table)) return undefined;
  const toGroup = (value: string) => ({ label: `Precommitted ${value}`, value });
  return {
    argument: 'agreement',
    headline: 'No, only one value can be decided.',
    reason:
      `Both ${first} and ${second} need the PRECOMMITs of a quorum. The honest members of the earlier ` +
      'quorum are locked, and every polka in that round or a later one needs one of them.',
    clash: toPlaces(idsOf(decided), 'decision'),
    groups: twoQuorums(table, toGroup(first), toGroup(second)),
  };
}

/** A replica that precommits is locked from that round, until it locks again in a later one. */
function mayHavePrecommitted(table: Table, { lock }: Row, polka: Polka): boolean {
  if (isPlanted(table, 'lock-forgotten') && (lock === null || fits(lock, null))) return true;
  if (lock === null) return false;
  const latest = lock.round === UNKNOWN ? table.maxRound : lock.round;
  return latest > polka.round || fits(lock, polka);
}

function refuteDecision(table: Table, value: string, stated?: View): Refutation | undefined {
  const needed = decisionQuorum(table);
  const rounds = stated === undefined ? listRounds(table.maxRound) : [stated];
  const candidates = rounds.map((round) => {
    const honest = table.rows.filter((row) => mayHavePrecommitted(table, row, { value, round }));
    return { round, voters: withLiars(table, idsOf(honest)) };
  });
  const decisions = findPlaces(table, value, 'decision');
  const latest = candidates.findLast(({ voters }) => voters.length >= needed);
  if (latest === undefined) {
    const { voters } = candidates.reduce((a, b) => (b.voters.length > a.voters.length ? b : a));
    const others = idsOf(table.rows).filter((id) => !voters.includes(id));
    const clash = [...decisions, ...toPlaces(others, 'lock')];
    const when = stated === undefined ? undefined : formatRound(table, stated);
    return { ...describeTooFewPrecommits(table, value, voters, when), clash };
  }
  const rival = listPolkas(table).findLast((polka) => polka.value !== value && polka.round >= latest.round);
  if (rival === undefined || !decisionsBind(table)) return undefined;
  const isExact = stated !== undefined || table.firstRound + latest.round === 0;
  const when = `${formatRound(table, latest.round)}${isExact ? '' : ' at the latest'}`;
  return {
    argument: 'decision-locks',
    headline: `No, the decision for ${value} rules out the polka for ${rival.value}.`,
    reason:
      `A quorum must have precommitted ${value} in ${when}. Its honest members are locked on ${value}, and ` +
      `every polka needs one of them. So ${rival.value} cannot have a polka ` +
      `in ${formatRound(table, rival.round)}.`,
    clash: [...decisions, rival.place],
    groups: twoQuorums(
      table,
      { label: `Precommitted ${value}`, value },
      { label: `A polka for ${rival.value}`, value: rival.value },
      latest.voters,
    ),
  };
}

/** The latest valid round that a proposal of this value can name. */
function findValidRound(table: Table, { value, round }: Polka): View {
  const leader = table.rows.find(({ replica }) => replica === leaderOf(table, round));
  if (leader === undefined && isPlanted(table, 'polka-unchecked')) return round - 1;
  if (leader !== undefined && isPlanted(table, 'new-value-always')) return -1;
  if (leader?.valid === null && !isPlanted(table, 'lock-forgotten')) return -1;
  const held = knownPolka(leader?.valid ?? null);
  if (held !== null && held.round < round) return held.round;
  return listRounds(round - 1).findLast((earlier) => mayHavePolka(table, { value, round: earlier })) ?? -1;
}

function mayHavePolka(table: Table, polka: Polka): boolean {
  const { value, round } = polka;
  const hasRival = listPolkas(table).some((other) => other.round === round && other.value !== value);
  if (hasRival && 2 * prevotesNeeded(table) > table.rows.length) return false;
  return prevotesNeeded(table) <= 0 || refutePolka(table, polka) === undefined;
}

/** A lock or a valid value from an earlier round was already there when the polka's round began. */
function refutePolka(table: Table, polka: Polka): Refutation | undefined {
  const { value, round } = polka;
  const places = listPolkas(table)
    .filter((named) => named.value === value && named.round === round)
    .map(({ place }) => place);
  const validRound = findValidRound(table, polka);
  const refusers = table.rows.filter((row) => {
    const lock = knownPolka(row.lock);
    return lock !== null && lock.round < round && !lockAllows(table, lock, { value, validRound });
  });
  if (table.replicas - refusers.length < table.quorum)
    return describeLocks(table, polka, idsOf(refusers), places);
  return refuteProposal(table, polka, places);
}

function refuteProposal(
  table: Table,
  { value, round }: Polka,
  places: readonly Place[],
): Refutation | undefined {
  const leader = table.rows.find(({ replica }) => replica === leaderOf(table, round));
  if (leader === undefined || isPlanted(table, 'new-value-always')) return undefined;
  const kind = (['valid', 'lock'] as const).find(
    (each) => (knownPolka(leader[each])?.round ?? round) < round,
  );
  const held = kind && knownPolka(leader[kind]);
  if (!held || held.value === value) return undefined;
  // After its lock, the leader may have seen another polka too late to lock it.
  const between = listRounds(round - 1).slice(held.round + 1);
  if (kind === 'lock' && between.some((earlier) => mayHavePolka(table, { value, round: earlier })))
    return undefined;
  const name = table.names([leader.replica]);
  const past =
    kind === 'valid'
      ? `has had the valid value ${held.value} since ${formatRound(table, held.round)}`
      : `its lock from ${formatRound(table, held.round)} made ${held.value} its valid value`;
  return {
    argument: 'valid-value',
    headline: `No, ${name} would not have proposed ${value}.`,
    reason:
      `${name} leads ${formatRound(table, round)}, and ${past}. A leader proposes its valid value ` +
      `(line 16), so ${value} cannot have a polka in ${formatRound(table, round)}.`,
    clash: [...toPlaces([leader.replica], kind), ...places],
  };
}

function describeLocks(
  table: Table,
  { value, round }: Polka,
  refusers: readonly ReplicaId[],
  places: readonly Place[],
): Refutation {
  return {
    argument: 'locks',
    headline: `No, too many locks stand against ${value}.`,
    reason:
      `${withVerb(table, refusers, 'was', 'were')} locked on something else ` +
      `when ${formatRound(table, round)} began. ` +
      `Such a lock refuses ${value} (line 23), unless the leader shows a polka for ${value} from the ` +
      'round of the lock or a later one (line 29). The leader had none, and the other replicas are ' +
      `fewer than the ${table.quorum} that a polka needs.`,
    clash: [...toPlaces(refusers, 'lock'), ...places],
    groups: againstQuorum(table, { label: `Locked against ${value}`, rows: refusers }),
  };
}

function refuteLaterRound(table: Table, { value, round }: Polka): Refutation | undefined {
  const lockers = table.rows.filter(({ lock }) => lock?.value === value && lock.round === round);
  const later = listPolkas(table).find((polka) => polka.round > round);
  if (later === undefined || table.rows.length - lockers.length >= dissentNeeded(table)) return undefined;
  return {
    argument: 'round-decides',
    headline: `No, ${formatRound(table, round)} can only end with a decision.`,
    reason:
      `${table.names(idsOf(lockers))} have precommitted ${value} in ${formatRound(table, round)}. ` +
      'A replica leaves a round only with the PRECOMMITs of a quorum (line 47), ' +
      `and here these would decide ${value}. ` +
      `So ${formatRound(table, later.round)} has no polka.`,
    clash: [...toPlaces(idsOf(lockers), 'lock'), later.place],
  };
}
