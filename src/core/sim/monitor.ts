/**
 * Judges a run by the shared properties, those of the protocol and those of the ledger, from the trace alone.
 * This file chooses the properties, and judging.ts shows them the events.
 */

import type { Snapshot } from '../kernel/application.ts';
import { createElectorate } from '../kernel/cluster.ts';
import type { Digest, Endpoint, TimeUs } from '../kernel/ids.ts';
import { firstMembers } from '../kernel/members.ts';
import { withShortestTimes } from '../kernel/options.ts';
import type { Manifest, PropertyConfig } from '../kernel/protocol.ts';
import type { TraceEvent } from '../kernel/trace.ts';
import type { ToleranceName } from '../kernel/verdicts/assumptions.ts';
import type { Accusation } from '../kernel/verdicts/evidence.ts';
import { isHarm } from '../kernel/verdicts/harm.ts';
import type { Property, Verdict } from '../kernel/verdicts/property.ts';
import { Judging } from './judging.ts';
import type { NetworkConfig } from './network/network-config.ts';
import type { Until } from './plan.ts';
import type { assumedBy, Solver, verdictsFor } from './problems/verdicts.ts';
import { createAuditProperty, executionAudited, type Invariant } from './properties/audit.ts';
import { catchUp } from './properties/catch-up.ts';
import { certificates } from './properties/certificates.ts';
import { clientSound } from './properties/client-sound.ts';
import { agreement, prefix, totalOrder } from './properties/common-log.ts';
import { decideStable } from './properties/decide-stable.ts';
import { type EvidenceProperty, evidence } from './properties/evidence.ts';
import { exactlyOnce } from './properties/exactly-once.ts';
import type { WaitPolicy } from './properties/liveness-conditions.ts';
import { monotone } from './properties/monotone.ts';
import { noEquivocation } from './properties/no-equivocation.ts';
import { progress } from './properties/progress.ts';
import type { Explainer } from './properties/reason.ts';
import type { SharedProperty } from './properties/shared.ts';
import { stateRoot } from './properties/state-root.ts';
import { validity } from './properties/validity.ts';
import { assignBlame, type FaultsAndMembers } from './world/blame.ts';
import type { JudgeRoutes } from './world/routed.ts';
import type { TraceWorld, WorldConfig } from './world/trace-world.ts';
import { createWorld } from './world/world.ts';

export interface MonitorConfig {
  readonly plan: PropertyConfig & { readonly network: NetworkConfig };
  readonly manifest: Pick<
    Manifest,
    | 'viewWord'
    | 'votes'
    | 'slotOfView'
    | 'anyShape'
    | 'certificate'
    | 'notPromised'
    | 'inferred'
    | 'checkpoint'
    | 'valueDigest'
    | 'properties'
    | 'progressBound'
    | 'timeoutsGrow'
    | 'cluster'
    | 'evidence'
    | 'lostDisk'
  > &
    Solver;
  readonly followGst?: WorldConfig['followGst'];
  /** A network with a topology or with queues needs it. */
  readonly judgeRoutes?: JudgeRoutes | undefined;
  /** A protocol with a spec needs these. They are handed in, so that the page loads them only then. */
  readonly forSpec?:
    | { readonly verdictsFor: typeof verdictsFor; readonly assumedBy: typeof assumedBy }
    | undefined;
  /** Verifies a signature. Without it, no statement counts as evidence. */
  readonly verify?: (signer: Endpoint, digest: Digest, signature: unknown) => boolean;
  /** Says what is wrong with a ledger state, in a clause, or null. Without it, the ledger is not audited. */
  readonly conservation?: (snapshot: Snapshot) => string | null;
  readonly application: WorldConfig['application'];
  /** Further invariants of the application. */
  readonly invariants?: readonly Invariant[];
  /** Says who waits for what now, and why. Called when a wait is too long. */
  readonly explain?: Explainer;
}

export interface Monitor {
  /** Takes every event of the trace, in order. */
  observe(event: TraceEvent): void;
  /**
   * The verdicts of the shared properties, then the protocol's, then the ledger's. For pending verdicts,
   * `explain` says what a replica waited for at this place of the trace. The default is the configured
   * function, which knows only the present.
   */
  verdicts(explain?: Explainer): readonly Verdict[];
  /** The earliest violation. If one event caused several, the first in the order of `verdicts`. */
  firstViolation(): Verdict | null;
  /** The time of an event that violated a property. */
  timeOfViolation(event: number): TimeUs | undefined;
  /** True if this property counts honest votes, and failed only because there are too many liars. */
  isOutnumbered(property: string): boolean;
  /** True if any other property is violated. */
  hasHarm(): boolean;
  /** The verdict of this name, if it is violated. */
  violationOf(property: string): Verdict | null;
  /** The inferred promises that this run broke before any fork. They have no verdicts. */
  withdrawn(): readonly string[];
  /** True while the passing of time can violate a verdict. */
  isWaiting(): boolean;
  /** The protocol's time limit for a wait. */
  readonly waitPolicy: WaitPolicy;
  /** The faults at the last violation, or at the first one of this guarantee. Without one, those of now. */
  blame(guarantee?: ToleranceName): FaultsAndMembers;
  /** All accusations by signed statements that correct replicas hold, in order of conviction. */
  accusations(): readonly Accusation[];
  /** What the trace so far says about the replicas and the network. */
  readonly world: TraceWorld;
  /** An independent copy. It is cheap, because the copies share what neither of them changes. */
  clone(): Monitor;
}

export function createMonitor(config: MonitorConfig): Monitor {
  const { plan, manifest, conservation, invariants = [] } = config;
  const own = manifest.properties(plan).filter(({ id }) => !Object.hasOwn(manifest.notPromised ?? {}, id));
  const judging = new Judging({
    world: createWorld(worldConfig(config), config.judgeRoutes),
    shared: sharedProperties(config, own),
    inferred: manifest.inferred ?? {},
    own,
    audits: [
      ...(conservation === undefined || manifest.spec?.values
        ? []
        : [createAuditProperty('ledger/conservation', conserved, conservation)]),
      ...invariants.map(executionAudited),
    ],
  });
  return buildMonitor(judging, createWaitPolicy(config));
}

/** The violation that ends a run: that of the awaited property, or else the first. */
export function endingViolation(monitor: Monitor, until: Pick<Until, 'violated' | 'harm'>): Verdict | null {
  const first = monitor.firstViolation();
  if (first === null) return null;
  if (until.harm) return findHarm(monitor);
  return until.violated === undefined ? first : monitor.violationOf(until.violated);
}

/** A violation that is more than that of a lemma. A fork comes before what follows from it. */
function findHarm(monitor: Monitor): Verdict | null {
  const harm = monitor
    .verdicts(() => null)
    .find(({ property, verdict }) => verdict === 'violated' && isHarm(property));
  return harm ?? null;
}

const conserved = 'Every state of an honest replica holds exactly what was paid in.';

function buildMonitor(judging: Judging, waitPolicy: WaitPolicy): Monitor {
  const { world, shared, own, audits } = judging;
  const promised = () => shared.filter((property) => !judging.isWithdrawn(property));
  return {
    world,
    waitPolicy,
    observe: (event) => judging.observe(event),
    verdicts: (explain = waitPolicy.explain) => [
      ...promised().map((property) => property.verdict((wait) => explain(wait, world), world)),
      ...own.map((property) => property.verdict()),
      ...audits.map((property) => property.verdict()),
    ],
    firstViolation: () => judging.first,
    timeOfViolation: (event) => judging.times[event],
    isOutnumbered: (property) => judging.outnumbered.includes(property),
    hasHarm: () => judging.hasHarm,
    violationOf(name) {
      const isNamed = ({ id }: Pick<SharedProperty, 'id'>): boolean => id === name;
      const verdict = (promised().find(isNamed) ?? own.find(isNamed) ?? audits.find(isNamed))?.verdict();
      return verdict?.verdict === 'violated' ? verdict : null;
    },
    withdrawn: () => shared.filter((property) => judging.isWithdrawn(property)).map(({ id }) => id),
    isWaiting: () => Number.isFinite(judging.wakesAfter),
    blame: (guarantee) => (guarantee ? judging.firstBlame[guarantee] : judging.blame) ?? assignBlame(world),
    accusations: () => findEvidence(promised())?.accusations() ?? [],
    clone: () => buildMonitor(judging.clone(), waitPolicy),
  };
}

function findEvidence(shared: readonly SharedProperty[]): EvidenceProperty | undefined {
  return shared.find((property) => property.id === 'evidence') as EvidenceProperty | undefined;
}

/** The shared properties that the protocol promises, in the order in which people read them. */
function sharedProperties(config: MonitorConfig, own: readonly Property[]): readonly SharedProperty[] {
  const { plan, manifest, verify } = config;
  const { certificate, anyShape = false, notPromised = {}, viewWord = 'view' } = manifest;
  const waitPolicy = createWaitPolicy(config);
  const votesTwice = anyShape && { ...notPromised, ...manifest.inferred }['no-equivocation'] !== undefined;
  const members = createElectorate(manifest.cluster, firstMembers(plan), plan.faults);
  const all = [
    agreement(),
    prefix(),
    totalOrder(),
    validity(manifest.valueDigest ? (commands) => manifest.valueDigest?.(commands) ?? '' : null),
    exactlyOnce(),
    decideStable(),
    stateRoot(),
    clientSound(!own.some(({ id }) => /\/linearizable$/.test(id))),
    ...(certificate === undefined ? [] : [certificates({ ...certificate, anyShape, votesTwice }, viewWord)]),
    noEquivocation(viewWord),
    monotone(plan.replicas, manifest.slotOfView ? 'slot' : anyShape ? 'unknown' : 'log', viewWord),
    progress(waitPolicy),
    // A replica that was away must first learn what it missed and then fetch it: twice the time of a request.
    catchUp(plan.replicas, { ...waitPolicy, bound: (wait) => 2 * waitPolicy.bound(wait) }),
    ...(verify === undefined || manifest.evidence === undefined
      ? []
      : [evidence({ rules: manifest.evidence, verify, members })]),
  ];
  const ofProblem = config.forSpec?.verdictsFor(manifest, plan, waitPolicy, all) ?? all;
  return ofProblem.filter(({ id }) => !Object.hasOwn(notPromised, id));
}

function createWaitPolicy({ plan, manifest, explain }: MonitorConfig): WaitPolicy {
  const { replicas, faults, options } = plan;
  // Long timeouts make a wait longer, and short ones can keep it from ever ending.
  const extremes = options.ranges ? [options, withShortestTimes(options)] : [options];
  return {
    bound(wait) {
      const longestTimer = Math.max(wait.longestTimer, options.requestTimeout);
      const config = { replicas, faults, ...wait, longestTimer };
      return Math.max(...extremes.map((times) => manifest.progressBound({ ...config, options: times })));
    },
    explain: explain ?? (() => null),
  };
}

function worldConfig(config: MonitorConfig): WorldConfig {
  const { plan, manifest, application, forSpec, followGst, verify } = config;
  const { replicas, faults, options, network } = plan;
  const { bound } = createWaitPolicy(config);
  const faultFree = { longestTimer: 0, liars: 0, connected: replicas, executed: 0, ahead: 0, missed: 0 };
  return {
    replicas,
    faults,
    windowSlots: options.windowSlots,
    network,
    safeDelay: manifest.cluster.work?.longestDelay(options) ?? Number.POSITIVE_INFINITY,
    isTooSlow: (longestDelay) =>
      !manifest.timeoutsGrow?.(options) && !Number.isFinite(bound({ ...faultFree, longestDelay })),
    cluster: manifest.cluster,
    members: createElectorate(manifest.cluster, firstMembers(plan), faults),
    checkpointPhase: manifest.checkpoint?.phase ?? null,
    votes: (message) => manifest.votes(message),
    isSigned(statement) {
      const seal = 'signature' in statement.message ? manifest.evidence?.seal(statement) : undefined;
      return seal && verify?.(statement.signer, seal.digest, seal.signature);
    },
    lostDisk: manifest.lostDisk,
    application,
    valueDigest: manifest.valueDigest?.bind(manifest),
    followGst,
    ...(manifest.spec && forSpec && { assumed: forSpec.assumedBy(manifest.spec, options) }),
  };
}
