/** The sentences of the card. They claim an attack only with its run, and safety only with its basis. */
import type { Condition, Risk } from '../../../core/proof/conditions.ts';
import { formatCount, joinWithAnd, numberWord, plural } from '../../../core/text/names.ts';
import type { RuleRun } from '../../../explore/page-search/types.ts';
import { nameOfProperty } from '../../../session/frames/text/properties.ts';
import type { RuleAnswer } from '../../../session/inspection/rule-answer.ts';
import type { Topic } from './topic.ts';

export const WATCH: Readonly<Record<RuleRun['outcome'], string>> = {
  fork: 'Watch the fork',
  stall: 'Watch it stall',
  'deceived-client': 'Watch the deception',
  'forced-view-change': 'Watch the view change',
  violation: 'Watch what breaks',
};

const DOUBTS: Readonly<Record<Risk, string>> = {
  fork: 'the argument for safety fails',
  stall: 'progress is in doubt',
  'deceived-client': 'the client’s result is no longer guaranteed',
  'forced-view-change': 'a good leader is no longer protected',
};

const MAX_NAMED_CHANGES = 2;

export function writeHeadline(answer: RuleAnswer, topic: Topic, run: RuleRun | undefined): string {
  const { title, conditions, changed, dropped, safeBy } = answer;
  const changes = describeChanges(answer);
  if (topic === null) {
    if (dropped.length === 0) return 'No rule is struck out.';
    if (run !== undefined)
      return `${changes}, ${describeOutcome(answer, run, title)}${describeSize(answer, run)}.`;
    if (safeBy !== null) return `${changes}, the replicas still agree.`;
    if (answer.prepared?.isHarmless) return `${changes}, nothing breaks in the prepared run.`;
    return answer.failedLemma === null ? `${changes}, does anything break?` : `${changes}, the proof fails.`;
  }
  const failed = conditions.filter(({ holds }) => !holds);
  if (topic.holds) {
    if (failed.length > 0 || safeBy === null) return `This condition holds. ${topic.sentence}`;
    const proviso = answer.liars === 0 ? ' if nobody lies' : '';
    return `${changes}, ${title} is ${changed.length > 0 ? 'still ' : ''}safe${proviso}.`;
  }
  // The proof covers only agreement, and neither a deceived client nor all that a dropped rule may break.
  const isSafe =
    safeBy !== null &&
    answer.liars !== 0 &&
    dropped.length === 0 &&
    !failed.some(({ risk }) => risk === 'deceived-client');
  const outcome = run
    ? describeOutcome(answer, run, isSafe ? 'it' : title) + describeSize(answer, run)
    : DOUBTS[topic.risk];
  return `${changes}, ${isSafe ? `${title} is safe, but ` : ''}${outcome}.`;
}

function describeChanges({ changed, dropped, protocol }: RuleAnswer): string {
  const labels = changed.map(({ label }) => label);
  const numbers = labels.length > MAX_NAMED_CHANGES ? 'these numbers' : joinWithAnd(labels);
  if (dropped.length === 0) return `With ${numbers || formatCount(protocol.replicas, 'replica')}`;
  if (changed.length === 0) return `Without ${plural(dropped.length, 'this rule', 'these rules')}`;
  return `With ${numbers}, and ${formatCount(dropped.length, 'rule')} struck out`;
}

function describeOutcome(answer: RuleAnswer, { outcome, verdict, loop }: RuleRun, subject: string): string {
  const liars = answer.liars ?? 0;
  // The run of a dropped rule often needs no liar.
  const hasLiars = liars > 0 && answer.dropped.length === 0;
  const culprits = `${numberWord(liars).toLowerCase()} ${plural(liars, 'liar')}`;
  switch (outcome) {
    case 'fork':
      return hasLiars ? `${culprits} can cause a fork` : `${subject} can fork`;
    case 'stall':
      return `${subject} can ${loop ? 'go in circles without a decision' : 'stall'}`;
    case 'deceived-client':
      return hasLiars ? `${culprits} can deceive the client` : 'the client can be deceived';
    case 'forced-view-change':
      return `${culprits} can depose a good leader`;
    case 'violation':
      return `a run violates “${nameOfProperty(verdict).title}”`;
  }
}

function describeSize({ protocol, prepared }: RuleAnswer, run: RuleRun): string {
  const { scenario } = run.session.session;
  const replicas = typeof scenario === 'string' ? prepared?.replicas : scenario.protocol.replicas;
  return replicas === protocol.replicas || prepared?.needs
    ? ''
    : ` with ${replicas} replicas instead of your ${protocol.replicas}`;
}

/** The conditions for safety rest on each other, so none is called proved unless all of them hold. */
export function labelBasis({ safeBy }: RuleAnswer, { basis }: Condition): string {
  if (basis === 'unproved') return 'an informal argument';
  if (basis === 'paper') return 'the paper’s argument';
  return safeBy === 'proved' ? 'proved' : 'the proof needs this';
}

/** Why a changed quorum that the failed condition does not mention is safe. Empty if there is none. */
export function explainSafety({ safeBy, conditions, changed }: RuleAnswer, failed: Condition): string {
  const others = changed.filter(({ name }) => !failed.thresholds.includes(name));
  const condition = conditions.findLast(
    ({ risk, thresholds }) => risk === 'fork' && others.some(({ name }) => thresholds.includes(name)),
  );
  return safeBy === null || condition === undefined ? '' : `It cannot fork. ${condition.reason}`;
}

/** What safety rests on, or what has become of the proof. */
export function describeBasis({
  safeBy,
  failedLemma,
  hasProof,
  liars,
  dropped,
  protocol,
}: RuleAnswer): string {
  if (protocol.weights)
    return 'The conditions and the search count replicas, so they do not cover the weights of this run.';
  const faults = !liars ? 'nobody lies' : `at most ${formatCount(liars, 'replica lies', 'replicas lie')}`;
  if (safeBy === 'proved')
    return `Agreement among ${protocol.replicas} replicas is proved for a model of one slot, if ${faults}.`;
  if (safeBy === 'paper') return 'Safety rests on the paper’s argument, which no solver has checked here.';
  if (dropped.length === 0 || !hasProof) return '';
  if (failedLemma !== null) return `The proof fails at this lemma: “${failedLemma}”`;
  return `The stored proofs do not cover ${plural(protocol.bugs.length, 'this rule', 'this combination')}.`;
}
