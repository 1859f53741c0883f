/** Repeats the steps of honest replicas, and checks every reason that they give, drawn or not. */
import { isDeepStrictEqual } from 'node:util';
import type { Effect } from '../../../src/core/kernel/effect.ts';
import type { Reason } from '../../../src/core/kernel/shown/reason.ts';
import { fixtures } from '../fixtures.ts';
import type { Audit } from './audit.ts';
import type { Knowledge } from './knowledge.ts';
import { judgePart } from './reason-parts.ts';
import { hueOf, ruleName, type Step } from './steps.ts';

export type Explained = Extract<Effect, { kind: 'cite' | 'refuse' }> & { readonly reason: Reason };

/** The effects of the step with their reasons. A restart cannot be repeated, because its disk is not kept. */
export function repeat({ run, event, replica, index }: Step): readonly Effect[] | undefined {
  const before = run.recording.stateAt(replica, index);
  return before === null || event.input.kind === 'recover'
    ? undefined
    : run.assembly.host.explainStep(before, event);
}

export function checkRepetition(step: Step, effects: readonly Effect[], knowledge: Knowledge, audit: Audit) {
  const where = `event ${step.index} at R${step.replica}`;
  const bare = effects.map(({ reason: _reason, ...effect }) => effect);
  audit.claim('the repeated step has the same effects', isDeepStrictEqual(bare, step.event.effects), where);
  const explained = effects.filter((effect): effect is Explained => effect.reason !== undefined);
  const changes = explained.flatMap(({ reason }) => reason.parts.filter(({ form }) => form === 'change'));
  for (const effect of explained) {
    const rule = ruleName(effect);
    const { parts } = effect.reason;
    audit.count('recorded reasons');
    for (const part of parts) {
      const claims = judgePart(part, { step, knowledge, rule, parts, changes });
      for (const [claim, isTrue] of Object.entries(claims))
        audit.claim(
          `${part.form}: ${claim}`,
          isTrue,
          isTrue ? '' : `${where}, ${rule}: ${JSON.stringify(part)}`,
        );
    }
  }
  const { needsNoReason } = fixtures[step.run.assembly.manifest.id].narration;
  const hasReason = explained.length > 0;
  for (const act of listActs(step)) {
    if (!hasReason && needsNoReason?.(act, step)) audit.count(`makes no test: ${act}`);
    else audit.claim(`has a reason: ${act}`, hasReason, `${where} [${step.cites.map(ruleName)}]`);
  }
}

/** What the step does that needs a reason, by its messages, its effects and the change of its state. */
function listActs(step: Step): readonly string[] {
  const { run, event, sent, commits } = step;
  // A replica that starts has nothing to test yet.
  if (event.effects.length === 0 || event.input.kind === 'start') return [];
  const { idleTimers, idleTypes } = run.assembly.manifest;
  const [before, after] = step.glyphs;
  const fresh = sent.filter(({ envelope, type }) => !envelope.resend && !idleTypes.includes(type));
  const isVote = ({ type, envelope: { message } }) =>
    hueOf(run, type)?.startsWith('vote') && (message.replica ?? step.replica) === step.replica;
  const isTimer = event.input.kind === 'timer' && !idleTimers.includes(event.input.timer);
  const acts = {
    vote: fresh.some(isVote),
    lock: after.lock !== undefined && !isDeepStrictEqual(before.lock, after.lock),
    decision: commits.length > 0,
    timeout:
      isTimer && (fresh.some(({ type }) => hueOf(run, type) !== 'neutral') || before.view !== after.view),
    'change of view': before.view !== after.view,
  };
  return Object.keys(acts).filter((act) => acts[act]);
}
