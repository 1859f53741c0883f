/** The arguments that an entry cannot be lost, or can never be committed, however the open logs go on. */

import { plural } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import type { Explanation } from '../../model/situation.ts';
import { argue, besideMajority } from './arguments.ts';
import { mayCatchUp, type Search } from './cases.ts';
import { compareLogs, conflicts, entriesOf, type Log, logOf, startsWith } from './logs.ts';
import { findContenders } from './loss.ts';
import { appendAsLeaders, entryName, inWords, possibleHolders, type Table, upReplicas } from './table.ts';

/** Every future leader's log is at least as up to date as `bound`, because it needs a vote of these rows. */
interface Barrier {
  readonly rows: readonly ReplicaId[];
  readonly bound: Log;
}

export function explainNoMajorityUp(table: Table): Explanation | undefined {
  const { absent, needed } = table.voting;
  if (upReplicas(table).length >= needed) return undefined;
  return argue(table, {
    argument: 'down',
    headline: 'No, too many replicas are down.',
    reason:
      `An election or a commit needs ${inWords(needed, 'replica')}. Nothing can change while ` +
      `${table.name(...absent)} ${plural(absent.length, 'is', 'are')} down.`,
    groups: besideMajority(table, 'Down', absent),
  });
}

export function explainSafety(table: Table, entry: Log, search: Search): Explanation | undefined {
  const stuck = explainNoMajorityUp(table);
  if (stuck !== undefined) return stuck;
  const up = upReplicas(table);
  if (up.every((id) => startsWith(logOf(table.logs, id), entry))) {
    return argue(table, {
      argument: 'stored-everywhere',
      headline: `No, every replica ${up.length < table.logs.length ? 'that is up ' : ''}stores it.`,
      reason: 'Whoever is elected has the entry, and a leader never overwrites an entry that it has.',
      groups: besideMajority(table, 'Store the entry', up),
    });
  }
  const hasEntry = (log: Log): boolean => startsWith(log, entry);
  const headline = 'No, every future leader will have it.';
  const barrier = findBarrier(table, hasEntry, hasEntry, search);
  if (barrier !== undefined) {
    return argue(table, {
      argument: 'leader-completeness',
      headline,
      reason: describeBarrier(table, barrier, 'without the entry'),
      groups: besideMajority(table, 'Refuse a log without it', barrier.rows),
    });
  }
  const committed = table.committed.find(hasEntry);
  return committed && explainByCommit(table, committed, headline, 'That includes this entry.');
}

export function explainDoom(table: Table, entry: Log, search: Search): Explanation | undefined {
  const stuck = explainNoMajorityUp(table);
  if (stuck !== undefined) return stuck;
  const holders = possibleHolders(table, entry);
  if (holders.every((id) => table.voting.absent.includes(id))) {
    return argue(table, {
      argument: 'down',
      headline: 'No, every replica that stores it is down.',
      reason: `Only a leader that stores the entry can commit it, and ${table.name(...holders)} cannot lead.`,
      groups: besideMajority(table, 'May store the entry', holders),
    });
  }
  const isRival = (log: Log): boolean => conflicts(log, entry);
  const headline = 'No, no future leader will have it.';
  const barrier = findBarrier(table, (log) => !startsWith(log, entry), isRival, search);
  if (barrier !== undefined) {
    return argue(table, {
      argument: 'never-elected',
      headline,
      reason: describeBarrier(table, barrier, 'with the entry'),
      groups: besideMajority(table, 'Refuse a log with it', barrier.rows),
    });
  }
  const committed = table.committed.find(isRival);
  return committed && explainByCommit(table, committed, headline, 'No log can hold both entries.');
}

export function explainByCommit(table: Table, committed: Log, headline: string, result: string): Explanation {
  return argue(table, {
    argument: 'commit-rule',
    headline,
    reason:
      `Your facts show that ${entryName(table, committed)} is committed, so every future ` +
      `leader has the log up to there (Leader Completeness). ${result}`,
    groups: besideMajority(
      table,
      `May store ${entryName(table, committed)}`,
      possibleHolders(table, committed),
    ),
  });
}

function describeBarrier(table: Table, { rows, bound }: Barrier, losers: string): string {
  const { name, voting } = table;
  const majority = voting.absent.length > 0 ? 'Every majority that is up' : 'Every majority';
  return (
    `${majority} includes ${rows.length > 1 ? 'one of ' : ''}${name(...rows)}, whose ` +
    `${plural(rows.length, 'log')} will always end with ${entryName(table, bound)} or something newer. ` +
    `Any log ${losers} is older than that, so it cannot win.`
  );
}

/**
 * A barrier that only logs with some property can pass.
 * @param hasProperty tests a whole log
 * @param impliesProperty tests whether every log that begins this way has it
 */
function findBarrier(
  table: Table,
  hasProperty: (log: Log) => boolean,
  impliesProperty: (start: Log) => boolean,
  search: Search,
): Barrier | undefined {
  const { logs, voting } = table;
  const up = upReplicas(table);
  const appended = appendAsLeaders(table);
  if (!up.some((id) => table.open.includes(id))) {
    const contenders = findContenders(logs, voting);
    const rows = [...contenders.rows, ...findContenders(appended, voting).rows];
    return rows.every((id) => hasProperty(logOf(logs, id))) ? contenders : undefined;
  }
  if (!voting.comparesLogs) return undefined;
  for (const bound of entriesOf(logs).filter(impliesProperty).toReversed()) {
    const rows = up.filter((id) => startsWith(logOf(logs, id), bound));
    const others = up.filter((id) => !rows.includes(id));
    if (others.length >= voting.needed) continue;
    if (others.some((id) => compareLogs(logOf(appended, id), bound) >= 0)) continue;
    const overtaking = {
      isWanted: (log: Log) => !startsWith(log, bound),
      isNewEnough: (log: Log) => compareLogs(log, bound) >= 0,
    };
    if (!others.some((id) => mayCatchUp(table, id, overtaking, search))) return { rows, bound };
  }
  return undefined;
}
