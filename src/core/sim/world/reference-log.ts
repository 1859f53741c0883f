/**
 * The reference execution: the verdicts execute each replica's decided log themselves, from the genesis and
 * with the run's correct application. They take only the order of requests from a replica, and never a state
 * or a receipt. Equal logs share their entries, so a slot is executed once unless the logs fork.
 */
import type { Application, Executed, Snapshot } from '../../kernel/application.ts';
import type { Commit } from '../../kernel/effect.ts';
import type { Digest, Hex, Slot } from '../../kernel/ids.ts';
import { type IntMap, lookUp, type Owner, withEntry } from '../../kernel/maps/int-map.ts';
import { type Request, sameRequests } from '../../kernel/message.ts';
import type { ReplicaEvent } from '../../kernel/trace.ts';
import type { RequestResult } from './results.ts';

/** A decided slot. With its predecessors it forms a log, and null is the empty log. */
export interface LogEntry extends Pick<Commit, 'slot' | 'view' | 'digest' | 'commands' | 'execute'> {
  readonly previous: LogEntry | null;
  readonly receipts: readonly Hex[];
  readonly root: Digest;
  /** Most old entries drop their state to save memory. {@link stateAfter} computes it again. */
  state: Snapshot | null;
}

export interface ReferenceLogs {
  owner: Owner;
  /** By slot: its entries. There are several only after a fork. */
  entries: IntMap<readonly LogEntry[]> | undefined;
  /** By replica: the last entry of its log. */
  readonly lastEntries: (LogEntry | null)[];
  /** The longest log of an honest replica, and the longest of a liar. */
  honestLog: LogEntry | null;
  liarLog: LogEntry | null;
}

/** This many of a log's last entries keep their states. */
const recentStates = 16;
/** So does every entry whose slot is a multiple of this. */
const stateInterval = 64;

/** Repeats the executions of one event, and returns the true result of each request. */
export function executeReference(
  application: Application,
  logs: ReferenceLogs,
  { replica, effects }: ReplicaEvent,
  isHonest: boolean,
): readonly RequestResult[] {
  const results: RequestResult[] = [];
  const add = (slot: Slot, requests: readonly Request[], receipts: readonly Hex[], final: boolean): void => {
    for (const [at, request] of requests.entries())
      results.push({ request, receipt: receipts[at] ?? '', replica, slot, final, sound: final && isHonest });
  };
  let last = logs.lastEntries[replica] ?? null;
  for (const effect of effects) {
    if (effect.kind === 'restore') last = restoredLog(logs, effect.slot, application.root(effect.snapshot));
    if (effect.kind === 'execute') {
      const { slot, commands } = effect;
      add(slot, commands, run(application, stateAfter(application, last), slot, commands).receipts, false);
    }
    if (effect.kind !== 'commit') continue;
    last = append(application, logs, last, effect);
    add(last.slot, last.execute, last.receipts, true);
    const longest = isHonest ? 'honestLog' : 'liarLog';
    if (last.slot > (logs[longest]?.slot ?? 0)) logs[longest] = last;
  }
  logs.lastEntries[replica] = last;
  return results;
}

export function stateAfter(application: Application, log: LogEntry | null): Snapshot {
  const dropped: LogEntry[] = [];
  let entry = log;
  for (; entry?.state === null; entry = entry.previous) dropped.push(entry);
  return dropped.reduceRight(
    (state, { slot, execute }) => run(application, state, slot, execute).state,
    entry?.state ?? application.genesis,
  );
}

export function entryWithRoot({ entries }: ReferenceLogs, slot: Slot, root: Digest): LogEntry | undefined {
  return lookUp(entries, slot)?.find((entry) => entry.root === root);
}

function append(
  application: Application,
  logs: ReferenceLogs,
  previous: LogEntry | null,
  { slot, view, digest, commands, execute }: Commit,
): LogEntry {
  const known = lookUp(logs.entries, slot) ?? [];
  for (const entry of known)
    if (entry.previous === previous && entry.digest === digest && sameRequests(entry.execute, execute))
      return entry;
  const { state, receipts } = run(application, stateAfter(application, previous), slot, execute);
  const entry = {
    slot,
    view,
    digest,
    commands,
    execute,
    previous,
    receipts,
    root: application.root(state),
    state,
  };
  logs.entries = withEntry(logs.entries, slot, known.concat(entry), logs.owner);
  let old = previous;
  for (let age = 1; old !== null && age < recentStates; age++) old = old.previous;
  if (old !== null && old.slot % stateInterval !== 0) old.state = null;
  return entry;
}

/** A snapshot's root only chooses among forked logs. A damaged snapshot stands for the honest log. */
function restoredLog(logs: ReferenceLogs, slot: Slot, root: Digest): LogEntry | null {
  let entry = entryWithRoot(logs, slot, root) ?? logs.honestLog;
  while (entry !== null && entry.slot > slot) entry = entry.previous;
  return entry?.slot === slot ? entry : (lookUp(logs.entries, slot)?.[0] ?? entry);
}

function run(application: Application, state: Snapshot, slot: Slot, requests: readonly Request[]): Executed {
  const operations = requests.map(({ operation }) => operation);
  return application.execute(state, slot, operations);
}
