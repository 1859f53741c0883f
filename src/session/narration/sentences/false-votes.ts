/** Tells what has come of a false vote: whether it has held up a quorum, and whether anybody has noticed. */
import { votesTo } from '../../../core/kernel/cluster.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import { hasChangedRules } from '../../../core/run/changed-thresholds.ts';
import type { ReplicaFrame } from '../../frames/frame.ts';
import type { Fact } from '../../frames/narration.ts';
import { membersAtCursor } from '../../run/members-at.ts';
import { type FalseVote, listFalseVotes } from '../false-votes.ts';
import { styleOf } from '../replica-facts.ts';
import { about, groupName, isAbsent } from '../text/replicas.ts';
import { type FaultCaption, factClause, factWords, type Telling, valueNames } from './facts.ts';

/** The decision that a false vote was meant to prevent, or else the quorum that it has just prevented. */
export function tellFalseVote(top: Fact, telling: Telling): FaultCaption | undefined {
  const { run, frame } = telling;
  const isSafe = frame.faulty.agreement.broken.length === 0 && !frame.broken && !frame.violated;
  if (!isSafe || hasChangedRules(run.assembly)) return undefined;
  const votes = listOpenVotes(telling);
  const overruled = votes.findLast((vote) => isAbout(top, vote));
  if (top.kind === 'decision' && top.weight === 'essential')
    return overruled && tellDecision(top, overruled, telling);
  const vote = votes.findLast((one) => listShort(one, telling).length > 0);
  if (vote === undefined || top.kind === 'command' || top.kind === 'timeout') return undefined;
  const lie = vote.sent ? 'Your false vote' : 'Your silence';
  const place = vote.truth.slot ? ` in slot ${vote.truth.slot}` : '';
  const headline = `${lie} leaves ${groupName(listShort(vote, telling))} short of a quorum${place}.`;
  const why = `${voteWords(vote, telling)}, and ${shortageWords(vote, telling)}.`;
  // The receivers that have got the true vote may go on.
  const progress = top.kind === 'quorum' && !top.isKey ? [factWords(top, telling)] : [];
  return { facts: [top], sentences: [headline, why, ...progress] };
}

/** The false vote as the cause of a timeout, or beside the quorum that has formed without it. */
export function falseVoteCause(top: Fact, telling: Telling): string {
  const votes = listOpenVotes(telling).filter((vote) => hasArrived(vote, telling));
  if (top.kind === 'timeout') return timeoutWords(votes, telling);
  const vote = votes.findLast((one) => isAbout(top, one));
  if (vote === undefined) return '';
  const isRepeated = telling.earlier.some(
    ({ kind, event }) => kind === 'quorum' && event > vote.event && event < telling.start,
  );
  return top.kind === 'quorum' && !isRepeated ? overruledWords(vote, telling) : '';
}

/** Blames the first false vote since the last change of leader. */
function timeoutWords(votes: readonly FalseVote[], telling: Telling): string {
  const { earlier, start } = telling;
  const change = earlier.findLast(({ kind, event }) => kind === 'leader' && event < start);
  const vote = votes.find(({ event }) => event >= (change?.event ?? 0));
  const shortage = vote && shortageWords(vote, telling);
  return shortage ? `${voteWords(vote, telling)}, and ${shortage}.` : '';
}

/** The false votes whose value is still undecided. A liar that has proposed two values has another story. */
function listOpenVotes({ run, frame, earlier, start }: Telling): readonly FalseVote[] {
  const isClosing = ({ kind, event, message }: Fact): boolean =>
    (kind === 'decision' && event < start) ||
    (kind === 'equivocation' && styleOf(run.assembly.manifest, message)?.hue === 'proposal');
  const votes = listFalseVotes(run, frame);
  const closed = new Set(earlier.filter(isClosing).flatMap(({ values = [] }) => values));
  return votes.filter(({ truth }) => !closed.has(truth.digest));
}

function isAbout({ values = [], because = {} }: Fact, { truth }: FalseVote): boolean {
  return [...values, ...Object.values(because)].includes(truth.digest);
}

function tellDecision(top: Fact, vote: FalseVote, telling: Telling): FaultCaption {
  const decision = factClause(top, telling);
  const shortage = shortageWords(vote, telling);
  const hasTimedOut = telling.earlier.some(({ kind, event }) => kind === 'timeout' && event > vote.event);
  const sentences =
    shortage && hasTimedOut
      ? [`Your lie has not prevented the decision: ${decision}`, 'It came only after a timeout.']
      : [`Your lie has failed: ${decision}`, overruledWords(vote, telling)];
  return { facts: [top], sentences: [...sentences, noticedWords(vote, telling)].filter(Boolean) };
}

/** The replicas that the vote has just misled, and that cannot get enough votes without the liar's. */
function listShort(vote: FalseVote, telling: Telling): readonly ReplicaId[] {
  const { type, slot, view } = vote.truth;
  const { index } = telling.run.recording.log;
  const isNew = index.timeOf(vote.event) >= index.timeOf(telling.start - 1);
  if (!isNew || !hasArrived(vote, telling) || shortageWords(vote, telling) === '') return [];
  const isShort = ({ id, waiting, glyph }: ReplicaFrame): boolean =>
    vote.misled.includes(id) &&
    glyph?.view === view &&
    waiting !== null &&
    'needs' in waiting &&
    waiting.type === type &&
    (waiting.subject.slot ?? slot) === slot;
  return telling.frame.replicas.filter(isShort).map(({ id }) => id);
}

function hasArrived({ liar, truth, event }: FalseVote, { run, frame }: Telling): boolean {
  const sentAt = run.recording.log.index.timeOf(event);
  const isOnItsWay = frame.inFlight.some(
    (flight) => flight.from === liar && flight.sentAt === sentAt && flight.summary.type === truth.type,
  );
  return frame.at > sentAt && !isOnItsWay;
}

/** "R2 sent PREPARE for a no-op to R1" */
function voteWords({ liar, truth, sent, misled }: FalseVote, telling: Telling): string {
  if (sent === undefined) return `R${liar} kept its ${truth.type} from ${groupName(misled)}`;
  const value = sent.forNone ? (sent.answer ?? 'nil') : valueNames([sent.digest], telling);
  return `R${liar} sent ${sent.type} for ${value} to ${groupName(misled)}`;
}

function overruledWords(vote: FalseVote, telling: Telling): string {
  const why =
    shortageWords(vote, telling) === ''
      ? 'the honest replicas are a quorum without it'
      : `${valueNames([vote.truth.digest], telling)} still got enough votes`;
  return `${voteWords(vote, telling)}, but ${why}.`;
}

/** Empty if the honest replicas that take part are a quorum by themselves. */
function shortageWords({ liar }: FalseVote, { run, frame }: Telling): string {
  const members = membersAtCursor(run, frame.cursor).now;
  const needed = Math.max(votesTo('prepare', members), votesTo('decide', members));
  const honest = frame.replicas
    .filter((replica) => replica.id !== liar && replica.behaviour === 'honest' && !isAbsent(replica))
    .map(({ id }) => id);
  const held = weightOf(members, honest);
  if (held >= needed) return '';
  const absent = frame.replicas.filter((replica) => replica.id !== liar && isAbsent(replica));
  const without = absent.length === 0 ? '' : `without ${groupName(absent.map(({ id }) => id))}, `;
  return `${without}the honest replicas have only ${held} of the ${needed} votes needed`;
}

function noticedWords({ liar, sent, event }: FalseVote, { run, frame, earlier }: Telling): string {
  const { convicted } = run.assembly.manifest;
  const witnesses = frame.replicas
    .filter(({ id, behaviour }) => {
      const state = behaviour === 'honest' && run.recording.stateAt(id, frame.cursor);
      return state && convicted?.(state.protocol).includes(liar);
    })
    .map(({ id }) => id);
  if (witnesses.length > 0) return about(witnesses, `{who} {holds|hold} proof that R${liar} has lied.`);
  const refusals = earlier.filter(
    (fact) => fact.kind === 'refusal' && fact.event > event && fact.others?.includes(liar),
  );
  const refusers = refusals
    .filter(({ message }) => message?.digest === sent?.digest)
    .flatMap(({ who }) => who);
  if (sent !== undefined && refusers.length > 0)
    return about([...new Set(refusers)], '{who} {has|have} refused the false vote.');
  return `No replica alone can convict R${liar}, because one ${sent ? 'odd' : 'missing'} vote proves no lie.`;
}
