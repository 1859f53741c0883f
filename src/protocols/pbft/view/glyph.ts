/** One replica as the stage draws it: its mode, its window, and the votes for each open slot. */
import {
  type Ballot,
  countFor,
  type Digest,
  type PropertyConfig,
  primaryOf,
  type ReplicaGlyph,
  type ReplicaId,
  type Ring,
  type RingSegment,
  ringFrom,
  type SlotGlyph,
  segmentsOf,
  type Tally,
  voteOf,
} from '../../kit/index.ts';
import { nullDigest } from '../messages.ts';
import { phaseOf } from '../ordering/slots.ts';
import { entriesOf, isActive, type PbftState, type SlotState } from '../state.ts';
import { clusterOf, commitsNeeded, preparesNeeded, viewChangesNeeded } from '../turn.ts';

export type GlyphConfig = PropertyConfig & {
  readonly self: ReplicaId;
  /** The planted bugs, where the caller knows them. */
  readonly bugs?: ReadonlySet<string>;
};

export function glyphOf(state: PbftState, config: GlyphConfig): ReplicaGlyph {
  // Without PRE-PREPARE, the first primary has no task, so it is drawn like any other replica.
  const isLeaderless = state.view === 0 && config.bugs?.has('no-pre-prepare') === true;
  return {
    view: state.view,
    leaders: [primaryOf(state.view, config.replicas)],
    ...(isLeaderless && { role: 'replica' }),
    mode: modeWord(state),
    executedSlot: state.lastExec,
    stableSlot: state.stable.slot,
    armed: armedTimers(state),
    slots: entriesOf(state).map((entry) => slotGlyph(state, entry, config)),
    change: isActive(state) ? null : { target: state.view, ring: changeRing(state, config) },
  };
}

/** A state transfer takes precedence over a view change that goes on at the same time. */
function modeWord(state: PbftState): string {
  const phase = state.mode.phase;
  if (phase.state === 'transferring') return 'state transfer';
  return 'normal' in phase.view ? 'normal' : 'view change';
}

function armedTimers(state: PbftState): readonly string[] {
  const { view } = state.mode.phase;
  if ('normal' in view) return view.normal === 'waiting' ? ['request'] : [];
  return view.changing === 'awaiting' ? ['new-view'] : [];
}

const levels = { idle: 0, 'pre-prepared': 1, prepared: 2, committed: 3, executed: 4 } as const;

/** The paper's phase of a slot. An executed slot stays `executed` while a new view runs its phases again. */
export function slotPhase(state: PbftState, entry: SlotState): keyof typeof levels {
  if (entry.slot <= state.lastExec) return 'executed';
  return entry.certificate === null ? phaseOf(entry) : 'committed';
}

function slotGlyph(state: PbftState, entry: SlotState, config: GlyphConfig): SlotGlyph {
  const phase = slotPhase(state, entry);
  const digest = slotValue(entry);
  return {
    slot: entry.slot,
    phase,
    level: levels[phase],
    digest: digest === nullDigest ? null : digest,
    ...(entry.proposal !== null && entry.request === null && { unread: true as const }),
    rings: [prepareRing(state, entry, config), commitRing(state, entry, config)],
  };
}

/** The decided value, or else the proposed one. The two differ if a liar proposed another value here. */
export function slotValue({ proposal, certificate }: SlotState): Digest | null {
  return certificate?.digest ?? proposal?.digest ?? null;
}

/** The primary's segment stands for its PRE-PREPARE, which forms a quorum with q − 1 PREPAREs of backups. */
function prepareRing(state: PbftState, entry: SlotState, config: GlyphConfig): Ring {
  const { proposal, prepares } = entry;
  const proposer = proposal?.replica ?? primaryOf(entry.view, config.replicas);
  const segments = voteSegments(state, entry, prepares, config);
  const value = slotValue(entry);
  if (proposal !== null) segments[proposer] = proposal.replica === config.self ? 'own' : 'heard';
  if (proposal !== null && proposal.digest !== value) segments[proposer] = 'other';
  if (isDouble(state, entry, proposer, 'PRE-PREPARE')) segments[proposer] = 'double';
  const heard = value === null ? largestCount(prepares) : countFor(prepares, value);
  const votes = proposal !== null && proposal.digest === value ? 1 + heard : heard;
  return {
    label: 'PREPARE',
    hue: 'vote1',
    segments,
    proposer,
    count: votes,
    threshold: preparesNeeded(clusterOf(config)) + 1,
  };
}

function commitRing(state: PbftState, entry: SlotState, config: GlyphConfig): Ring {
  const { commits, certificate } = entry;
  const segments = voteSegments(state, entry, commits, config);
  for (const { replica } of certificate?.commits ?? []) {
    // The certificate counts, even if its signer has voted for another value since.
    if (segments[replica] === 'none' || segments[replica] === 'other') segments[replica] = 'certified';
  }
  const value = slotValue(entry);
  const heard = value === null ? largestCount(commits) : countFor(commits, value);
  return {
    label: 'COMMIT',
    hue: 'vote2',
    segments,
    proposer: null,
    count: Math.max(heard, certificate?.commits.length ?? 0),
    threshold: commitsNeeded(clusterOf(config)),
  };
}

function voteSegments(
  state: PbftState,
  entry: SlotState,
  tally: Tally<Ballot & { readonly type: string }>,
  config: GlyphConfig,
): RingSegment[] {
  const value = slotValue(entry) ?? tally.groups.find(({ count }) => count === largestCount(tally))?.digest;
  return segmentsOf(config, (replica) => {
    const vote = voteOf(tally, replica);
    if (vote === null) return false;
    if (isDouble(state, entry, replica, vote.type)) return 'double';
    return vote.digest === value || 'other';
  });
}

/** True if this replica holds evidence that the other replica signed two different messages. */
function isDouble(state: PbftState, entry: SlotState, replica: ReplicaId, type: string): boolean {
  return state.evidence.some(({ replica: liar, second }) => {
    const { view, slot } = second as { view?: number; slot?: number };
    return liar === replica && second.type === type && view === entry.view && slot === entry.slot;
  });
}

function largestCount(tally: Tally<Ballot>): number {
  return tally.groups.reduce((count, group) => Math.max(count, group.count), 0);
}

function changeRing({ changes, view }: PbftState, config: GlyphConfig): Ring {
  const senders = changes.flatMap((change, replica) => (change?.view === view ? [replica] : []));
  const threshold = viewChangesNeeded(clusterOf(config));
  const ring = ringFrom(senders, { label: 'VIEW-CHANGE', hue: 'change', threshold }, config);
  return { ...ring, proposer: primaryOf(view, config.replicas) };
}
