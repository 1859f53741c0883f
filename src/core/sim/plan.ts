/**
 * A fully resolved run: plain data with everything that the engine needs. src/core/run/plan.ts compiles it
 * from a scenario and a session. Times are whole microseconds, and the workload is already signed.
 */
import type { SimCommand } from '../kernel/commands/types.ts';
import type { AuthenticatorKind } from '../kernel/crypto/authenticator.ts';
import type { ClientId, Digest, Hex, ReplicaId, TimeUs } from '../kernel/ids.ts';
import type { PropertyConfig } from '../kernel/protocol.ts';
import type { NetworkConfig } from './network/network-config.ts';

export interface RunPlan extends PropertyConfig {
  readonly scenario: string;
  readonly protocol: string;
  readonly seed: number;
  readonly bugs: readonly string[];
  /** Mistakes in the application of some replicas. */
  readonly applicationBugs: readonly { readonly bug: string; readonly replicas: readonly ReplicaId[] }[];
  readonly authenticator: AuthenticatorKind;
  readonly network: NetworkConfig;
  readonly clients: readonly ClientPlan[];
  /** Ascending by time; equal times in list order. */
  readonly commands: readonly SimCommand[];
  readonly until: Until;
  /** The hash of the canonical scenario without its id, texts and expect. Begins the trace hash. */
  readonly preface: Digest;
  /** What the trace hash covers of a large ledger on disk (ADR 4). Absent if the ledger is small. */
  readonly largeLedger?: 'root' | 'bytes';
  /** The application's own genesis data, not interpreted here. */
  readonly genesis: unknown;
}

/**
 * One client's share of the workload. One request is outstanding at a time, and the next is due `every` after
 * the previous one was due.
 */
export interface ClientPlan {
  readonly id: ClientId;
  readonly operations: readonly Hex[];
  readonly every: TimeUs;
}

/** When a run ends: as soon as one of these conditions is met. A violated verdict ends it too. */
export interface Until {
  /** The only property whose violation ends the run. Absent: any. */
  readonly violated?: string;
  /** The run goes on if only a lemma fails. */
  readonly harm?: true;
  /** The run goes on after a violation, because a person is watching. */
  readonly goesOn?: true;
  readonly quiet: boolean;
  readonly commits: number | null;
  readonly time: TimeUs | null;
  /** `time` is only a default: the run reaches its last command, and may go on this long after it. */
  readonly afterCommands?: TimeUs;
  readonly events: number;
}

/** False if the commands only send requests, and all links are alike and reliable. */
export function hasFaults({ commands, network }: RunPlan): boolean {
  return (
    commands.some((command) => command.do !== 'submit') || network.links.length > 0 || network.lossRate > 0
  );
}
