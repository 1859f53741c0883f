/** Compares each part of a reason with the trace, and with the states of the replica that gave it. */
import { clusterWith } from '../../../src/core/kernel/cluster.ts';
import type { Digest, ReplicaId } from '../../../src/core/kernel/ids.ts';
import type {
  Change,
  Comparison,
  Operand,
  ReasonPart,
  Reports,
  Timeout,
  VoteCount,
} from '../../../src/core/kernel/shown/reason.ts';
import type { Claims } from '../explanations/oracle.ts';
import { fixtures } from '../fixtures.ts';
import type { Knowledge } from './knowledge.ts';
import { NIL, type Step } from './steps.ts';
import { hasVoted, weigh } from './votes.ts';

/** Where a reason was given. */
export interface Occasion {
  readonly step: Step;
  readonly knowledge: Knowledge;
  /** The name of the rule, or the code of the refusal. */
  readonly rule: string;
  /** The parts of this reason. */
  readonly parts: readonly ReasonPart[];
  /** The changes in all reasons of the step, in their order. */
  readonly changes: readonly Change[];
}

const VIEW = /^(?:view|round|term|epoch) (\d+)$/;

export function judgePart(part: ReasonPart, occasion: Occasion): Claims {
  const { step, knowledge } = occasion;
  const digests = JSON.stringify(part).match(/[\da-f]{64}/g) ?? [];
  const isKnown = (value: Digest) =>
    knowledge.knowsValue(step.replica, value, step.index) || fixturesOf(step).emptyValue === value;
  const judge = {
    count: judgeCount,
    reports: judgeReports,
    comparison: judgeComparison,
    change: judgeChange,
  };
  return {
    'the replica knows every value': digests.every(isKnown),
    ...(judge[part.form] ?? judgeTimeout)(part, occasion),
  };
}

function fixturesOf({ run }: Step) {
  return fixtures[run.assembly.manifest.id].narration;
}

function judgeCount(count: VoteCount, occasion: Occasion): Claims {
  const { step, knowledge, rule, parts } = occasion;
  const { voters, needed } = count;
  const { plan } = step.run.assembly;
  const { shortCounts = [] } = fixturesOf(step);
  const mayFail =
    voters.length === 0 ||
    shortCounts.some((short) => [rule, `${rule}: ${count.label.split(' ')[0]}`].includes(short)) ||
    parts.some(({ form }) => form === 'timeout');
  return {
    'nobody counts twice': new Set(voters).size === voters.length,
    'every voter has voted so': voters.every((voter) => hasVoted(voter, count, step, knowledge)),
    // A planted bug may lower a threshold, or let the replica act below it.
    ...(plan.bugs.length === 0 && {
      'the threshold is met': mayFail || weigh(count, voters) >= needed,
      'the threshold is the run’s': listThresholds(count, step, rule).includes(needed),
    }),
    'the weights are the run’s': listWeights(step).some((weights) => areWeights(count, weights)),
  };
}

/** The weights of the run's members so far, and those that the replica has in its own log. */
function listWeights(step: Step): readonly (readonly number[])[] {
  const { history } = step.run.recording.log.standingAt(step.index + 1).members;
  return [...history, ...step.glyphs, ...(fixturesOf(step).membersInLog?.(step) ?? [])].flatMap(
    ({ weights }) => (weights ? [weights] : []),
  );
}

function areWeights(count: VoteCount, weights: readonly number[]): boolean {
  return weights.every((weight, id) => weight === (count.weights?.[id] ?? 1));
}

function listThresholds(count: VoteCount, step: Step, rule: string): readonly number[] {
  const { manifest, plan } = step.run.assembly;
  const cluster = clusterWith(manifest, plan.options.own);
  const total = weigh(count, [...Array(plan.replicas).keys()]);
  const faults = count.weights === undefined ? plan.faults : cluster.faultsOf(total);
  const quorum = cluster.quorum(total, faults);
  const own =
    fixturesOf(step).thresholds?.({ total, faults, quorum, options: plan.options }, count.label) ?? {};
  return [own[rule] ?? own['*'] ?? quorum].flat();
}

function judgeReports({ reports, chosen }: Reports, { step, knowledge }: Occasion): Claims {
  const heard = (author: ReplicaId) => knowledge.heard(step.replica, author, step.index);
  const hasNamed = (author: ReplicaId, value: Digest | null) =>
    author === step.replica ||
    (fixturesOf(step).hasReported?.(author, value, heard(author), step) ??
      heard(author).some(
        ({ values }) => value === null || value === fixturesOf(step).emptyValue || values.has(value),
      ));
  return {
    'every reporter has reported so': reports.every(({ from, value }) => hasNamed(from, value)),
    'every signer has signed': reports.every(({ value, signers = [] }) =>
      signers.every((id) => hasNamed(id, value)),
    ),
    'the chosen value was reported': chosen === null || reports.some(({ value }) => value === chosen),
  };
}

function numbersIn({ text, note }: Operand): readonly number[] {
  return ((text ?? note ?? '').replace(/[\da-f]{64}|R\d+/g, '').match(/-?\d+(\.\d+)?/g) ?? []).map(Number);
}

/** Several numbers are compared in their order, as the term and then the length of a log are. */
function compareNumbers(left: Operand, right: Operand): number | undefined {
  const ours = numbersIn(left);
  const theirs = numbersIn(right);
  if (ours.length === 0 || ours.length !== theirs.length) return undefined;
  return ours.map((number, at) => Math.sign(number - theirs[at])).find((sign) => sign !== 0) ?? 0;
}

const SIGNS = { '=': [0], '≠': [-1, 1], '<': [-1], '≤': [-1, 0], '>': [1], '≥': [0, 1] };

function judgeComparison({ left, relation, right }: Comparison, { step, knowledge }: Occasion): Claims {
  const locks = [left, right].filter(({ isLock }) => isLock);
  const held = locks.length > 0 && {
    'the lock is the replica’s': locks.every((lock) => isLockAt(lock, step)),
  };
  const tip = ({ value, log }: Operand) => value ?? log?.at(-1)?.value;
  if (relation.includes('extend')) {
    if (!tip(left) || !tip(right)) return { ...held };
    return {
      ...held,
      'the chains are so related': knowledge.extends(tip(left), tip(right)) === (relation === 'extends'),
    };
  }
  const hasValues = left.value !== undefined && right.value !== undefined;
  const hasTexts = left.text !== undefined && right.text !== undefined;
  if (hasValues && !hasTexts && ['=', '≠'].includes(relation))
    return { ...held, 'the values are so related': (left.value === right.value) === (relation === '=') };
  const sign = compareNumbers(left, right);
  return {
    ...held,
    ...(sign !== undefined && { 'the numbers are so related': SIGNS[relation].includes(sign) }),
  };
}

function isLockAt({ value }: Operand, step: Step): boolean {
  const held = [...step.glyphs.map(({ lock }) => lock), ...step.commits].map((lock) => lock?.digest ?? NIL);
  return !value || held.includes(value) || (fixturesOf(step).locksOf?.(step).includes(value) ?? false);
}

/** One step may change a thing several times. Only its first and last form are in the recorded states. */
function judgeChange(change: Change, { step, changes }: Occasion): Claims {
  const kindOf = ({ after }: Change) =>
    after.isLock ? 'lock' : after.log ? 'log' : VIEW.test(after.text) ? 'view' : '';
  const kind = kindOf(change);
  const same = changes.filter((other) => kindOf(other) === kind);
  const { logOf, viewOf = step.run.assembly.manifest.view } = fixturesOf(step);
  const agrees = ({ value, text, log = [] }: Operand, state: unknown, glyph): boolean => {
    if (kind === 'lock') return (value ?? NIL) === (glyph.lock?.digest ?? NIL);
    if (kind === 'view') return !VIEW.test(text) || Number(VIEW.exec(text)[1]) === viewOf(state);
    return isStretchOf(log, logOf(state));
  };
  if (kind === '' || (kind === 'log' && logOf === undefined)) return {};
  // A decision may begin a new height, which has no lock and starts with round 0.
  const isReset = step.commits.length > 0 && step.run.assembly.manifest.slotOfView !== undefined;
  const [glyphBefore, glyphAfter] = step.glyphs;
  const movesOn = kind === 'view' && viewOf(step.after) > Number(VIEW.exec(change.after.text)[1]);
  return {
    [`the ${kind} was so before`]:
      isReset || same[0] !== change || agrees(change.before, step.before, glyphBefore),
    [`the ${kind} is so afterwards`]:
      isReset || movesOn || same.at(-1) !== change || agrees(change.after, step.after, glyphAfter),
  };
}

/** True if the entries follow each other in the log. An entry without a value stands for any empty one. */
function isStretchOf(entries: NonNullable<Operand['log']>, log: readonly (Digest | null)[]): boolean {
  const fitsAt = (start: number) =>
    entries.every(({ value }, offset) => value === null || value === log[start + offset]);
  return entries.length === 0 || log.some((_, start) => fitsAt(start));
}

function judgeTimeout({ waited }: Timeout, { step }: Occasion): Claims {
  const { input, cause, at } = step.event;
  const { recording } = step.run;
  if (input.kind !== 'timer') return { 'a timer has run out': false };
  const arming = recording.slice(cause, cause + 1)[0];
  const armed = arming?.effects?.findLast(({ kind, timer }) => kind === 'arm' && timer === input.timer);
  const isComparable = waited !== undefined && armed !== undefined && arming.at + armed.after === at;
  return {
    'a timer has run out': true,
    ...(isComparable && { 'it ran for so long': waited === armed.after }),
  };
}
