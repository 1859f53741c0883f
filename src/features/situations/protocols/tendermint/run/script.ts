/** The script of a plan: the settings of its run, and the check that the replicas did what the table says. */

import type { TraceEvent } from '../../../../../core/kernel/trace.ts';
import {
  type Digest,
  type ReplicaId,
  type Request,
  requestDigest,
} from '../../../../../protocols/kit/index.ts';
import { id } from '../../../../../protocols/tendermint/messages.ts';
import { isPlanted } from '../../../../../protocols/tendermint/rules.ts';
import type { Decision, SavedRound, TendermintState } from '../../../../../protocols/tendermint/state.ts';
import { LEADS } from '../../../model/leaders.ts';
import { UNKNOWN } from '../../../model/situation.ts';
import type { ObservedRow, RunScript } from '../../../model/solver.ts';
import { listOldDecisions, type Plan } from '../search/plan.ts';
import { CURRENT_ROUND, DECISION_ROUND, fits, type Polka, type Table } from '../table.ts';
import type { Playback } from './network.ts';
import { playSequel, playSituation } from './play.ts';
import { renumber } from './renumber.ts';
import { createSchedule } from './schedule.ts';

/** Longer than any planned round, so that no timer runs out by itself. */
const TIMEOUT_MS_PER_ROUND = 250;

interface Holdings {
  readonly lock: Polka | null;
  readonly valid: Polka | null;
  readonly decision: string | null;
  readonly decisionRound?: number;
  readonly round: number;
}

export function createScript(label: string, stated: Table, found: Plan): RunScript<TendermintState> {
  const { table, plan } = renumber(stated, found);
  const { before, after } = createSchedule(table, plan);
  const rounds = [...before, ...after];
  const proposed = rounds.flatMap(({ proposals }) => proposals.map(({ value }) => value));
  const requests = proposed.length === 0 ? [table.newValue] : [...new Set(proposed)];
  const timeoutMs = TIMEOUT_MS_PER_ROUND * (rounds.length + 1);
  const opening = requests.map((_, client) => ({ account: client + 1, asset: 'USD', amount: '100' }));
  const laterValue = plan.laterRound?.proposal.value ?? plan.lateDecision?.value;
  /** The number of events until the situation is reached, if the run goes on from there. */
  let reachedAt: number | undefined;
  return {
    label,
    names: {
      replicas: stated.order.map((row) => stated.names([row])),
      viewOffset: stated.firstRound,
      slotOffset: stated.height - 1,
    },
    options: {
      requestTimeoutMs: timeoutMs,
      clientRetryMs: timeoutMs,
      own: { timeoutProposeMs: timeoutMs, timeoutVotesMs: timeoutMs },
    },
    scenario: { workload: { count: 0, clients: requests.length, opening, names: requests } },
    play(driver): void {
      const run: Playback = {
        table,
        plan,
        driver,
        rounds,
        requests,
        decisions: listOldDecisions(plan),
        pendingRestarts: [],
        dueDecisions: [],
        round: 0,
        isLate: false,
      };
      // Gossip would tell the replicas what the plan hides from them.
      driver.give({ do: 'drop-all', type: 'STATUS' });
      playSituation(run, before);
      if (laterValue !== undefined) {
        driver.markStart();
        reachedAt = driver.events.length;
        playSequel(run, after);
      }
      driver.give({ do: 'lift' });
    },
    observe({ events }, replica): ObservedRow {
      const { lock, valid, decision, decisionRound, round } = readHoldings(
        table,
        events,
        nameDigests(events, requests),
        replica,
      );
      const toCells = (polka: Polka | null): readonly string[] =>
        polka === null ? ['', ''] : [polka.value, String(stated.firstRound + polka.round)];
      return {
        cells: ['', ...toCells(lock), ...toCells(valid), decision ?? ''],
        details: {
          [LEADS]: String(stated.firstRound + replica),
          [CURRENT_ROUND]: String(stated.firstRound + round),
          [DECISION_ROUND]:
            decisionRound === undefined ? 'undecided' : String(stated.firstRound + decisionRound),
        },
        leadsEvery: table.replicas,
      };
    },
    confirm({ events }): boolean {
      const names = nameDigests(events, requests);
      const reachesTable = table.rows.every((row) => {
        const { lock, valid, decision } = readHoldings(table, events.slice(0, reachedAt), names, row.replica);
        const planned = plan.decisions.find(({ replica }) => replica === row.replica)?.value ?? null;
        const decisionFits = decision === planned && [UNKNOWN, decision].includes(row.decision);
        return fits(row.lock, lock) && fits(row.valid, valid) && decisionFits;
      });
      if (!reachesTable || laterValue === undefined) return reachesTable;
      return table.rows
        .filter(({ replica }) => plan.decisions.every((old) => old.replica !== replica))
        .some(({ replica }) => readHoldings(table, events, names, replica).decision === laterValue);
    },
  };
}

function nameDigests(
  events: readonly TraceEvent[],
  requests: readonly string[],
): ReadonlyMap<Digest, string> {
  const names = new Map<Digest, string>();
  for (const event of events) {
    if (event.kind !== 'client') continue;
    const name = requests[Number(event.client.slice(1))] ?? '';
    // Clients send only requests.
    for (const { message } of event.sent) names.set(requestDigest(message as Request), name);
  }
  return names;
}

/** A replica forgets its lock and its round when it decides, so all this comes from the trace. */
function readHoldings(
  table: Table,
  events: readonly TraceEvent[],
  names: ReadonlyMap<Digest, string>,
  replica: ReplicaId,
): Holdings {
  const toPolka = ({ round, digest }: SavedRound['locked']): Polka | null =>
    round === -1 ? null : { value: names.get(digest) ?? '', round };
  let round = 0;
  let held: Pick<Holdings, 'lock' | 'valid'> = { lock: null, valid: null };
  for (const event of events) {
    if (event.kind !== 'replica' || event.replica !== replica) continue;
    if (event.input.kind === 'recover' && isPlanted(table, 'lock-forgotten'))
      held = { lock: null, valid: null };
    for (const effect of event.effects) {
      if (effect.kind === 'cite' && effect.rule === 'tendermint/round') round = Number(effect.because.round);
      if (effect.kind !== 'persist') continue;
      if (effect.key === 'decided/1') {
        const { proposal } = effect.value as unknown as Decision; // `keepDecision` writes this record
        return { ...held, round, decision: names.get(id(proposal)) ?? '', decisionRound: proposal.round };
      }
      if (effect.key !== 'round') continue;
      const saved = effect.value as unknown as SavedRound; // `saveRound` writes this record
      if (saved.slot === 1) held = { lock: toPolka(saved.locked), valid: toPolka(saved.valid) };
    }
  }
  return { ...held, round, decision: null };
}
