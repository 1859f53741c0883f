/**
 * What the verbs of a caption claim, whoever wrote the sentence. "R0 and R2 send PREVOTE for nil" is true
 * only if each of the two has sent such a message in this delivery.
 */
import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { Delivery } from './captions.ts';
import { areValues, GROUP, MARK, readGroup, readNames, VALUES } from './reading.ts';
import { type Copy, hueOf, NIL, type Step } from './steps.ts';
import { weigh } from './votes.ts';

/** The named groups of a verb's pattern. */
type Words = Readonly<Record<string, string | undefined>>;

interface Verb {
  readonly name: string;
  readonly pattern: RegExp;
  isTrue(words: Words, steps: readonly Step[], delivery: Delivery): boolean;
}

const TYPE = '(?<type>[A-Z][A-Z-]{2,})s?';
const FOR_VALUE = `(?: for (?<value>${VALUES}|nil))?`;
const UNIT = '(?<unit>slot|view|round|term|epoch|height|ballot)';
const PLACE = String.raw`(?:,? (?:for|in|at|up to) ${UNIT} (?<number>\d+))?`;
const DECIDES = '(?:decide|deliver|commit|execute|finalise|confirm)';

/** The verb follows the subject of its sentence, "and", "but" or a pronoun. */
function verb(name: string, pattern: string, isTrue: Verb['isTrue']): Verb {
  return { name, isTrue, pattern: new RegExp(`(?:^${GROUP}| and| but|\\b[Ii]t|\\b[Tt]hey) ${pattern}`, 'g') };
}

const VERBS: readonly Verb[] = [
  verb('sends', `sends? (?:an? |its |their )?${TYPE}${FOR_VALUE}(?: to (?<to>${GROUP}))?`, sends),
  verb(
    'votes',
    `(?<type>(?:pre)?vote|precommit|attest)s? (?:for |to )?(?<value>${VALUES}|nil)${PLACE}`,
    votes,
  ),
  verb(
    'proposes',
    `(?:must )?proposes? (?<value>${VALUES})(?: again)?${PLACE}(?: to (?<to>${GROUP}))?`,
    proposes,
  ),
  verb('decides', `${DECIDES}s? (?:on )?(?<value>${VALUES})${PLACE}`, decides),
  verb(
    'receives',
    `(?<verb>receive|refuse)s? (?:the )?${TYPE}${FOR_VALUE}(?: from (?<from>${GROUP}))?`,
    receives,
  ),
  verb('has a quorum', `(?:has|have) a quorum of ${TYPE}${FOR_VALUE}`, hasQuorum),
  verb('times out', `times? out(?: again)?${PLACE}`, timesOut),
  verb('locks', `locks? on (?<value>${VALUES})`, locks),
  verb('is locked', `(?:is|are|has been) locked on (?<value>${VALUES})`, isLocked),
  verb('enters', String.raw`(?:enters?|skips? ahead to) (?:view|round) (?<number>\d+)`, enters),
];

/** Each claim that the sentence makes about its subject, and whether it is true of all these replicas. */
export function judgeVerbs(sentence: string, subject: readonly ReplicaId[], delivery: Delivery) {
  return VERBS.flatMap(({ name, pattern, isTrue }) =>
    [...sentence.matchAll(pattern)].map(({ groups }) => {
      const words = { ...groups, sentence };
      return { name, isTrue: subject.every((id) => isTrue(words, delivery.stepsOf(id), delivery)) };
    }),
  );
}

function isFor(copy: Copy, { value }: Words, { frame, run }: Delivery): boolean {
  if (value === undefined) return true;
  if (value === 'nil') return copy.digest === NIL;
  // A vote that has no digest of its own names blocks in its fields.
  const digests = copy.digest === null ? Object.values(copy.envelope.message) : [copy.digest];
  return digests.some((digest) => typeof digest === 'string' && areValues(value, [digest], frame, run));
}

function isAt({ slot, view }: Pick<Copy, 'slot' | 'view'>, { unit, number }: Words): boolean {
  return number === undefined || Number(number) === (unit === 'slot' ? (slot ?? view) : view);
}

/** In a joined sentence, the receivers are those of all the senders together. */
function reaches(copies: readonly Copy[], { to }: Words, { run }: Delivery): boolean {
  const receivers = to === undefined ? undefined : readGroup(to, run);
  return copies.some(({ peer }) => receivers?.includes(peer) ?? true);
}

function sends(words: Words, steps: readonly Step[], delivery: Delivery): boolean {
  // "R1 accepts A and sends PREPARE" says that the PREPARE is for A.
  const names = readNames(words.sentence);
  const only = names.length === 1 ? new RegExp(VALUES).exec(words.sentence)[0] : undefined;
  const copies = steps
    .flatMap((step) => step.sent)
    .filter((copy) => copy.type === words.type)
    .filter((copy) => isFor(copy, { value: words.value ?? (copy.digest ? only : undefined) }, delivery));
  return reaches(copies, words, delivery);
}

function votes(words: Words, steps: readonly Step[], delivery: Delivery): boolean {
  const { frame, run } = delivery;
  const isVote = (copy: Copy) =>
    copy.type === words.type.toUpperCase() && isFor(copy, words, delivery) && isAt(copy, words);
  // A vote that goes only to the voter itself is never sent.
  const votesToItself = (step: Step) =>
    step
      .effects('cite')
      .some(
        ({ because }) => because.to === step.replica && areValues(words.value, [because.digest], frame, run),
      );
  return steps.some((step) => step.sent.some(isVote) || votesToItself(step));
}

function proposes(words: Words, steps: readonly Step[], delivery: Delivery): boolean {
  const copies = steps
    .flatMap((step) => step.sent)
    .filter((copy) => hueOf(delivery.run, copy.type) === 'proposal' || copy.type.startsWith('PROPOS'))
    .filter((copy) => isFor(copy, words, delivery) && isAt(copy, words));
  // A new leader may put its proposals inside the message that announces it.
  const inside = steps
    .flatMap((step) => step.event.sent)
    .flatMap(({ message }) => message.proposals ?? [])
    .map((message) => delivery.run.assembly.manifest.summary(message))
    .filter((summary) => isFor(summary, words, delivery) && isAt(summary, words));
  return reaches(copies, words, delivery) || inside.length > 0;
}

function decides(words: Words, steps: readonly Step[], delivery: Delivery): boolean {
  const { frame, run, isOneOfSeveral } = delivery;
  const decisions = steps.flatMap(({ commits }) =>
    isOneOfSeveral ? commits.map((one) => [one]) : [commits],
  );
  return decisions.some((commits) => {
    const digests = commits.map(({ digest }) => digest);
    return commits.length > 0 && areValues(words.value, digests, frame, run) && isAt(commits.at(-1), words);
  });
}

function receives(words: Words, steps: readonly Step[], delivery: Delivery): boolean {
  // Each message has one value, so a list of values is a claim about each of them.
  const names = readNames(words.value ?? '');
  if (names.length > 1 && delivery.frame.blockNames === undefined)
    return names.every((name) => receives({ ...words, value: MARK + name + MARK }, steps, delivery));
  const senders = words.from === undefined ? [undefined] : readGroup(words.from, delivery.run);
  const copies = steps
    .filter((step) => words.verb === 'receive' || step.effects('refuse').length > 0)
    .flatMap((step) => step.received ?? [])
    .filter((copy) => copy.type === words.type && isFor(copy, words, delivery));
  return senders.every((sender) => copies.some(({ peer }) => peer === (sender ?? peer)));
}

/** The votes of a quorum must have arrived. The check of reasons compares the exact voters. */
function hasQuorum(words: Words, steps: readonly Step[], delivery: Delivery): boolean {
  const { run, knowledge } = delivery;
  const last = steps.at(-1);
  if (last === undefined) return false;
  const isVote = (statement) =>
    statement.type === words.type && isFor({ ...statement, envelope: statement }, words, delivery);
  const voters = [...Array(run.assembly.plan.replicas).keys()].filter(
    (id) => id === last.replica || knowledge.heard(last.replica, id, last.index).some(isVote),
  );
  const { history } = run.recording.log.standingAt(last.index).members;
  return (
    run.assembly.plan.bugs.length > 0 || history.some((members) => weigh(members, voters) >= members.quorum)
  );
}

function timesOut({ number }: Words, steps: readonly Step[]): boolean {
  return steps.some(
    (step) =>
      step.event.input.kind === 'timer' && (number === undefined || step.glyphs[0].view === Number(number)),
  );
}

function locks({ value }: Words, steps: readonly Step[], { frame, run }: Delivery): boolean {
  // A decision in the same step has cleared the lock again.
  const heldAfter = (step: Step) => [step.glyphs[1].lock, ...step.commits];
  return steps.flatMap(heldAfter).some((held) => held && areValues(value, [held.digest], frame, run));
}

function isLocked({ value }: Words, steps: readonly Step[], { frame, run }: Delivery): boolean {
  return steps
    .flatMap((step) => step.glyphs)
    .some(({ lock }) => lock && areValues(value, [lock.digest], frame, run));
}

function enters({ number }: Words, steps: readonly Step[]): boolean {
  // A decision may begin a new height with round 0, and a liar may enter the view with its second copy.
  return steps.some(
    (step) => step.glyphs[1].view >= Number(number) || step.commits.length > 0 || !step.isHonest,
  );
}
