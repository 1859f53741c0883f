/** The types of the report, for simulate-types.ts. */

/** What `quorumscope run --json` prints. */
export interface Report {
  readonly scenario: string;
  readonly protocol: string;
  readonly n: number;
  readonly f: number;
  /** Who decides from which slot on. Absent: every replica always had one vote. */
  readonly members?: readonly {
    readonly fromSlot: number;
    readonly weights: readonly number[];
    readonly f: number;
    readonly quorum: number;
  }[];
  readonly seed: number;
  /** A digest over all events. Two runs with equal hashes are the same. */
  readonly traceHash: string;
  readonly events: number;
  /** `limit`: a limit on events was hit, and the run is incomplete. */
  readonly endedBecause: 'quiet' | 'commits' | 'time' | 'violation' | 'limit';
  readonly simulatedMs: number;
  readonly wallMs: number;
  readonly messages: {
    readonly sent: number;
    readonly delivered: number;
    readonly dropped: number;
    readonly refused: number;
    readonly resent: number;
    readonly held: number;
    readonly bytes: number;
    /** What links carried, relayed copies included. Only with a topology or a bandwidth. */
    readonly onLinks?: { readonly messages: number; readonly bytes: number };
    readonly byType: Readonly<Record<string, number>>;
  };
  /** Slots that a correct replica executed; `digest` is null for a null request. */
  readonly commits: readonly {
    readonly slot: number;
    readonly digest: string | null;
    readonly replicas: readonly number[];
    readonly firstMs: number;
    readonly lastMs: number;
  }[];
  readonly replicas: readonly {
    readonly id: number;
    readonly status: 'up' | 'crashed' | 'paused' | 'transferring';
    /** `honest` or the name of a lie. */
    readonly behaviour: string;
    readonly view: number;
    /** Who leads that view, as far as this replica knows. Null if nobody does. */
    readonly leader: number | null;
    readonly executedSlot: number;
    readonly stateRoot: string;
  }[];
  readonly clients: {
    readonly submitted: number;
    readonly accepted: number;
    readonly rejected: number;
    readonly rejections: readonly {
      readonly code: number;
      readonly name: string;
      readonly reason: string;
      readonly count: number;
    }[];
    /** From sending a request to its certified result. */
    readonly latencyMs: Spread;
    /** From the time when the request was due. An earlier request of its client may have delayed it. */
    readonly sinceDueMs: Spread;
  };
  readonly verdicts: readonly {
    readonly property: string;
    readonly kind: 'always' | 'eventually';
    readonly verdict: 'holds' | 'violated' | 'pending';
    /** Index of the event that decided it. */
    readonly event: number | null;
    readonly replicas: readonly number[];
    readonly slot?: number;
    readonly because: string;
  }[];
  /** Properties that the protocol does not promise, each with the reason. Absent: it promises all. */
  readonly notPromised?: Readonly<Record<string, string>>;
  /** Replicas that are convicted by their own signed statements. */
  readonly accused: readonly {
    readonly replica: number;
    readonly because: string;
    readonly statements: readonly Message[];
    readonly event: number;
  }[];
  readonly bugs: readonly string[];
  /** Commands that were not possible when their time came, and lies that could not be told. */
  readonly refusals: readonly { readonly event: number; readonly atMs: number; readonly text: string }[];
  /** Who runs which replicas, if the scenario says so. */
  readonly operators?: readonly { readonly name: string; readonly replicas: readonly number[] }[];
  /** Changes of members that were sent although they can halt the run. Absent: none. */
  readonly warnings?: Report['refusals'];
  readonly faulty: readonly number[];
  /** Whether the protocol tolerates the faults at the last violation, or at the end if there was none. */
  readonly tolerance: {
    readonly tolerated: boolean;
    /** Each way in which the run has left the protocol's assumptions. */
    readonly beyond: readonly {
      readonly kind:
        | 'liar'
        | 'lost-disk'
        | 'damage'
        | 'count'
        | 'size'
        | 'work'
        | 'cut'
        | 'delay'
        | 'absence';
      readonly replicas: readonly number[];
    }[];
    /** The percentage of the work that liars and miners without their chain do. Absent: replicas vote. */
    readonly work?: number;
    readonly because: string;
  };
  /** The protocol's word for `view`, such as "term". */
  readonly viewWord: string;
}

/** Null if there was nothing to measure. */
export interface Spread {
  readonly p50: number | null;
  readonly p95: number | null;
  readonly max: number | null;
}

/** A message of a protocol, with the fields that the paper names. */
export interface Message {
  readonly type: string;
  readonly [field: string]: unknown;
}
