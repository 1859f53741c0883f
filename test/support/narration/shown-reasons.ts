/** Checks that a reason on the stage is one that its replica gave, with the right names and companions. */
import type { Effect } from '../../../src/core/kernel/effect.ts';
import type { Operand } from '../../../src/core/kernel/shown/reason.ts';

import type { ShownReason } from '../../../src/session/frames/reason.ts';
import type { Claims } from '../explanations/oracle.ts';
import type { Audit } from './audit.ts';
import type { Delivery } from './captions.ts';

import { judgeArgument, judgeQuorums } from './quorums.ts';
import { blockOnStage, MARK, nameOnStage, readGroup, VALUES } from './reading.ts';
import { type Explained, repeat } from './recorded-reasons.ts';
import { ruleName, type Step } from './steps.ts';
import { judgeWait } from './waits.ts';

export function checkShownReason(reason: ShownReason, delivery: Delivery, audit: Audit) {
  const { frame, run } = delivery;
  const isLocal = frame.viewer !== undefined;
  const waits = reason.parts.filter(({ form }) => form === 'wait');
  const groups = reason.parts.filter(({ form }) => form === 'quorums');
  const hasName = ([digest, name]) => name === (nameOnStage(digest, frame, run) ?? '');
  const claims = [
    isLocal
      ? judgeLocal(reason, delivery)
      : { 'the names are those on the stage': Object.entries(reason.names).every(hasName) },
    reason.event === null ? {} : judgeStep(reason, delivery),
    ...waits.map((wait) => judgeWait(wait, reason.replica, delivery)),
    ...groups.map((part) => judgeQuorums(part, delivery)),
    reason.quorums ? judgeArgument(reason.quorums, delivery) : {},
  ];
  audit.count(isLocal ? 'reasons in a local view' : 'drawn reasons');
  const where = `@${frame.cursor}${isLocal ? ' local' : ''} ${JSON.stringify(reason)}`;
  for (const [claim, isTrue] of claims.flatMap(Object.entries)) audit.claim(`drawn: ${claim}`, isTrue, where);
  if (reason.wait) checkShownReason(reason.wait, delivery, audit);
}

function listExplained(step: Step): readonly Explained[] {
  return (repeat(step) ?? []).filter((effect) => effect.reason !== undefined);
}

function judgeStep(reason: ShownReason, delivery: Delivery): Claims {
  const step = delivery.past.find(({ index }) => index === reason.event);
  if (step?.replica !== reason.replica) return { 'the step is the replica’s': false };
  if (reason.parts.length === 0) return { 'the step is the replica’s': true };
  if (!step.isHonest && / lies in /.test(reason.outcome)) return judgeLie(reason, delivery);
  const given = listExplained(step).find(({ reason: { parts, outcome } }) =>
    isShownAs({ parts, outcome: `R${step.replica} ${outcome}` }, reason, delivery),
  );
  const didAlike = (replica: number) =>
    (reason.isEarlier ? delivery.past : delivery.steps)
      .filter(
        (other) =>
          other.replica === replica && other.cites.some((cite) => ruleName(cite) === ruleName(given)),
      )
      .flatMap((other) => repeat(other) ?? other.cites)
      .some((effect) => isSameDeed(effect, given));
  // The steps of the slots that Deliver has passed over count as earlier ones.
  const isSummedUp = reason.isEarlier && step.index < delivery.frame.narration?.start;
  return {
    'the step is the replica’s': true,
    'the replica gave this reason': given !== undefined,
    ...(given && reason.alike.length > 0 && { 'the others did the same': reason.alike.every(didAlike) }),
    ...(delivery.frame.viewer === undefined && {
      'it says whether the step is an earlier one':
        reason.isEarlier !== delivery.steps.includes(step) || isSummedUp,
    }),
  };
}

/** A liar gives no reason. The stage shows two values, each with the replicas that it was sent to. */
function judgeLie(
  { replica, parts: [{ left, right }], outcome }: ShownReason,
  { past, run }: Delivery,
): Claims {
  const sent = past.filter((step) => step.replica === replica).flatMap((step) => step.sent);
  const wasSent = ({ label, value }: Operand) =>
    readGroup(label.replace('To ', ''), run).every((to) =>
      sent.some(({ peer, digest, type }) => peer === to && digest === value && outcome.endsWith(` ${type}`)),
    );
  return { 'the liar has sent both values': left.value !== right.value && wasSent(left) && wasSent(right) };
}

/** The same rule with the same outcome. Where a reason is absent, the cited values must be equal. */
function isSameDeed(effect: Effect, given: Explained): boolean {
  if (effect.kind !== given.kind || ruleName(effect) !== ruleName(given)) return false;
  if (effect.reason !== undefined) return effect.reason.outcome === given.reason.outcome;
  return ['value', 'digest', 'slot'].every((blank) => effect.because[blank] === given.because[blank]);
}

/** True if all data are equal, and each text differs only by the names that replace its digests. */
function isShownAs(given: unknown, shown: unknown, delivery: Delivery): boolean {
  if (given === shown) return true;
  if (typeof given === 'string') return typeof shown === 'string' && patternOf(given, delivery).test(shown);
  if (typeof given !== 'object' || typeof shown !== 'object' || given === null || shown === null)
    return false;
  if (Array.isArray(given) && given.length !== shown.length) return false;
  return Object.entries(given).every(([key, content]) => isShownAs(content, shown[key], delivery));
}

function patternOf(text: string, { frame, run }: Delivery): RegExp {
  const quoted = text.replace(/[.?()+*[\]]/g, '\\$&').replace(/[\da-f]{64}/g, (digest) => {
    if (frame.viewer !== undefined) return VALUES;
    const block = blockOnStage(digest, frame);
    if (block !== undefined) return block;
    const name = frame.blockNames ? null : nameOnStage(digest, frame, run);
    return name === null ? `[^${MARK}]+` : `${MARK}${name}${MARK}`;
  });
  return new RegExp(`^${quoted}$`);
}

function judgeLocal(reason: ShownReason, { frame, past, knowledge }: Delivery): Claims {
  const { viewer, cursor } = frame;
  // A liar also knows the values that it has made and never sent.
  const isLiar = past.some((step) => step.replica === viewer && !step.isHonest);
  const missing = reason.parts.flatMap((part) => part.missing ?? []);
  const waited = reason.parts.flatMap(({ form, value }) => (form === 'wait' && value ? value : []));
  return {
    'a local view shows only its own reasons': reason.replica === viewer && reason.alike.length === 0,
    'a local view names no cause': missing.every(({ cause }) => cause === undefined),
    'a local view names only values that have arrived': waited.every(
      (value) => isLiar || knowledge.knowsValue(viewer, value, cursor - 1),
    ),
  };
}
