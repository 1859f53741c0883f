/**
 * Decides whether a message about a slot is in time (OSDI'99 §4.2: same view, h < n ≤ H), early or late.
 * Early messages are set aside, up to a limit per signer: dropping them would cost a resend, and using them
 * would break the rules of the view or the window.
 */

import { quotaOf, type ReplicaId, takeKept, type View } from '../../kit/index.ts';
import { limits } from '../limits.ts';
import { isPlanted } from '../rules.ts';
import { type Aside, isActive, type PbftState, type SlotMessage, slotOf } from '../state.ts';
import { cite, type Done, highWatermark, refuse, type Turn, update } from '../turn.ts';
import { intern } from '../view/words.ts';
import { onCommit, onCommitCertificate, onPrePrepare, onPrepare } from './normal-case.ts';
import { followVotes } from './own-numbers.ts';
import { isInWindow, nextStableSlot, takesPart } from './predicates.ts';
import { explainOldView } from './reasons.ts';

/** Handles a message about one slot whose signatures are valid. */
export function onSlotMessage(turn: Turn, message: SlotMessage, from: ReplicaId): Done {
  const { view, slot, type } = message;
  const { state, ctx } = turn;
  if (view < state.view && !isProof(message)) {
    return countsAfterLeaving(turn, message) ? accept(turn, message) : refuseOldView(turn, message);
  }
  if (slot <= state.stable.slot) {
    return refuse(turn, 'below-watermark', { type, slot, low: state.stable.slot });
  }
  if (!isForThisView(state, message)) return setAside(turn, from, message);
  if (isInWindow(state, slot, ctx)) return accept(turn, message);
  const soon = nextStableSlot(state) + ctx.options.windowSlots;
  if (slot <= soon) return setAside(turn, from, message);
  refuse(turn, 'above-watermark', { type, slot, high: highWatermark(turn) });
}

/** With a planted bug, the votes of the old view count until the next view is installed. */
function countsAfterLeaving({ state, ctx }: Turn, { type, view, slot }: SlotMessage): boolean {
  const entry = slotOf(state, slot);
  return type !== 'PRE-PREPARE' && entry?.view === view && takesPart(state, entry, ctx);
}

/** Refuses a message for a view that this replica has left. */
export function refuseOldView(turn: Turn, { type, view: found }: { type: string; view: View }): Done {
  const { view } = turn.state;
  refuse(turn, 'stale-view', { type, found, view }, () => explainOldView(type, found, view));
}

/** A commit certificate decides its slot in any view. */
function isProof({ type }: SlotMessage): boolean {
  return type === 'COMMIT-CERTIFICATE';
}

function isForThisView(state: PbftState, message: SlotMessage): boolean {
  return isProof(message) || (isActive(state) && message.view === state.view);
}

function accept(turn: Turn, message: SlotMessage): Done {
  switch (message.type) {
    case 'PRE-PREPARE':
      return onPrePrepare(turn, message);
    case 'PREPARE':
      onPrepare(turn, message);
      return isPlanted(turn.ctx, 'no-pre-prepare') ? followVotes(turn, message) : undefined;
    case 'COMMIT':
      return onCommit(turn, message);
    case 'COMMIT-CERTIFICATE':
      return onCommitCertificate(turn, message);
  }
}

function setAside(turn: Turn, from: ReplicaId, message: SlotMessage): Done {
  const { state, ctx } = turn;
  const { type, view, slot } = message;
  const signer = 'replica' in message ? message.replica : from;
  const max = quotaOf(ctx.options, limits.asidePerSlot) * ctx.options.windowSlots;
  const all = state.aside[signer] ?? [];
  // A laggard needs the slots after the state that it fetches, so those before it make room.
  const fetched = state.transfer?.slot ?? 0;
  const covered = all.length < max ? -1 : all.findIndex((aside) => aside.message.slot <= fetched);
  const kept = covered < 0 ? all : all.toSpliced(covered, 1);
  if (kept.length >= max) return refuse(turn, 'too-many-aside', { type, signer, most: max });
  /** All certificates of a slot are equivalent, so one is enough, whichever replica sent it. */
  const known = isProof(message) ? state.aside.flat() : kept;
  if (known.some((aside) => isSame(aside.message, message))) {
    return isProof(message)
      ? refuse(turn, 'already-certified', { slot })
      : refuse(turn, 'duplicate', { type, view, slot, signer });
  }
  update(turn, { aside: state.aside.with(signer, [...kept, { from, message }]) });
  cite(turn, 'set-aside', { type, view, slot, self: ctx.self, still: stillWords(turn, message) });
}

/** The reason why this replica cannot use the message yet. It continues "R2 …". */
function stillWords(turn: Turn, message: SlotMessage): string {
  const { state } = turn;
  if (isForThisView(state, message)) {
    return intern(`can open nothing above slot ${highWatermark(turn)} before the next checkpoint is stable`);
  }
  return intern(`is still ${isActive(state) ? 'in' : 'changing to'} view ${state.view}`);
}

function isSame(message: SlotMessage, other: SlotMessage): boolean {
  if ('signature' in message && 'signature' in other) return message.signature === other.signature;
  return message.type === other.type && message.slot === other.slot;
}

/** Handles the early messages that a NEW-VIEW or a stable checkpoint has brought into time. */
export function releaseAside(turn: Turn): Done {
  const { state } = turn;
  if (state.aside.every((list) => list.length === 0)) return;
  const ready: Aside[] = [];
  const aside = state.aside.map((list) =>
    list.filter((candidate) => {
      const when = whenToHandle(state, candidate.message, turn);
      if (when === 'now') ready.push(candidate);
      return when === 'later';
    }),
  );
  update(turn, { aside });
  for (const { message } of ready) {
    if (whenToHandle(turn.state, message, turn) === 'now')
      takeKept(turn, message, () => accept(turn, message));
  }
}

function whenToHandle(state: PbftState, message: SlotMessage, { ctx }: Turn): 'never' | 'now' | 'later' {
  const { view, slot } = message;
  if ((view < state.view && !isProof(message)) || slot <= state.stable.slot) return 'never';
  return isForThisView(state, message) && isInWindow(state, slot, ctx) ? 'now' : 'later';
}
