/**
 * The second half of the guide: the leader lies alone, then f + 1 replicas lie together. Each story starts
 * after the first payment, and each step is computed from what the replicas hold and did.
 */
import { clusters } from '../../../core/kernel/cluster.ts';
import type { Digest, ReplicaId, Slot } from '../../../core/kernel/ids.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { GuideAct } from '../model/moment.ts';
import { askedFor, type Camp, type Split, splitOf, withOneFewer } from './camps.ts';
import type { GuideStep } from './types.ts';

const ROUND: GuideAct = { kind: 'round' };
const TO_ANSWER: GuideAct = { kind: 'until-answer' };

export function liarsIn({ replicas }: Frame): readonly ReplicaId[] {
  return replicas.filter(({ behaviour }) => behaviour !== 'honest').map(({ id }) => id);
}

export function liarStep(frame: Frame, info: RunInfo): GuideStep {
  const liars = liarsIn(frame);
  const split = splitOf(frame);
  if (split === null) return lieBegins(frame, liars);
  const isDecisive = split.camps.some(({ voters }) => voters.length >= split.needed);
  if (liars.length > info.faults && isDecisive) return lieSucceeded(frame, info, split);
  if (isOnItsWay(frame, info, split))
    return proposalStep(frame, info, split) ?? { said: { kind: 'voting' }, act: ROUND };
  return lieFailed(frame, info, split);
}

function lieBegins({ clients }: Frame, liars: readonly ReplicaId[]): GuideStep {
  return { said: { kind: 'lie-begins', liars, asked: askedFor(clients[0]?.request) }, act: ROUND };
}

/** True while proposals or first votes for the slot are in flight. */
function isOnItsWay(frame: Frame, info: RunInfo, { slot, vote }: Split): boolean {
  const isVote = ({ summary }: Flight) => summary.slot === slot && summary.type === vote;
  return frame.inFlight.some(isVote) || proposals(frame, info, slot).length > 0;
}

function proposals({ inFlight }: Frame, info: RunInfo, slot: number): readonly Flight[] {
  const types = info.protocol.messages.filter(({ hue }) => hue === 'proposal').map(({ type }) => type);
  return inFlight.filter(({ summary }) => summary.slot === slot && types.includes(summary.type));
}

/** Who is told which value, for the proposals in flight; null if there are none. */
function proposalStep(frame: Frame, info: RunInfo, { slot, camps, liars }: Split): GuideStep | null {
  const said = proposals(frame, info, slot);
  const leader = said[0]?.from;
  if (typeof leader !== 'number') return null;
  const asked = frame.clients[0]?.request?.operation;
  const values = camps.map(({ digest, letter, name, operation }) => ({
    letter,
    name,
    to: said.flatMap(({ summary, to }) =>
      summary.digest === digest && typeof to === 'number' && !liars.includes(to) ? [to] : [],
    ),
    isOld: operation?.nonce !== asked?.nonce,
  }));
  const told = values.filter(({ to }) => to.length > 0);
  return { said: { kind: 'two-proposals', leader, values: told }, act: ROUND };
}

const votesFor = (camps: readonly Camp[]) =>
  camps.map(({ letter, voters }) => ({ letter, count: voters.length }));

/** At most one value has enough votes. */
function lieFailed(frame: Frame, info: RunInfo, split: Split): GuideStep {
  const { camps, needed, slot, replicas } = split;
  const request = frame.clients[0]?.request;
  if (request?.state !== 'waiting') {
    // Enough liars to break agreement: they form a quorum with either half of the honest replicas.
    const act = { kind: 'lie', liars: 2 * needed - replicas } as const;
    return { said: { kind: 'lie-failed' }, split, act };
  }
  const isExecuted = camps.some(({ digest }) => executedBy(frame, slot, digest).length > 0);
  // The explanation compares n with n − 1, which makes no difference if that tolerates as many faults.
  if (isExecuted && clusters[info.cluster.model].faultsOf(replicas - 1) < info.faults)
    return whySoMany(info, split);
  const short = camps.filter(({ voters }) => voters.length < needed);
  const act = short.length === 1 && !isExecuted ? ROUND : TO_ANSWER;
  return { said: { kind: 'too-few-votes', votes: votesFor(short), needed }, split, act };
}

/** The honest replicas that executed this value. */
function executedBy({ replicas }: Frame, slot: Slot, digest: Digest): readonly ReplicaId[] {
  const has = ({ behaviour, glyph }: Frame['replicas'][number]) =>
    behaviour === 'honest' &&
    glyph?.slots.some((own) => own.slot === slot && own.level === 4 && own.digest === digest);
  return replicas.filter(has).map(({ id }) => id);
}

/** Compares the run with the same lie among one replica less, where a quorum would need fewer votes. */
function whySoMany({ faults }: RunInfo, split: Split): GuideStep {
  const fewer = withOneFewer(split, faults);
  const { replicas, needed } = fewer;
  return { said: { kind: 'one-fewer', replicas, silent: faults, needed }, split: fewer, act: TO_ANSWER };
}

/** More than f liars: each half receives enough votes, until honest replicas decide different values. */
function lieSucceeded(frame: Frame, { faults }: RunInfo, split: Split): GuideStep {
  const { camps, liars, needed, slot } = split;
  const { broken } = frame;
  if (broken?.property !== 'agreement')
    return { said: { kind: 'liars-voted', votes: votesFor(camps), needed }, split, act: ROUND };
  const sides = camps.map(({ letter, digest }) => ({ letter, by: executedBy(frame, slot, digest) }));
  const said = {
    kind: 'disagreement',
    replicas: split.replicas,
    liars: liars.length,
    faults,
    sides,
  } as const;
  return { said, split, act: null };
}
