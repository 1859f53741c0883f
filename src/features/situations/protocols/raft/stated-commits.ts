/** Keeps only the cases that fit sentences such as "Entry 2 is committed", which name no replica. */
import { refuteOutcome, type StatedOutcome } from '../../model/outcomes.ts';
import type { Explanation } from '../../model/situation.ts';
import { listCases, type Search, supposeCommitted } from './cases.ts';
import { objectToCommit } from './commit-rule.ts';
import { explainCase, type Problem } from './decide.ts';
import { entriesOf, type Log, logOf } from './logs.ts';
import { ANY, type Table } from './table.ts';

/** Returns a "no" if no case is left. */
export function applyOutcomes(problem: Problem, outcomes: readonly StatedOutcome[]): Problem | Explanation {
  const { table, search } = problem;
  const [example] = problem.cases;
  if (example === undefined || outcomes.length === 0) return problem;
  const [conflict] = outcomes.flatMap((outcome) => refuteDenial(table, outcome) ?? []);
  if (conflict !== undefined) return conflict;
  const commitsNoMore = outcomes.some(({ isDenied }) => isDenied);
  const all = problem.cases.map((supposed) => ({ ...supposed, commitsNoMore }));
  const [last] = outcomes.filter(({ isDenied }) => !isDenied).sort((a, b) => indexOf(b) - indexOf(a));
  if (last === undefined) return { ...problem, cases: all };
  search.reliesOn(table, 'commit-rule');
  const cases = all.flatMap((supposed) => [...supposeIndex(supposed, indexOf(last), search)]);
  if (cases.length > 0 || search.doubt !== undefined) return { ...problem, cases };
  return explainCase(table, example, explainUncommitted(example, last));
}

function indexOf({ column = 0 }: StatedOutcome): number {
  return column + 1;
}

function entriesAt({ logs }: Table, index: number): readonly Log[] {
  return entriesOf(logs).filter(({ length }) => length === index);
}

function refuteDenial({ commits, offset, name }: Table, outcome: StatedOutcome): Explanation | undefined {
  const row = commits.findIndex((commit) => (commit ?? 0) >= indexOf(outcome));
  if (!outcome.isDenied || outcome.verb !== 'committed' || row < 0) return undefined;
  const reason = `It says that ${name(row)} has commit index ${(commits[row] ?? 0) + offset}.`;
  return refuteOutcome(outcome, { reason, marks: { clash: [{ row, detail: 'commit' }] } });
}

/** If the table shows entries at this index, the user means one of those. */
function* supposeIndex(table: Table, index: number, search: Search): Generator<Table> {
  const shown = entriesAt(table, index);
  for (const entry of shown) yield* supposeCommitted(table, entry, Number.POSITIVE_INFINITY, search);
  if (shown.length > 0) return;
  // An entry that the table does not show needs a majority of open logs, which includes one of these.
  const short = table.open.filter((row) => logOf(table.logs, row).length < index);
  for (const row of short.slice(table.voting.needed - 1)) {
    const padded = Array.from({ length: index }, (_, at) => logOf(table.logs, row)[at] ?? ANY);
    for (const longer of listCases({ ...table, logs: table.logs.with(row, padded) }, search))
      yield* supposeIndex(longer, index, search);
  }
}

function explainUncommitted(table: Table, outcome: StatedOutcome): Explanation {
  const objections = entriesAt(table, indexOf(outcome)).flatMap(
    (entry) => objectToCommit(table, entry) ?? [],
  );
  const reasons = objections.map(({ reason }) => reason).join(' ');
  return refuteOutcome(outcome, {
    reason: reasons || 'No history that ends in these logs has this entry on a majority.',
    marks: { clash: objections.flatMap(({ clash }) => clash) },
  });
}
