/**
 * The requests of a planned run. Each has a client of its own, and reaches only the replicas that need it.
 */
import { transfer } from '../../../../core/scenario/builders.ts';
import type { ReplicaId, View } from '../../../../protocols/kit/index.ts';
import type { PbftState } from '../../../../protocols/pbft/state.ts';
import type { RunDriver } from '../../model/solver.ts';
import type { Plan } from './plan.ts';
import { listReplicas, NULL, type Table, unusedName } from './table.ts';

/** A request that only starts timers. The user's names have no spaces, so they differ from it. */
export const TIMER_REQUEST = 'for timers';

/** A plan while it is played. */
export interface Playback {
  readonly table: Table;
  readonly plan: Plan;
  readonly driver: RunDriver<PbftState>;
  /** By client. */
  readonly requests: readonly string[];
  readonly submitted: Set<string>;
  /** By view: the slot that its later request got. */
  readonly laterSlots: Map<View, number>;
}

/** The request that is prepared in a later slot in this view, so that slot 1 becomes a gap. */
export function laterRequest(view: View): string {
  return `later in view ${view}`;
}

export function listRequests(table: Table, plan: Plan): readonly string[] {
  const proposals = plan.flatMap((view) => view.proposals);
  const values = [...table.values, ...proposals.map(({ value }) => value)].filter((value) => value !== NULL);
  const later = proposals.flatMap(({ kind, report }) =>
    kind === 'gap' && report ? laterRequest(report.view) : [],
  );
  return [...new Set([...values, ...later, TIMER_REQUEST])];
}

/** The names that the run shows. A request that only serves the plan gets an unused letter. */
export function nameRequests(table: Table, requests: readonly string[]): string[] {
  const replicas = listReplicas(table).map((id) => table.names([id]));
  const names: string[] = [];
  for (const request of requests)
    names.push(request.includes(' ') ? unusedName([...names, ...replicas]) : request);
  return names;
}

/** How the command `say` names a request or its digest. */
export function requestName({ requests }: Playback, value: string): string | null {
  return value === NULL ? null : `c${requests.indexOf(value)}/1`;
}

/** A client first asks R0, and reaches the others by retrying. */
export function sendRequest(run: Playback, value: string, receivers: readonly ReplicaId[]): void {
  const { driver, submitted } = run;
  if (receivers.length === 0) return;
  const client = run.requests.indexOf(value);
  const isNew = !submitted.has(value);
  submitted.add(value);
  if (isNew) driver.give({ do: 'submit', client, row: transfer(client + 1, client + 2, '10') });
  if (!isNew || receivers.some((id) => id !== 0)) driver.give({ do: 'retry', client });
  driver.round(({ from, to, message }) =>
    message.type !== 'REQUEST' || (from === `c${client}` && receivers.some((id) => id === to))
      ? 'deliver'
      : 'drop',
  );
}
