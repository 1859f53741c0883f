/**
 * The narrator. Its headline is the outcome of a fault, or else the most important fact of the current
 * delivery. Then it tells every other essential fact, and as many causes as there is room for.
 */

import { isClient, type ReplicaId } from '../../core/kernel/ids.ts';
import { PRETENCE_RULE } from '../../core/kernel/lie.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import type { Frame } from '../frames/frame.ts';
import type { Fact, FactKind, Narration } from '../frames/narration.ts';
import { limits } from '../limits.ts';
import type { PageRun } from '../run/page-run.ts';
import { withoutOpenChoices } from './before-choice.ts';
import { deliveriesBefore, deliveryStart, factsBefore } from './deliveries.ts';
import { isTrouble, withFollowedFirst } from './following.ts';
import { rankFacts, sameKey } from './rank.ts';
import { mainReason } from './reasons/choose.ts';
import { isOnItsWay, repairsInFlight } from './repairs/words.ts';
import { narrationOf, replicaFacts, type Tallies } from './replica-facts.ts';
import { tellMixedArrivals } from './sentences/arrivals.ts';
import {
  brokenRowWords,
  lostBlockWords,
  missingBlockWords,
  refusedBlockWords,
  repeatedPaymentWords,
  rivalVotesWords,
} from './sentences/blocks.ts';
import {
  factCause,
  leaderTrouble,
  lostRepairWords,
  minorityWords,
  quorumTrouble,
  refusedPaymentWords,
  retryWords,
  unstableWords,
  waitingWords,
} from './sentences/causes.ts';
import { listConcurrent } from './sentences/concurrent.ts';
import { failedElectionWords, tellSplitVote } from './sentences/elections.ts';
import { factWords, hasSlots, type Telling } from './sentences/facts.ts';
import { falseVoteCause, tellFalseVote } from './sentences/false-votes.ts';
import {
  loneLockWords,
  missedMessageFact,
  slowVoterWords,
  survivingCommitWords,
  tellSurvivedFault,
} from './sentences/follow-up.ts';
import { carriedPaymentWords, dividedVotesWords } from './sentences/graph.ts';
import { alreadyDecidedWords, keptValueWords } from './sentences/kept-value.ts';
import { lastEventWords } from './sentences/last-event.ts';
import { lieCause, tellFailedLie } from './sentences/lies.ts';
import {
  caughtUpWords,
  committedBeforeWords,
  filledGapWords,
  missedCheckpointWords,
  otherAnswersWords,
  passedWords,
  replacedEntryWords,
} from './sentences/log.ts';
import { returnedPaymentWords } from './sentences/lost-payments.ts';
import { doubleSpendWords, isOvertaken, miningWords, undoneWords } from './sentences/mining.ts';
import { formerLeaderWords, lostStateWords } from './sentences/recovery.ts';
import { chooseRequest, replyWords } from './sentences/replies.ts';
import { findSlotStart, newEpochWords, passedSlotsWords } from './sentences/slots.ts';
import { circlingWords, stuckWords } from './sentences/stuck.ts';
import {
  cutOffCandidateWords,
  earlyTimeoutWords,
  furtherReportWords,
  loneTimeoutWords,
  longerTimeoutWords,
  startedTimerWords,
  unfollowedWords,
} from './sentences/timeouts.ts';
import { alarmWords, violationReason, violationWords } from './sentences/violations.ts';
import { approachTo } from './stops.ts';
import { findBlockage, isGoingInCircles } from './stuck.ts';
import { differingHashes, isAbsent, needsElection } from './text/replicas.ts';

export { deliver } from './deliver.ts';

/** A fact or a sentence that the caption could hold, or nothing. */
type Candidate = Fact | string | false | undefined;

/** A sentence that is not essential is added only while the caption stays within these limits. */
const ROOM = { sentences: 3, characters: 200 };

/** The headlines that say little without their cause. */
const ALWAYS_EXPLAINED: readonly FactKind[] = [
  'replies',
  'repair',
  'gap',
  'ignored',
  'held-back',
  'copy',
  'supply',
];

/**
 * @param frame the frame on display, with its board
 * @param turningPoints the cursors at which the scenario has a caption of its own
 */
export function narrate(run: PageRun, frame: Frame, turningPoints: readonly number[] = []): Narration {
  const telling = withoutToldCommands(createTelling(run, frame), turningPoints);
  const [top] = telling.ranked;
  const told = tellStuck(telling) ?? (top === undefined ? tellWaiting(telling) : tell(top, telling));
  const knownRule = findKnownRule(told, telling);
  const alarm = frame.broken && { alarm: alarmWords(frame.broken, telling) };
  const reason = violationReason(told.facts, telling) ?? mainReason(told.facts, telling);
  const lastEvent = lastEventWords(telling);
  const consequence =
    formerLeaderWords(telling) || (top && survivingCommitWords(top, telling)) || lostStateWords(telling);
  const request = chooseRequest(told.facts, frame, telling.start);
  const repairs = repairsInFlight(telling.earlier, frame);
  const passed =
    frame.viewer === undefined &&
    passedWords(approachTo(run, frame.cursor, frame.followed).passed, told.facts, telling);
  return {
    ...told,
    // A local view tells of all that its replica has seen, and not only of the last delivery.
    start: frame.viewer === undefined ? telling.start : deliveryStart(run, frame.cursor),
    ...(knownRule && { knownRule }),
    ...(passed && { passed }),
    ...(repairs && { repairs }),
    ...(request && { request }),
    ...(consequence && { consequence }),
    ...alarm,
    ...(lastEvent && { lastEvent }),
    ...(reason && { reason }),
  };
}

export function createTelling(run: PageRun, frame: Frame): Telling {
  const { cursor, viewer, replicas } = frame;
  const earlier = viewer === undefined ? factsBefore(run, cursor) : localFacts(run, frame, viewer);
  const start = viewer === undefined ? deliveryStart(run, cursor) : 0;
  const absent = replicas.filter(isAbsent).map(({ id }) => id);
  // The caption of a command already names the message that it has dropped or delayed.
  const recent = earlier.filter(({ kind, event }) => event >= start && kind !== 'missed');
  // The routine of earlier slots is only summed up.
  const slotStart = findSlotStart(recent, { run });
  const current = recent.filter(({ event, weight }) => event >= slotStart || weight !== 'routine');
  const isClosedGap = ({ kind, who, because }: Fact): boolean =>
    kind === 'gap' && replicas[Number(who[0])]?.glyph?.executedSlot !== Number(because?.open) - 1;
  const isPastShortage = (fact: Fact): boolean =>
    fact.kind === 'replies' && replyWords(fact, frame).length === 0;
  const isPastRepair = ({ repair }: Fact): boolean => repair !== undefined && !isOnItsWay(repair, frame);
  const isOldCheckpoint = ({ kind, code, who, slot = 0 }: Fact): boolean =>
    kind === 'checkpoint' &&
    current.some((other) => other.code === code && `${other.who}` === `${who}` && (other.slot ?? 0) > slot);
  // The caption of a repair says that a repeated request gets the stored reply.
  const isToldByRepair = ({ kind, request }: Fact): boolean =>
    kind === 'copy' && request !== undefined && current.some(({ repair }) => repair?.answers === 'REQUEST');
  // A replica's step in a slot has passed once the same delivery decides that slot.
  const isOvertakenByDecision = ({ kind, isKey, who, event, slot }: Fact): boolean =>
    kind === 'step' &&
    !isKey &&
    slot !== undefined &&
    viewer === undefined &&
    current.some(
      (other) =>
        other.kind === 'decision' &&
        other.slot === slot &&
        other.event > event &&
        `${other.who}` === `${who}`,
    );
  const lasting = current.filter(
    (fact) =>
      !isOldCheckpoint(fact) &&
      !isClosedGap(fact) &&
      !isPastShortage(fact) &&
      !isOvertakenByDecision(fact) &&
      !isPartOfPastAct(fact, run, frame) &&
      !isPastRepair(fact) &&
      !isToldByRepair(fact),
  );
  // Two balances show a wrong reply better than two receipts do.
  const isBalance = ({ kind, who }: Fact): boolean =>
    kind === 'replies' && frame.clients.some(({ id, request }) => id === who[0] && request?.balance);
  lasting.sort((a, b) => Number(isBalance(b)) - Number(isBalance(a)));
  const ranked = withoutOpenChoices(rankFacts(lasting, run.assembly.manifest, absent, earlier), frame);
  const { followed } = frame;
  return { run, frame, start, ranked: followed ? withFollowedFirst(ranked, followed, run) : ranked, earlier };
}

/** Deliver stops at a scenario's caption about a crash, so the rest of the delivery need not announce it. */
function withoutToldCommands(telling: Telling, turningPoints: readonly number[]): Telling {
  const { run, frame, ranked } = telling;
  const last = turningPoints.findLast((cursor) => cursor < frame.cursor);
  if (last === undefined) return telling;
  const { index } = run.recording.log;
  const isTold = ({ kind, event }: Fact): boolean =>
    kind === 'command' && event < last && index.timeOf(event) === index.timeOf(last - 1);
  return { ...telling, ranked: ranked.filter((fact) => !isTold(fact)) };
}

/** A lie may bring its own payments. They are sent with the user's act, and are no news after it. */
function isPartOfPastAct({ event, who }: Fact, run: PageRun, frame: Frame): boolean {
  const at = run.recording.log.index.timeOf(event);
  if (at === frame.at || !who.some(isClient)) return false;
  return run.session.interventions.some(
    (act) => act.do === 'submit' && act.joins && toMicroseconds(act.atMs) === at,
  );
}

function tellStuck({ run, frame }: Telling): Narration | undefined {
  if (frame.viewer !== undefined) return undefined;
  const blockage = findBlockage(run, frame.cursor);
  if (blockage) return { facts: [], sentences: stuckWords(blockage) };
  return isGoingInCircles(run, frame) ? { facts: [], sentences: circlingWords(frame) } : undefined;
}

/** The explanation of the headline's rule, if the caption has it and the rule has made a headline before. */
function findKnownRule({ facts: [top], sentences }: Narration, telling: Telling): string | undefined {
  const { run, frame, start } = telling;
  if (top === undefined || frame.viewer !== undefined || start === 0) return undefined;
  const { manifest } = run.assembly;
  const isRule = narrationOf(manifest, top.code, top.because)?.why || top.kind === 'equivocation';
  const cause = isRule ? factCause(top, telling) : '';
  if (!sentences.slice(1).includes(cause)) return undefined;
  const isSameRule = (fact: Fact | undefined): boolean =>
    fact?.kind === top.kind && fact.code === top.code && fact.because?.case === top.because?.case;
  const isKnown = deliveriesBefore(run, start).some(
    ({ facts }) => facts.some(isSameRule) && isSameRule(rankFacts(facts, manifest, [])[0]),
  );
  return isKnown ? cause : undefined;
}

/** A corrupted replica's hash is told at its first decision afterwards. */
function isHashNew({ run, earlier, start, frame }: Telling): boolean {
  const corrupted = frame.replicas.filter((replica) => replica.corrupted).map(({ id }) => id);
  const last = earlier.findLast(
    ({ kind, event, who }) =>
      event < start && kind === 'decision' && corrupted.some((id) => who.includes(id)),
  );
  const before = last && run.recording.log.standingAt(last.event)?.faults.damaged;
  return corrupted.some((id) => !before?.includes(id));
}

function tellWaiting(telling: Telling): Narration {
  const trouble = quorumTrouble(telling) || leaderTrouble(telling);
  const missed = missedMessageFact(telling);
  const waits = missed ? factWords(missed, telling) : waitingWords(telling) || 'Nothing new has happened.';
  const sentences = [
    trouble,
    waits,
    loneTimeoutWords(telling) || lostRepairWords(telling),
    unstableWords(telling),
  ];
  return { facts: missed ? [missed] : [], sentences: sentences.filter(Boolean) };
}

function tell(top: Fact, telling: Telling): Narration {
  const { ranked, frame } = telling;
  const facts = ranked.filter(({ kind }) => kind === 'violation');
  const doubleSpend = doubleSpendWords(telling);
  if (doubleSpend.length > 0) {
    const keyFacts = ranked.filter((fact) => fact.isKey && !isOvertaken(fact, telling));
    return { facts: [...facts, ...keyFacts], sentences: doubleSpend };
  }
  const arrivals = tellMixedArrivals(top, telling);
  if (arrivals !== undefined && missedMessageFact(telling) === undefined) return arrivals;
  const sentences = [...undoneWords(telling), ...violationWords(facts, telling)];
  const add = (said: Candidate, isEssential = false): void => {
    if (!said || facts.some((fact) => fact === said)) return;
    const isFact = typeof said !== 'string';
    const sentence = isFact ? factWords(said, telling) : said;
    const isFull =
      sentences.length >= ROOM.sentences || [...sentences, sentence].join(' ').length > ROOM.characters;
    if (isFull && !isEssential) return;
    // Concurrent slots share a sentence, which the outcome of a fault may have extended.
    const isShared =
      isFact &&
      listConcurrent(said, ranked).some(
        (fact) => facts.includes(fact) && factWords(fact, telling) === sentence,
      );
    if (isFact) facts.push(said);
    const isRepeated = sentences.some(
      (earlier) => earlier === sentence || earlier.startsWith(sentence.replace(/\.$/, ', so ')),
    );
    if (!isShared && !isRepeated) sentences.push(sentence);
  };
  // A new lie may begin in the delivery that decides an earlier one.
  const ending = (top.kind === 'equivocation' && ranked.find(({ kind }) => kind === 'decision')) || top;
  // A lie that leaves one replica locked alone has not failed yet.
  const failedLie = loneLockWords(top, telling) ? undefined : tellFailedLie(ending, telling);
  const lie = tellFalseVote(top, telling) ?? failedLie;
  const survived = lie ? undefined : tellSurvivedFault(top, telling);
  const outcome = lie ?? survived ?? tellSplitVote(top, telling);
  if (outcome !== undefined) {
    facts.push(...outcome.facts);
    sentences.push(...outcome.sentences);
    add(refusedPaymentWords(top, telling), true);
  } else if (mayBeStalled(top, telling)) add(quorumTrouble(telling));
  add(newEpochWords(top, telling), true);
  if (outcome === undefined || top.isKey || ending !== top) add(top, true);
  if (top.kind === 'decision') add(returnedPaymentWords(telling, top), true);
  add(refusedBlockWords(top, telling), true);
  if (top.isKey || ALWAYS_EXPLAINED.includes(top.kind)) add(factCause(top, telling), true);
  // What goes on meanwhile, such as the proposal of another client's payment.
  if (top.kind === 'ignored' || top.kind === 'copy')
    add(
      ranked.find(({ weight }) => weight === undefined),
      true,
    );
  // A false leader makes its claim with a proposal.
  if (top.code === PRETENCE_RULE)
    add(
      ranked.find(({ event, message }) => event === top.event && message !== undefined),
      true,
    );
  for (const sentence of miningWords(top, telling)) add(sentence, true);
  for (const highlight of listHighlights(top, telling)) add(highlight, true);
  // The cause belongs right after the headline, but the essential facts claim their room first.
  const headline = sentences.length;
  const forked = frame.broken?.property === 'agreement' && facts.find(({ code }) => code === 'agreement');
  const isTold = (fact: Fact): boolean =>
    (fact.kind === 'decision' && !!forked && fact.who.every((id) => forked.who.includes(id))) ||
    (fact.kind === 'leader' && isMereTurn(fact, top, telling)) ||
    (fact.kind === 'checkpoint' && isMereCheckpoint(top, telling)) ||
    (fact.kind === 'retry' && retryWords(top, telling) !== '');
  const isPast = (fact: Fact): boolean => isOvertaken(fact, telling) || isLearntLate(fact, telling);
  if (top.isKey) add(findFirstLie(telling), true);
  for (const fact of ranked)
    if (fact.isKey ? !isPast(fact) : fact.weight === 'essential' && !isTold(fact)) add(fact, true);
  if (top.kind === 'violation' || top.kind === 'repair') return { facts, sentences };
  // A copy that the user has made needs its explanation also beside greater news.
  const doubled = facts.find((fact) => fact !== top && fact.kind === 'copy' && fact.message);
  add(doubled && factCause(doubled, telling), true);
  add(repeatedPaymentWords(facts, telling), true);
  add(carriedPaymentWords(telling), true);
  add(top.kind === 'decision' && ranked.find(({ kind }) => kind === 'gap'), true);
  add(filledGapWords(top, telling), true);
  add(replacedEntryWords(telling), true);
  add(caughtUpWords(telling), true);
  for (const sentence of passedSlotsWords(telling)) add(sentence, true);
  add(unstableWords(telling), top.kind === 'timeout');
  if (top.kind === 'timeout') add(loneTimeoutWords(telling), true);
  // A reminder must not crowd a key event or an explanation.
  const lostRepair = top.weight === 'routine' && lostRepairWords(telling);
  add(lostRepair || missedMessageFact(telling), sentences.length < ROOM.sentences && !top.isKey);
  const essential = sentences.length;
  if (ranked.some(({ kind }) => kind === 'decision') && isHashNew(telling)) add(differingHashes(frame), true);
  for (const cause of listCauses(top, telling))
    if (headline === 1 && sentences.length === essential) add(cause);
  sentences.splice(headline, 0, ...sentences.splice(essential));
  add(missedCheckpointWords(telling), true);
  if (['quorum', 'decision', 'answer'].includes(top.kind)) add(unfollowedWords(telling));
  add(otherAnswersWords(top, telling));
  add(minorityWords(top, telling));
  if (outcome === undefined || survived) add(findExplainedRefusal(top, telling));
  if (outcome === undefined) add(slowVoterWords(top, telling) || missingBlockWords(top, telling));
  return { facts, sentences };
}

/** What sets this step apart from an ordinary one of its kind. It takes the place of the usual cause. */
function listHighlights(top: Fact, telling: Telling): readonly Candidate[] {
  const loneLock = loneLockWords(top, telling);
  if (loneLock) return [factCause(top, telling), loneLock];
  const forced = top.kind === 'timeout' && earlyTimeoutWords(telling);
  return [
    ...furtherReportWords(top, telling),
    forced && telling.ranked.find((fact) => fact.kind === 'timeout' && fact !== top),
    forced || longerTimeoutWords(top, telling),
    retryWords(top, telling),
    ...startedTimerWords(top, telling),
    cutOffCandidateWords(top, telling),
    alreadyDecidedWords(top, telling),
    committedBeforeWords(top, telling),
    keptValueWords(top, telling),
    brokenRowWords(top, telling),
    rivalVotesWords(top, telling),
    dividedVotesWords(top, telling),
    lostBlockWords(top, telling),
  ];
}

/**
 * Beside other news, it matters little whose turn it is, unless that replica is absent or proposes a payment.
 * Beside the decision of a chain, not even that does. A prepared run tells it all the same.
 */
function isMereTurn(leader: Fact, top: Fact, { run, frame: { board }, ranked }: Telling): boolean {
  const { who, isAbsent, slot, view } = leader;
  const hasBlocks = board !== undefined && 'blocks' in board;
  const isTurn = hasBlocks || (slot !== undefined && view === 0);
  if (!isTurn || run.session.interventions.length === 0) return false;
  const proposes = (fact: Fact): boolean =>
    fact !== top && fact.kind === 'proposal' && `${fact.who}` === `${who}` && !fact.message?.hollow;
  return (hasBlocks && top.kind === 'decision') || !(isAbsent || ranked.some(proposes));
}

/** In an improvised run, a checkpoint beside a fault or after an earlier one matters only if it is missed. */
function isMereCheckpoint(top: Fact, telling: Telling): boolean {
  const { run, earlier, start } = telling;
  if (run.session.interventions.length === 0 || missedCheckpointWords(telling) !== '') return false;
  return isTrouble(top) || earlier.some(({ kind, event }) => kind === 'checkpoint' && event < start);
}

/** In an improvised run, a quorum that others have had before is no news beside the headline. */
function isLearntLate(fact: Fact, { run, earlier, start }: Telling): boolean {
  if (fact.kind !== 'quorum' || run.session.interventions.length === 0) return false;
  const { manifest } = run.assembly;
  const key = sameKey(fact, manifest);
  return earlier.some((old) => old.event < start && old.code === fact.code && sameKey(old, manifest) === key);
}

/** The lie that the user waits for is told even beside a key event. */
function findFirstLie({ run, ranked, earlier, start }: Telling): Fact | undefined {
  const before = earlier.findLast(
    ({ kind, event }) => event < start && ['command', 'equivocation'].includes(kind),
  );
  const isAwaited = run.session.interventions.length > 0 && before?.kind === 'command';
  return isAwaited ? ranked.find(({ kind }) => kind === 'equivocation') : undefined;
}

/** A refusal that the protocol explains, such as that of a ballot, is worth telling beside greater news. */
function findExplainedRefusal(top: Fact, { run, ranked }: Telling): Fact | undefined {
  return ranked.find(
    ({ kind, code }) =>
      kind === 'refusal' && code !== top.code && narrationOf(run.assembly.manifest, code)?.why,
  );
}

/** True if the lack of a quorum would say more than this fact. */
function mayBeStalled({ kind, weight }: Fact, { run, frame }: Telling): boolean {
  const hasUserActed = run.session.interventions.length > 0;
  // With a shared clock nobody times out, and the votes go on in vain.
  if (kind === 'step' && hasUserActed && run.assembly.manifest.cluster.clocked) return true;
  return weight === 'routine' || (kind === 'timeout' && (hasUserActed || needsElection(frame)));
}

/** What may explain the headline, the best first. */
function listCauses(top: Fact, telling: Telling): readonly Candidate[] {
  // Requests have no letters, so two facts about them would read alike.
  const isRepetition = ({ kind, message }: Fact): boolean =>
    kind === top.kind && message?.type === 'REQUEST' && top.message?.type === 'REQUEST';
  // The caption must not run backwards, or end on a lock that the same step has moved again.
  const isOutdated = (fact: Fact): boolean =>
    telling.ranked.some(
      (other) => (other === top || other.event === fact.event) && isNewerQuorum(other, fact),
    );
  const others = telling.ranked.filter((fact) => fact !== top && !isRepetition(fact) && !isOutdated(fact));
  const news = others.filter(({ weight }) => weight === undefined);
  const first = (...kinds: readonly string[]): Fact | undefined =>
    news.find(({ kind }) => kinds.includes(kind) && kind !== top.kind);
  const isStalled = top.weight === 'routine' || (top.weight === 'minor' && top.kind === 'received');
  const isAlike = ({ kind, code, message, weight, who }: Fact): boolean =>
    (kind === 'command' || `${who}` !== `${top.who}`) &&
    kind === top.kind &&
    code === top.code &&
    message?.type === top.message?.type &&
    weight !== 'routine' &&
    // The headline stands for all messages of this type that its replicas have received.
    !(kind === 'received' && who.some((id) => top.who.includes(id)));
  // A refusal is not explained by what its sender waits for.
  const isRefused =
    top.message?.answer === 'no' && !top.who.some((id) => telling.frame.replicas[Number(id)]?.waiting);
  const isWaitMisleading = awaitsSameAgain(top, telling) || isFromReplicaWithRequest(top, telling);
  // What a standing rule or a partition loses does not explain why the others succeed.
  const isSuccess = top.kind === 'quorum' || top.kind === 'answer';
  const isLoss = ({ kind, code }: Fact): boolean =>
    kind === 'lost' && code !== 'crashed' && !((code === 'rule' || code === 'cut') && isSuccess);
  const isAbsentLeader = ({ kind, who }: Fact): boolean =>
    kind === 'leader' &&
    telling.frame.replicas.some((replica) => who.includes(replica.id) && isAbsent(replica));
  return [
    refusedPaymentWords(top, telling),
    ['refusal', 'checkpoint', 'transfer', 'restored'].includes(top.kind) && factCause(top, telling),
    first('gap'),
    top.kind === 'proposal' && findNeededRetry(telling),
    first('equivocation', 'lie', 'refusal'),
    (top.kind === 'leader' ? !first('timeout') : top.kind === 'decision' && !top.code) && first('quorum'),
    falseVoteCause(top, telling) || lieCause(top, telling),
    (top.kind === 'timeout' || isStalled) && quorumTrouble(telling),
    failedElectionWords(top, telling),
    ['timeout', 'retry'].includes(top.kind) && leaderTrouble(telling),
    ['decision', 'takeover', 'leader'].includes(top.kind) && factCause(top, telling),
    findExplainedRefusal(top, telling),
    others.find((fact) => isLoss(fact) && !isLasting(fact, telling)),
    others.find(isAbsentLeader),
    first('takeover', 'timeout'),
    top.kind === 'timeout' && top.weight === 'routine' && others.find(({ kind }) => kind === 'refusal'),
    top.kind !== 'answer' && others.find(isAlike),
    top.kind === 'lost' && others.find(({ kind }) => kind === 'received'),
    factCause(top, telling),
    news.find(({ who }) => top.kind === 'quorum' || `${who}` !== `${top.who}`),
    news.find(({ kind, code }) => kind === 'step' && code !== top.code),
    isStalled && !isRefused && !isWaitMisleading && waitingWords(telling, top.who),
  ];
}

/** True if a partition or a rule has already lost messages in an earlier delivery since the last command. */
function isLasting({ code }: Fact, { earlier, start }: Telling): boolean {
  const last = earlier.findLast(
    (fact) => fact.event < start && (fact.kind === 'command' || (fact.kind === 'lost' && fact.code === code)),
  );
  return (code === 'cut' || code === 'rule') && last?.kind === 'lost';
}

/** A client that asks again explains a proposal of a log if a request has been lost before. */
function findNeededRetry({ frame, ranked, earlier }: Telling): Fact | undefined {
  const wasLost = earlier.some(({ kind, message }) => kind === 'lost' && message?.type === 'REQUEST');
  return wasLost && hasSlots(frame) ? ranked.find(({ kind }) => kind === 'retry') : undefined;
}

/** True if a receiver now waits for another message of the type that it has just got. */
function awaitsSameAgain({ kind, who, message }: Fact, { frame }: Telling): boolean {
  return frame.replicas.some(
    ({ id, waiting }) =>
      kind === 'received' &&
      who.includes(id) &&
      waiting &&
      'message' in waiting &&
      waiting.message === message?.type,
  );
}

/** True if the sender of a message waits only for the proposal of a request, which is another matter. */
function isFromReplicaWithRequest({ kind, others = [], message }: Fact, { frame }: Telling): boolean {
  if (kind !== 'received' || message?.type === 'REQUEST') return false;
  return frame.replicas.some(
    ({ id, waiting }) =>
      others.includes(id) && waiting && 'message' in waiting && 'request' in waiting.subject,
  );
}

/** True if a replica has followed the same rule again, for a later view. */
function isNewerQuorum({ kind, code, who, because }: Fact, older: Fact): boolean {
  const isSameRule = kind === 'quorum' && code === older.code && who.some((id) => older.who.includes(id));
  return isSameRule && Number(because?.view) > Number(older.because?.view);
}

/** What the viewer has done within the last network delay. Nothing that happened elsewhere affects it. */
function localFacts(run: PageRun, { cursor, at }: Frame, viewer: ReplicaId): readonly Fact[] {
  const { index } = run.recording.log;
  const since = index.cursorAt(at - Math.max(1, run.assembly.plan.network.delay.max));
  const tallies: Tallies = new Map();
  const facts: Fact[] = [];
  for (let next = Math.max(since, cursor - limits.heardSearch); next < cursor; next++) {
    const event = index.isAt(next, viewer) ? run.recording.glance(next) : undefined;
    if (event?.kind === 'replica') facts.push(...replicaFacts(run, event, tallies));
  }
  return facts;
}
