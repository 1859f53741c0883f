/** The script of a plan: the settings of its run, and the check that the replicas did what the table says. */

import type { Effect } from '../../../../core/kernel/effect.ts';
import type { TraceEvent } from '../../../../core/kernel/trace.ts';
import { type Digest, type Request, requestDigest } from '../../../../protocols/kit/index.ts';
import { nullDigest, type Proposal } from '../../../../protocols/pbft/messages.ts';
import { isPlanted } from '../../../../protocols/pbft/rules.ts';
import type { PbftState } from '../../../../protocols/pbft/state.ts';
import { LEADS, ROLE } from '../../model/leaders.ts';
import type { ObservedRow, RunScript } from '../../model/solver.ts';
import { formatCell } from './filled.ts';
import type { Plan } from './plan.ts';
import { playPlan } from './play.ts';
import { renumber } from './renumber.ts';
import { listRequests, nameRequests } from './requests.ts';
import {
  BELOW,
  type Cell,
  type Column,
  isOpen,
  isPrimary,
  MAX_VIEWS,
  NULL,
  type Phase,
  type Table,
} from './table.ts';

/** A replica resends after half of its timeout, so this is over twice the length of a planned view. */
const TIMEOUT_MS_PER_VIEW = 400;

/** `later` holds the views that follow the table, in the run of a follow-up question. */
export function createScript(
  label: string,
  table: Table,
  plan: Plan,
  later: readonly Column[] = [],
): RunScript<PbftState> {
  const requests = listRequests(table, plan);
  const timeoutMs = TIMEOUT_MS_PER_VIEW * plan.length;
  const opening = requests.map((_, client) => ({ account: client + 1, asset: 'USD', amount: '100' }));
  return {
    label,
    names: {
      replicas: table.order.map((row) => table.names([row])),
      viewOffset: table.firstView,
      slotOffset: table.slot - 1,
    },
    options: { requestTimeoutMs: timeoutMs, clientRetryMs: timeoutMs },
    scenario: {
      workload: { count: 0, clients: requests.length, opening, names: nameRequests(table, requests) },
    },
    play(driver): void {
      playPlan({ ...renumber(table, plan), driver, requests, submitted: new Set(), laterSlots: new Map() });
    },
    observe: ({ events }, replica) => observeRow(table, readCells(events, requests), replica),
    confirm({ events }): boolean {
      const found = readCells(events, requests);
      const columns = [...table.columns, ...later];
      return table.honest.every((id) =>
        columns.every((column, view) =>
          listTrueCells(table, found.get(`${table.order.indexOf(id)}/${view}`)).includes(
            formatCell(column[id]),
          ),
        ),
      );
    },
  };
}

function observeRow(table: Table, found: ReadonlyMap<string, Cell>, replica: number): ObservedRow {
  const cells = Array.from({ length: MAX_VIEWS }, (_, view) => found.get(`${replica}/${view}`) ?? 'nothing');
  const role = isPrimary(table, table.order[replica] ?? replica) ? 'primary' : 'backup';
  return {
    cells: ['', ...cells.map(formatCell)],
    implied: [[], ...cells.map((cell) => listTrueCells(table, cell))],
    details: { [LEADS]: String(table.firstView + replica), [ROLE]: role },
    leadsEvery: table.replicas,
  };
}

/** All that a table may say about a replica that got exactly this far. */
function listTrueCells(table: Table, found: Cell = 'nothing'): readonly string[] {
  if (typeof found !== 'object') return BELOW;
  const cells = [formatCell(found), ...BELOW.filter((word) => isOpen(word, found.phase))];
  const commitsAtOnce = found.phase === 'prepared' && isPlanted(table, 'no-commit-phase');
  return commitsAtOnce ? [...cells, `committed ${found.value}`] : cells;
}

/** The cells of slot 1, by "replica/view". A replica forgets earlier views, so they come from the trace. */
function readCells(events: readonly TraceEvent[], requests: readonly string[]): ReadonlyMap<string, Cell> {
  const names = new Map<Digest, string | undefined>([[nullDigest, NULL]]);
  const logged = new Map<number, Proposal>();
  const cells = new Map<string, Cell>();
  for (const event of events) {
    if (event.kind === 'client')
      // Clients send only requests.
      for (const { message } of event.sent)
        names.set(requestDigest(message as Request), requests[Number(event.client.slice(1))]);
    if (event.kind !== 'replica') continue;
    for (const effect of event.effects) {
      const phase = toPhase(effect);
      // `logProposal` writes this record.
      if (phase === 'pre-prepared' && effect.kind === 'persist')
        logged.set(event.replica, (effect.value as { proposal: Proposal }).proposal);
      const proposal = logged.get(event.replica);
      if (phase === null || proposal === undefined) continue;
      cells.set(`${event.replica}/${proposal.view}`, { phase, value: names.get(proposal.digest) ?? '' });
    }
  }
  return cells;
}

function toPhase(effect: Effect): Phase | null {
  if (effect.kind === 'persist' && effect.key === 'log/1') return 'pre-prepared';
  if (effect.kind === 'persist' && effect.key === 'prepared/1') return 'prepared';
  return effect.kind === 'cite' && effect.rule === 'pbft/committed' && effect.because.slot === 1
    ? 'committed'
    : null;
}
