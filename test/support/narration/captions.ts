/**
 * Compares the words of a caption with the trace, sentence by sentence. It reads the narrator's text, and
 * uses neither its code nor its facts.
 */

import type { ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import type { PageRun } from '../../../src/session/run/page-run.ts';
import type { Told } from '../narration.ts';
import type { Audit } from './audit.ts';
import { checkClients, isAboutReplies } from './clients.ts';
import { judgeConsequences } from './consequences.ts';
import type { Knowledge } from './knowledge.ts';
import { judgeLeaders } from './leaders.ts';
import { judgeLog, separateSlots } from './log.ts';
import { judgeOutcomes } from './outcomes.ts';
import { GROUP, IN_SLOT, readGroup, splitSentences, VALUES } from './reading.ts';
import { judgeRemarks } from './remarks.ts';
import { isTrueOf, type RuleSentence, recognise, subjectOf } from './rule-sentences.ts';
import type { Step } from './steps.ts';
import { judgeVerbs } from './verbs.ts';

/** One Deliver, with all that a check reads. */
export interface Delivery {
  readonly run: PageRun;
  /** The cursor before it, and the frame after it. */
  readonly from: number;
  readonly frame: Frame;
  /** The narrator's sentences, with marks around the names of values. */
  readonly sentences: readonly string[];
  /** True while the check is about one slot of a sentence that several share. */
  readonly isOneOfSeveral?: boolean;
  readonly steps: readonly Step[];
  /** All steps up to the end of this delivery. */
  readonly past: readonly Step[];
  readonly knowledge: Knowledge;
  stepsOf(replica: ReplicaId): readonly Step[];
}

/** The narrator says these also where no rule was cited, so they are checked only by their verbs. */
const GENERAL = new RegExp(
  String.raw`^${GROUP} (?:(?:decide|deliver)s? ${VALUES}${IN_SLOT}|now leads \w+ \d+)\.$`,
);

export function deliveryOf(
  run: PageRun,
  { from, to, frame }: Told,
  all: readonly Step[],
  knowledge: Knowledge,
): Delivery {
  const past = all.filter(({ index }) => index < to);
  const steps = past.filter(({ index }) => index >= from);
  const { sentences: told = [], passed = '' } = frame.narration ?? {};
  const sentences = splitSentences([...told, passed]);
  return {
    run,
    from,
    frame,
    sentences,
    steps,
    past,
    knowledge,
    stepsOf: (id) => steps.filter(({ replica }) => replica === id),
  };
}

export function checkCaption(whole: Delivery, audit: Audit): void {
  const { run, frame, sentences } = whole;
  /** By the words of a rule: the replicas that its latest headline named. */
  const subjects = new Map<object, readonly ReplicaId[]>();
  let previous: readonly ReplicaId[] = [];
  audit.count('captions');
  checkClients(whole, audit);
  for (const sentence of sentences.flatMap(separateSlots)) {
    const delivery = { ...whole, isOneOfSeveral: !sentences.includes(sentence) };
    if (isAboutReplies(sentence)) continue;
    const where = `@${frame.cursor} “${sentence}” in “${sentences.join(' ')}”`;
    const readings = recognise(sentence, run.assembly.manifest).filter(
      ({ position, row }) => position === 0 || subjects.has(row),
    );
    const [reading] = readings;
    const continued = reading && (subjectOf(reading, delivery) ?? subjects.get(reading.row));
    const subject = leadingGroup(sentence, run) ?? continued ?? previous;
    const claims = [
      ...judgeRule(sentence, readings, subjects, delivery).map((isTrue) => ({ name: 'rule', isTrue })),
      ...(isSpokenOfSubject(sentence) ? judgeVerbs(sentence, subject, delivery) : []),
      ...judgeOutcomes(sentence, subject, delivery),
      ...judgeConsequences(sentence, subject, delivery),
      ...judgeLog(sentence, delivery),
      ...judgeRemarks(sentence, delivery),
      ...judgeLeaders(sentence, delivery).map((isTrue) => ({ name: 'leader', isTrue })),
    ];
    for (const { name, isTrue } of claims) audit.claim(`caption: ${name}`, isTrue, where);
    if (/R\d|\ue000/.test(sentence)) audit.count(claims.length > 0 ? 'sentences read' : 'sentences unread');
    for (const found of readings)
      if (found.position === 0) subjects.set(found.row, subjectOf(found, delivery) ?? subject);
    previous = subject;
  }
}

function leadingGroup(sentence: string, run: PageRun): readonly ReplicaId[] | undefined {
  const group = new RegExp(`^(?:The .*? runs out at )?(${GROUP})[ ,]`).exec(sentence)?.[1];
  return group === undefined ? undefined : readGroup(group, run);
}

/** False for a general remark, such as "A candidate votes for itself". */
function isSpokenOfSubject(sentence: string): boolean {
  return (
    new RegExp(`^(?:${GROUP}|It|They|So|The .*? runs out at)\\b|, so (?:it|they) `).test(sentence) &&
    !/ lies: /.test(sentence)
  );
}

/** Empty if no rule has these words. */
function judgeRule(
  sentence: string,
  readings: readonly RuleSentence[],
  subjects: ReadonlyMap<object, readonly ReplicaId[]>,
  delivery: Delivery,
): readonly boolean[] {
  if (readings.length === 0 || GENERAL.test(sentence)) return [];
  const replicas = readings.flatMap(
    (reading) => subjectOf(reading, delivery) ?? subjects.get(reading.row) ?? [],
  );
  const isTrueOfReplica = (id: ReplicaId) => readings.some((reading) => isTrueOf(reading, id, delivery));
  const [first] = readings;
  if (first.position === 0) return [replicas.every(isTrueOfReplica)];
  // A cause continues the latest headline of its rule. A list of voters is true of one replica of it.
  const latest = readings.map((reading) => subjectOf(reading, delivery) ?? subjects.get(reading.row));
  const listsVoters = first.filled.some(([blank, words]) => blank !== 'who' && /^R\d/.test(words));
  return [latest.some((group) => (listsVoters ? group.some(isTrueOfReplica) : group.every(isTrueOfReplica)))];
}
