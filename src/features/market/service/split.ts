/** Finds the command at which the ledgers of a market went apart, and what the replicas saw differently. */

import { isRefusal } from '../../../assembly/assemble.ts';
import { moreThanTwoThirds } from '../../../core/kernel/cluster.ts';
import type { Broken } from '../../../session/frames/frame.ts';
import type { LoggedExecution } from '../../../session/history/work-log.ts';
import type { RecordedRun } from '../../../session/run/on-disk.ts';
import { type LedgerSplit, type MarketDifference, marketDifferences } from '../model/difference.ts';
import { larger } from '../model/pricing/fixed-point.ts';
import { splitWords } from '../text/split.ts';
import { readMarket } from './read-market.ts';
import { marketState, pricerOf } from './state.ts';

/** What the states tell. To read them, a part of the run may have to be simulated again. */
const known = new WeakMap<LoggedExecution, Pick<LedgerSplit, 'cause' | 'moved'>>();

/**
 * The alarm with the story of the split. If enough replicas can still agree on a wrong ledger, an alarm about
 * that ledger says more.
 */
export function explainSplit(run: RecordedRun, cursor: number, broken: Broken): Broken {
  const split = splitAt(run, cursor);
  if (split === null) return broken;
  const fewer = Math.min(split.accepted.length, split.refused.length);
  const canAgree = run.assembly.plan.replicas - fewer >= split.needed;
  if (canAgree && broken.property.startsWith('ledger/')) return broken;
  const { template: _template, ...alarm } = broken;
  return { ...alarm, ...splitWords(split, broken) };
}

/** Null while all ledgers are equal, and if no command was refused by a part of the replicas only. */
export function splitAt(run: RecordedRun, cursor: number): LedgerSplit | null {
  const { engine, application, plan } = run.assembly;
  const { work } = run.recording.log;
  const verdict = engine.state.monitor.verdicts(() => null).find(({ property }) => property === 'state-root');
  if (verdict?.verdict !== 'violated' || (verdict.event ?? cursor) >= cursor) return null;
  const executions = work.executions.slice(0, work.executionsUpTo(cursor));
  // A replica that was outvoted may execute the slot once more.
  const last = new Map(
    executions.flatMap((entry) => (entry.slot === verdict.slot ? [[entry.replica, entry]] : [])),
  );
  const done = [...last.values()].sort((a, b) => a.replica - b.replica);
  const refuses = ({ receipts }: LoggedExecution, place: number) =>
    isRefusal(application, receipts?.[place] ?? '');
  const places = done[0]?.receipts?.map((_, place) => place) ?? [];
  const place = places.find((at) => new Set(done.map((execution) => refuses(execution, at))).size === 2);
  if (place === undefined) return null;
  const accepted = done.filter((execution) => !refuses(execution, place));
  const refused = done.filter((execution) => refuses(execution, place));
  const [yes, no] = [accepted[0] as LoggedExecution, refused[0] as LoggedExecution];
  const command = application.readOperation(no.commands[place]?.operation ?? '');
  const sides =
    known.get(no) ?? compareExecutions(run, Object.values(command?.row ?? {}).map(String), yes, no);
  known.set(no, sides);
  return {
    command: command?.text ?? '',
    accepted: accepted.map(({ replica }) => replica),
    refused: refused.map(({ replica }) => replica),
    reason: application.readReceipt(no.receipts?.[place] ?? '')?.reason ?? '',
    ...sides,
    needed: moreThanTwoThirds(plan.replicas),
  };
}

/** @param named the accounts and options in the command: a different view of them is the cause */
function compareExecutions(
  run: RecordedRun,
  named: readonly string[],
  yes: LoggedExecution,
  no: LoggedExecution,
): Pick<LedgerSplit, 'cause' | 'moved'> {
  const views = differences(run, [yes, yes.cursor - 1], [no, no.cursor - 1]);
  const cause = views.find(({ about }) => named.includes(about)) ?? null;
  const cash = differences(run, [yes, yes.cursor], [no, no.cursor]).filter(({ kind }) => kind === 'cash');
  const [more, less] = [1n, -1n].map((sign) =>
    cash.reduce((sum, { mine, theirs }) => sum + larger(0n, sign * (mine - theirs)), 0n),
  ) as [bigint, bigint];
  return { cause, moved: more > less ? more : less };
}

type Moment = readonly [at: Pick<LoggedExecution, 'replica' | 'slot'>, cursor: number];

/** Where the markets of two replicas differ, each at its own moment. */
function differences({ recording, assembly }: RecordedRun, ...moments: [Moment, Moment]): MarketDifference[] {
  const [mine, theirs] = moments.map(([{ replica, slot }, cursor]) => {
    const state = recording.stateAt(replica, cursor);
    return state && readMarket(marketState(state.application, slot, pricerOf(assembly, replica)), null);
  });
  return mine && theirs ? [...marketDifferences(mine, theirs)] : [];
}
