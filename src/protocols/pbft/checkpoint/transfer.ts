/**
 * State transfer: a replica FETCHes the state of a certified checkpoint from another one, checks every
 * hash of the STATE against the certified digest, and installs it. The others do not wait for it, so the
 * state that arrives may be older or newer than the last one that it asked for.
 */
import {
  type Digest,
  digestText,
  digestValue,
  type ReplicaId,
  type ReplyTable,
  type Slot,
  type Snapshot,
  takeKept,
} from '../../kit/index.ts';
import { limits } from '../limits.ts';
import type { Fetch, State } from '../messages.ts';
import type { CertifiedCheckpoint, Transfer } from '../state.ts';
import { cite, type Done, refuse, send, type Turn, update } from '../turn.ts';
import { signalMode } from '../view-change/mode.ts';

/**
 * d of a CHECKPOINT: the application's state root and the last replies, which decide what may be executed.
 */
export function checkpointDigest(root: Digest, replies: ReplyTable): Digest {
  return digestText(`STATE|${root}|${digestValue(replies)}`);
}

/** Notes a certified checkpoint whose state this replica lacks. The latest one is the transfer's target. */
export function aimTransfer(turn: Turn, certified: CertifiedCheckpoint): Done {
  const { transfer, tick } = turn.state;
  const isLatest = certified.slot > (transfer?.slot ?? 0);
  if (transfer === null || transfer.asked === 0) {
    if (isLatest)
      update(turn, { transfer: { ...certified, since: tick, asked: 0, overtaken: [], early: [] } });
    return;
  }
  if (findAwaited(transfer, certified.slot) !== undefined) return;
  const { slot, digest, proof } = isLatest ? transfer : certified;
  const overtaken = [...transfer.overtaken, { slot, digest, proof }].slice(-limits.overtakenCheckpoints);
  update(turn, { transfer: { ...transfer, ...(isLatest && certified), overtaken } });
}

/** The certified checkpoint of this slot, if its state would help. */
export function findAwaited(transfer: Transfer | null, slot: Slot): CertifiedCheckpoint | undefined {
  return transfer?.slot === slot ? transfer : transfer?.overtaken.find((earlier) => earlier.slot === slot);
}

/** What is left of a transfer when states below this slot no longer help. */
export function transferFrom(transfer: Transfer | null, slot: Slot): Transfer | null {
  if (transfer === null || transfer.slot < slot) return null;
  return { ...transfer, overtaken: transfer.overtaken.filter((earlier) => earlier.slot >= slot) };
}

/**
 * Sends a FETCH to the next signer in turn. Ticks repeat this until an answer comes. After the signers, all
 * replicas take turns, because a signer may be down or may have lost its disk.
 */
export function askForState(turn: Turn): Done {
  const { transfer } = turn.state;
  const { self, replicas } = turn.ctx;
  if (transfer === null || replicas === 1) return;
  const signers = transfer.proof.map((vote) => vote.replica).filter((replica) => replica !== self);
  const to =
    transfer.asked < signers.length
      ? signers[(self + transfer.asked) % signers.length]
      : (self + 1 + (transfer.asked % (replicas - 1))) % replicas;
  if (to === undefined) return;
  const { slot, digest } = transfer;
  if (turn.state.mode.phase.state === 'current') signalMode(turn, 'behind');
  update(turn, { transfer: { ...transfer, asked: transfer.asked + 1, since: turn.state.tick } });
  cite(turn, 'fetch-state', { self, slot, to });
  send<Fetch>(turn, to, { type: 'FETCH', what: 'state', slot, digest }, transfer.asked > 0);
}

/** Accepts a STATE only while this replica asks for one. */
export function onState(turn: Turn, message: State, from: ReplicaId): Done {
  const { transfer, stable } = turn.state;
  const { slot } = message;
  if (transfer !== null && transfer.asked > 0) {
    if (findAwaited(transfer, slot) !== undefined) return installState(turn, message, from);
    takeEarlyState(turn);
    if (slot > stable.slot && keepEarlyState(turn, message, from)) return;
  }
  refuse(turn, 'state-not-asked', { slot, from });
}

/**
 * Keeps a STATE until the proof of its checkpoint comes. The sender's previous one stays while its proof is
 * still to be expected, because otherwise slow proofs would never find their states.
 */
function keepEarlyState(turn: Turn, message: State, from: ReplicaId): boolean {
  const { transfer, view } = turn.state;
  if (transfer === null) return false;
  const previous = transfer.early.find((kept) => kept.from === from);
  if (previous !== undefined && previous.message.slot > transfer.slot) return false;
  const others = transfer.early.filter((kept) => kept !== previous);
  update(turn, { transfer: { ...transfer, early: [...others, { from, message }] } });
  const { type, slot } = message;
  cite(turn, 'set-aside', { type, view, slot, self: turn.ctx.self, still: 'lacks the proof of this state' });
  return true;
}

/** Installs a STATE that was kept, if its checkpoint is certified by now. */
export function takeEarlyState(turn: Turn): Done {
  for (;;) {
    const { transfer, pending } = turn.state;
    const ready = transfer?.early.find(({ message }) => findAwaited(transfer, message.slot));
    if (transfer === null || ready === undefined || pending !== null) return;
    update(turn, { transfer: { ...transfer, early: transfer.early.filter((kept) => kept !== ready) } });
    takeKept(turn, ready.message, () => installState(turn, ready.message, ready.from));
  }
}

/** Restores a STATE if its content has the certified digest. */
function installState(turn: Turn, { slot, digest, snapshot, replies }: State, from: ReplicaId): Done {
  if (findAwaited(turn.state.transfer, slot)?.digest !== digest) {
    return refuse(turn, 'state-not-asked', { slot, from });
  }
  const root = turn.ctx.verifySnapshot(snapshot);
  if (root === null || checkpointDigest(root, replies) !== digest) {
    return refuse(turn, 'bad-state', { slot, from });
  }
  update(turn, { tentative: null, pending: { cause: 'restore', slot, replies } });
  /** The snapshot was verified above, so it is a state of this application. */
  turn.effects.push({ kind: 'restore', slot, snapshot: snapshot as Snapshot });
}
