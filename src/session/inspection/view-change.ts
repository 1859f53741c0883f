/**
 * The latest view change up to a moment: what the replicas reported, what follows from it, which replicas
 * checked it and why they left the old view. For a what-if, also the decisions that it would lose.
 */

import type { Digest, ReplicaId, Slot, View } from '../../core/kernel/ids.ts';
import type { ChangeChoice, ChangeStory, HeldChanges } from '../../core/kernel/shown/change-story.ts';
import type { FeedLine } from '../frames/frame.ts';
import { explainEvent } from '../frames/text/explain.ts';
import { limits } from '../limits.ts';
import type { Problem } from '../open/call.ts';
import type { PageRun } from '../run/page-run.ts';

/** A what-if: the rows to include, and how many are needed. Null keeps the run's own choice. */
export interface ChangeWhatIf {
  readonly included: readonly ReplicaId[] | null;
  readonly needed: number | null;
}

export interface DescribedChange {
  readonly story: ChangeStory;
  /** True when rows or quorum differ from the run's own. */
  readonly whatIf: boolean;
  /** The replicas that hold the NEW-VIEW. Each computed the proposals again and found the same. */
  readonly checkedBy: readonly ReplicaId[];
  /** Why each replica left its view, in order: its timer expired, or enough others had left. */
  readonly why: readonly FeedLine[];
  /** Decisions that these proposals would lose or change. */
  readonly forgotten: readonly ForgottenValue[];
}

export interface ForgottenValue {
  readonly slot: Slot;
  readonly digest: Digest | null;
  /** A replica that had decided it. */
  readonly replica: ReplicaId;
}

interface ReplicaChanges extends HeldChanges {
  readonly replica: ReplicaId;
}

/** With a `viewer`, only what this replica holds counts; with null, what any replica holds. */
export function changeStoryAt(
  run: PageRun,
  cursor: number,
  whatIf: ChangeWhatIf,
  viewer: ReplicaId | null = null,
): DescribedChange | Problem {
  const { manifest, plan } = run.assembly;
  const { changes } = manifest;
  if (changes === undefined) return { problem: `${manifest.title} changes views without such messages` };
  const held = heldAt(run, cursor).filter(({ replica }) => viewer === null || replica === viewer);
  const view = Math.max(-1, ...held.map((change) => change.view));
  if (view < 0) return { problem: 'no replica has left its view yet' };
  const latest = held.filter((change) => change.view === view);
  const opening = latest.find((change) => change.opened !== null);
  const opened = opening?.opened ?? null;
  const messages = [...(opening?.messages ?? []), ...latest.flatMap((change) => change.messages)];
  const cluster = { replicas: plan.replicas, faults: plan.faults, options: plan.options };
  const own =
    opened ??
    changes.tell(view, messages, everybody(cluster.replicas), cluster).rows.map((row) => row.replica);
  const choice: ChangeChoice = { included: whatIf.included ?? own, needed: whatIf.needed };
  const story = changes.tell(view, messages, choice, cluster);
  return {
    story,
    whatIf: !sameIds(choice.included, own) || story.needed !== story.quorum,
    checkedBy: latest.filter((change) => change.opened !== null).map(({ replica }) => replica),
    why: whyLeft(run, cursor, view, changes.type).filter(({ where }) => viewer === null || where === viewer),
    forgotten: forgottenBy(run, cursor, story),
  };
}

function everybody(replicas: number): ChangeChoice {
  return { included: Array.from({ length: replicas }, (_, id) => id), needed: null };
}

/** The view changes that the running replicas hold. */
function heldAt(run: PageRun, cursor: number): readonly ReplicaChanges[] {
  const { manifest, plan } = run.assembly;
  const picture = run.recording.pictureAt(cursor);
  const held: ReplicaChanges[] = [];
  for (let replica = 0; replica < plan.replicas; replica++) {
    if (picture.replicas[replica]?.status === 'crashed') continue;
    const state = run.recording.stateAt(replica, cursor);
    const own = state && (manifest.changes?.held(state.protocol) ?? null);
    if (own) held.push({ ...own, replica });
  }
  return held;
}

function sameIds(a: readonly ReplicaId[], b: readonly ReplicaId[]): boolean {
  return a.length === b.length && a.every((id) => b.includes(id));
}

/** The first event in which each replica left for this view, oldest first. The search back has a limit. */
function whyLeft(run: PageRun, cursor: number, view: View, type: string): readonly FeedLine[] {
  const { manifest } = run.assembly;
  const found = new Map<ReplicaId, FeedLine>();
  const first = Math.max(0, cursor - limits.changeSearch);
  for (let index = cursor - 1; index >= first; index--) {
    const event = run.recording.glance(index);
    if (event?.kind !== 'replica') continue;
    const left = event.effects.some(
      (effect) =>
        effect.kind === 'broadcast' &&
        effect.resend !== true &&
        effect.message.type === type &&
        manifest.summary(effect.message).view === view,
    );
    if (left) found.set(event.replica, explainEvent(event, run.wording));
  }
  return [...found.values()].reverse();
}

/** Decided slots for which the proposals contain another value or none. */
function forgottenBy(run: PageRun, cursor: number, story: ChangeStory): readonly ForgottenValue[] {
  if (story.refused !== null) return [];
  const { manifest, plan } = run.assembly;
  const proposed = new Map(story.proposals.map((proposal) => [proposal.slot, proposal]));
  const forgotten = new Map<Slot, ForgottenValue>();
  for (let replica = 0; replica < plan.replicas; replica++) {
    const state = run.recording.stateAt(replica, cursor);
    if (state === null) continue;
    const { log } = manifest.describe(state.protocol, run.contextOf(replica));
    for (const { slot, digest, cells } of log.rows) {
      const entry = proposed.get(slot);
      if (cells.at(-1)?.reached !== true || entry === undefined || forgotten.has(slot)) continue;
      const kept = entry.why !== 'not proposed' && entry.digest === digest;
      if (!kept) forgotten.set(slot, { slot, digest, replica });
    }
  }
  return [...forgotten.values()];
}
