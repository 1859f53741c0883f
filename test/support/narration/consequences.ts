/** Checks what a caption says about a quorum without somebody, a special timeout, a lock or a kept value. */
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { Delivery } from './captions.ts';
import { areValues, GROUP, isGroup, readGroup, VALUES } from './reading.ts';
import { repeat } from './recorded-reasons.ts';
import { hueOf, NIL, type Step } from './steps.ts';
import { hasVoted, weigh } from './votes.ts';

type Words = Readonly<Record<string, string>>;
type Judge = (words: Words, delivery: Delivery, subject: readonly ReplicaId[]) => boolean;

const WHO = `(?<group>${GROUP})`;
const VALUE = `(?<value>${VALUES})`;
const VIEW = '\\w+ (?<view>\\d+)';

const CLAIMS: Readonly<Record<string, readonly [pattern: string, isTrue: Judge]>> = {
  'quorum of the others': [`^(?:The others are a quorum|A quorum forms) without ${WHO}`, isQuorumWithout],
  'quorum without the leader': [`^The leader ${WHO} .* the others are a quorum`, isQuorumWithout],
  'vote before a crash': [
    `^${WHO} had voted before`,
    ({ group }, delivery) =>
      readGroup(group, delivery.run).every(
        (id) =>
          delivery.run.recording.stateAt(id, delivery.frame.cursor) === null &&
          delivery.steps.some((step) => listCounted(step, delivery).flat().includes(id)),
      ),
  ],
  'forced timeout': [`^The timers? of ${WHO} \\w+ made to run out early`, isForced],
  'longer timeout': [
    `^The timeout has (?<verb>\\w+) since ${VIEW}, from (?<before>.+)ms to (?<now>.+)ms`,
    hasGrown,
  ],
  'nobody follows': [`^Nobody follows ${WHO}`, haveTimedOutAlone],
  'too few to end a view': [`^${WHO} cannot end the \\w+ alone`, haveTimedOutAlone],
  'nobody has followed': [
    `^Nobody has followed ${WHO}, .* for ${VIEW}`,
    (words, delivery) =>
      haveTimedOutAlone(words, delivery) &&
      readGroup(words.group, delivery.run).every(
        (id) => glyphOf(id, delivery).change?.target === Number(words.view),
      ),
  ],
  'cut-off candidate': [
    `^${WHO} \\w+ cut off, so .* leader R(?<leader>\\d+) stays in ${VIEW}`,
    isAheadOfLeader,
  ],
  'lone lock': [
    `^Nobody else is locked on ${VALUE}`,
    ({ value }, delivery, subject) => {
      const { frame, run } = delivery;
      const running = frame.replicas.filter(({ status }) => status !== 'crashed').map(({ id }) => id);
      const locked = running.filter((id) =>
        areValues(value, [glyphOf(id, delivery).lock?.digest], frame, run),
      );
      return locked.length === 1 && subject.includes(locked[0]);
    },
  ],
  'already decided': [
    `^In fact, ${WHO} \\w+ already decided ${VALUE}`,
    ({ group, value }, delivery) =>
      readGroup(group, delivery.run).every((id) => listDeciders(value, delivery.past, delivery).includes(id)),
  ],
  'kept value': [
    `^The new leader has kept ${VALUE}, which only ${WHO} had`,
    ({ group, value }, delivery) => {
      const before = delivery.past.filter(({ index }) => index < delivery.from);
      const isDecidedNow = listDeciders(value, delivery.steps, delivery).length > 0;
      return isDecidedNow && isGroup(group, listDeciders(value, before, delivery), delivery.run);
    },
  ],
};

export function judgeConsequences(sentence: string, subject: readonly ReplicaId[], delivery: Delivery) {
  return Object.entries(CLAIMS).flatMap(([name, [pattern, isTrue]]) => {
    const found = new RegExp(pattern).exec(sentence);
    return found === null ? [] : { name, isTrue: isTrue(found.groups, delivery, subject) };
  });
}

export function membersOf({ run, frame }: Delivery) {
  return run.recording.log.standingAt(frame.cursor).members.now;
}

export function glyphOf(id: ReplicaId, { past }: Delivery) {
  return past.findLast(({ replica }) => replica === id)?.glyphs[1];
}

/** The replicas that the caption names first. */
export function readHeadlineGroup({ sentences, run }: Delivery): readonly ReplicaId[] {
  return readGroup(new RegExp(GROUP).exec(sentences.join(' '))?.[0] ?? '', run);
}

/** Each other replica of the headline has counted a quorum of votes that reached it, none from the group. */
function isQuorumWithout({ group }: Words, delivery: Delivery): boolean {
  const absent = readGroup(group, delivery.run);
  const members = membersOf(delivery);
  const hasCounted = (step: Step) =>
    listCounted(step, delivery).some(
      (voters) => weigh(members, voters) >= members.quorum && !voters.some((id) => absent.includes(id)),
    );
  const others = readHeadlineGroup(delivery).filter((id) => !absent.includes(id));
  return others.length > 0 && others.every((id) => delivery.stepsOf(id).some(hasCounted));
}

/** For each count in a step: the voters whose vote had really reached the replica. */
function listCounted(step: Step, { knowledge }: Delivery): readonly (readonly ReplicaId[])[] {
  return (repeat(step) ?? [])
    .flatMap(({ reason }) => reason?.parts ?? [])
    .filter(({ form }) => form === 'count')
    .map((count) => count.voters.filter((id) => hasVoted(id, count, step, knowledge)));
}

function isTimer({ event }: Step): boolean {
  return event.input.kind === 'timer';
}

function isForced({ group }: Words, { run, frame, stepsOf }: Delivery): boolean {
  const expiries = run.recording.slice(0, frame.cursor).filter(({ command }) => command?.do === 'expire');
  const wasEnded = ({ event, replica }: Step) =>
    expiries.some(
      ({ at, command }) =>
        at === event.at && command.replica === replica && command.timer === event.input.timer,
    );
  return readGroup(group, run).every((id) => stepsOf(id).filter(isTimer).some(wasEnded));
}

/** The lengths are those with which the timers were set. */
function hasGrown(words: Words, { past, steps }: Delivery): boolean {
  const readUs = (ms: string) => 1000 * Number(ms.replace(/[^\d.]/g, ''));
  const hasLength = (step: Step, ms: string) => {
    const set = past
      .filter(({ replica, index }) => replica === step.replica && index < step.index)
      .flatMap((earlier) => earlier.effects('arm'))
      .findLast(({ timer }) => timer === step.event.input.timer);
    return Math.abs(set?.after - readUs(ms)) < 1000;
  };
  const isDouble = Math.abs(readUs(words.now) - 2 * readUs(words.before)) < 1000;
  const inView = past.filter((step) => isTimer(step) && step.glyphs[0].view === Number(words.view));
  return (
    isDouble === (words.verb === 'doubled') &&
    inView.some((step) => hasLength(step, words.before)) &&
    steps.filter(isTimer).some((step) => hasLength(step, words.now))
  );
}

/** They are at most f, and no other honest replica has sent what their timeout made them send. */
function haveTimedOutAlone({ group }: Words, delivery: Delivery): boolean {
  const { run, past } = delivery;
  const who = readGroup(group, run);
  const call = past
    .filter((step) => isTimer(step) && who.includes(step.replica))
    .flatMap(({ sent }) => sent)
    .findLast(
      ({ type, digest, envelope }) => !envelope.resend && (hueOf(run, type) === 'change' || digest === NIL),
    );
  if (call === undefined) return false;
  const isAlike = ({ type, view, slot, digest, envelope }) =>
    !envelope.resend &&
    type === call.type &&
    view === call.view &&
    (call.digest !== NIL || (digest === NIL && slot === call.slot));
  const callers = past
    .filter((step) => step.sent.some(isAlike) && step.isHonest)
    .map(({ replica }) => replica);
  const members = membersOf(delivery);
  return isGroup(group, callers, run) && weigh(members, who) <= members.faults;
}

function isAheadOfLeader({ group, leader, view }: Words, delivery: Delivery): boolean {
  const led = glyphOf(Number(leader), delivery);
  const raisesView = ({ glyphs: [before, after], sent }: Step) =>
    after.view > Math.max(before.view, led.view) &&
    sent.some(({ envelope }) => envelope.lost || envelope.held);
  return (
    led.view === Number(view) &&
    led.leaders.includes(Number(leader)) &&
    readGroup(group, delivery.run).every((id) => delivery.stepsOf(id).some(raisesView))
  );
}

function listDeciders(value: string, steps: readonly Step[], { frame, run }: Delivery): readonly ReplicaId[] {
  return steps
    .filter(({ commits }) => commits.some(({ digest }) => areValues(value, [digest], frame, run)))
    .map(({ replica }) => replica);
}
