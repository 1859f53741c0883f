/** Turns planned terms into a script: the options of its run, its commands, and the check at its end. */

import type { RaftState } from '../../../../protocols/raft/state.ts';
import { ROUND_MS, type RunDriver, type RunScript, type RunView } from '../../model/solver.ts';
import { planCampaigns } from './campaigns.ts';
import { nameValues } from './commands.ts';
import type { History } from './commit-plan.ts';
import { type Log, type Logs, lastTerm, logOf, type PlannedTerm } from './logs.ts';
import { hasExecuted, hasPlannedVotes, matchesStep, matchesTable, observe } from './outcome.ts';
import { finishHistory, playCampaign, playPayments, playStep, resetCommit, restartLeaders } from './play.ts';
import { type Step, stopsAmongOldEntries, toSteps } from './steps.ts';
import { hasDetails, type Table } from './table.ts';

/** No term of a script takes this long. Election timeouts are longer, so only the script starts elections. */
const TERM_MS = 120 * ROUND_MS;

/** The longest timeout that a scenario allows. */
const MAX_TIMEOUT_MS = 60_000;

interface ScriptGoal {
  /** The logs with which the future begins, if stated leaders first append an entry. */
  readonly start?: Logs;
  /** The terms that answer a follow-up question. Only the last election can be lost. */
  readonly future?: readonly PlannedTerm[];
  /** Some replica must execute this entry. */
  readonly executes?: Log;
}

/** Plays the history that ends in the table, and then the future. */
export function createScript(
  label: string,
  table: Table,
  history: History,
  { start = table.logs, future = [], executes }: ScriptGoal = {},
): RunScript<RaftState> {
  const appends = start.flatMap((log, leader) =>
    log.length > logOf(table.logs, leader).length ? { term: lastTerm(log), leader, logs: start } : [],
  );
  const steps = toSteps(history, [...appends, ...future], table);
  const past = steps.slice(0, history.length);
  const later = steps.slice(history.length);
  const last = later.at(-1);
  const payments = steps.flatMap((step) => step.payments);
  const commands = payments.map(({ command }) => command);
  const replicas = table.logs.map((_, id) => table.name(id));
  const valueNames = commands.some(Boolean) && { names: nameValues(commands, replicas) };
  const clients = 1 + (payments.at(-1)?.client ?? 0);
  const opening = Array.from({ length: clients + 1 }, (_, at) => ({
    account: at + 1,
    asset: 'USD',
    amount: '1000',
  }));
  const { electionMs, heartbeatMs } = chooseTimeouts(steps, table);
  let passedTable = false;
  return {
    label,
    names: { slotOffset: table.offset },
    options: {
      // No snapshot replaces an entry, and no client asks again, before the script ends.
      checkpointInterval: 64,
      clientRetryMs: Math.min(MAX_TIMEOUT_MS, electionMs + durationOf(steps)),
      own: {
        noOp: false,
        electionMs,
        heartbeatMs,
        ...(steps.some(stopsAmongOldEntries) && { entriesPerMessage: 'one' }),
      },
    },
    scenario: { workload: { source: 'inline', opening, commands: [], clients, ...valueNames } },
    play(driver: RunDriver<RaftState>): void {
      playHistory(driver, past, table);
      passedTable = matchesTable(driver, table);
      if (last === undefined) return;
      driver.markStart();
      for (const step of later.slice(0, appends.length)) {
        driver.say(`R${step.leader} still leads, and appends an entry that nobody receives.`);
        playPayments(driver, step);
      }
      restartLeaders(driver, table);
      for (const step of later.slice(appends.length)) playStep(driver, step, step !== last);
    },
    observe: (run, row) => observe(run, row, table),
    confirm(run: RunView<RaftState>): boolean {
      if (!past.every((step) => hasPlannedVotes(run, step))) return false;
      if (executes !== undefined && !hasExecuted(run, executes)) return false;
      return last === undefined ? matchesTable(run, table) : passedTable && matchesStep(run, last);
    },
  };
}

function playHistory(driver: RunDriver<RaftState>, steps: readonly Step[], table: Table): void {
  // Within a term, the candidates that lose go first.
  const all = [...(planCampaigns(steps, table) ?? []), ...steps].sort((a, b) => a.term - b.term);
  for (const next of all) {
    const replica = 'leader' in next ? next.leader : next.candidate;
    if (table.roles[replica] !== null) resetCommit(driver, replica, table);
    if ('leader' in next) playStep(driver, next, !next.keepsCommit);
    else playCampaign(driver, next, table);
  }
  finishHistory(driver, table);
}

function durationOf(steps: readonly Step[]): number {
  return steps.reduce((sum, step) => sum + maxRounds(step) * ROUND_MS, 0);
}

function chooseTimeouts(steps: readonly Step[], table: Table): { electionMs: number; heartbeatMs: number } {
  // Skipping a term takes a timeout, and also a restart for a replica that wins alone.
  const skipMs = ROUND_MS * (table.voting.needed === 1 ? 3 : 1);
  const electionMs = TERM_MS + (steps.at(-1)?.term ?? 0) * skipMs;
  if (!hasDetails(table)) return { electionMs, heartbeatMs: TERM_MS / 3 };
  // A replica may now hear nothing for many terms, or remain leader. No timer may run out by itself.
  const skipped = table.terms.reduce((sum: number, term) => sum + (term ?? 0), 0);
  const heartbeatMs = Math.min(MAX_TIMEOUT_MS / 2, electionMs + durationOf(steps) + skipped * skipMs);
  return { electionMs: 2 * heartbeatMs, heartbeatMs };
}

function maxRounds({ logs, leader, announcements = [] }: Step): number {
  return 12 + 6 * (logOf(logs, leader).length + announcements.length);
}
