/** Tells a run that goes wrong without a rule, and finds the step at which it breaks a lemma of the proof. */

import { loadProof } from '../../assembly/on-demand/proof.ts';
import { checkRun } from '../../assembly/proof.ts';
import { invariant } from '../../core/kernel/assert.ts';
import type { TakenStep } from '../../core/proof/conformance.ts';
import { measureQuorums } from '../../core/proof/proof.ts';
import { findResult } from '../../core/proof/results.ts';
import type { SessionFile } from '../../core/scenario/types.ts';
import { findHarm } from '../../session/frames/outcome.ts';
import { loopFrameAt } from '../../session/loop/loop-at.ts';
import { readRecord } from '../../session/outcome/record.ts';
import { watchEnding } from '../../session/outcome/watch-ending.ts';
import { PageRun } from '../../session/run/page-run.ts';
import { readSession } from '../../session/run/page-session.ts';
import { explainAttack, isCausedByAction } from '../explain/explain.ts';
import type { TableFocus } from '../explain/table/build.ts';
import type { RuleRun } from './types.ts';

const OUTCOMES: Readonly<Record<string, RuleRun['outcome']>> = {
  agreement: 'fork',
  'client-sound': 'deceived-client',
  'exactly-once': 'repeated-payment',
};

/** @param verdict a verdict that the session violates */
export async function describeRuleRun(session: SessionFile, verdict: string): Promise<RuleRun> {
  const run = await openRun(session);
  const { monitor } = run.assembly.engine.state;
  await run.extend(() => monitor.firstViolation() !== null && monitor.violationOf(verdict) !== null);
  const violation = monitor.verdicts().find(({ property }) => property === verdict);
  invariant(
    violation?.verdict === 'violated' && violation.event !== null,
    `expected a run that violates ${verdict}`,
  );
  const { event } = violation;
  const brokenLemma = await findBrokenLemma(run, event);
  const marked = brokenLemma && findVisibleEffect(run, brokenLemma);
  const { told, fatal } = await explainAttack(session, { ...violation, event }, marked);
  const values = readValues(run, event);
  const isStall = !isCausedByAction(violation, run.recording.event(event));
  const harm = isStall ? 'stall' : (OUTCOMES[verdict] ?? 'violation');
  return {
    told,
    fatal,
    session,
    verdict,
    event,
    outcome: told.isOnlyLemma ? 'lemma' : harm,
    values,
    brokenLemma,
    ...(isStall && loopFrameAt(run, event + 1)),
  };
}

/** The harm that "How does it end?" would announce for this run. Null if there is none. */
export async function findLaterHarm(session: SessionFile): Promise<string | null> {
  const run = await openRun(session);
  const findEnding = watchEnding(run, 0);
  await run.extend(() => findEnding() !== null);
  return findHarm(readRecord(run.assembly))?.property ?? null;
}

export function openRun(session: SessionFile): Promise<PageRun> {
  const opened = readSession({ kind: 'json', value: session });
  invariant(!('problem' in opened), 'expected a run that the page can open');
  return PageRun.begin(opened, null, null);
}

export function readValues(run: PageRun, event: number): RuleRun['values'] {
  const { contested, task, valueNames } = run.frame(event + 1);
  return { contested, ...(task && { task }), ...(valueNames && { valueNames }) };
}

async function findBrokenLemma(run: PageRun, lastEvent: number): Promise<RuleRun['brokenLemma']> {
  const { manifest, plan } = run.assembly;
  const proof = await loadProof(manifest.id);
  const result = proof && findResult(proof, plan.bugs, measureQuorums(proof, plan));
  if (proof === undefined || result?.result !== 'failed') return null;
  const events = run.recording.slice(0, lastEvent + 1);
  const falsified = checkRun(proof, { manifest, plan, events })?.broken ?? [];
  // Quorums that are too small are so from the start, and no step is to blame for that.
  const overlap = proof.model.lemmas.find(({ by }) => by === 'counting');
  const broken = falsified.filter(({ lemma }) => lemma !== overlap?.id);
  const failed = result.lemmas.filter((lemma) => lemma.result === 'failed').map(({ id }) => id);
  return broken.find(({ lemma }) => failed.includes(lemma)) ?? broken[0] ?? null;
}

/** A model may take its step before the message is sent, but the table has only messages and decisions. */
function findVisibleEffect(run: PageRun, { event, effect }: TakenStep): TableFocus['fatal'] {
  const step = run.recording.event(event);
  const later = step?.kind === 'replica' ? step.effects.slice(effect) : [];
  const offset = later.findIndex(({ kind }) => kind === 'send' || kind === 'broadcast' || kind === 'commit');
  return { event, effect: effect + Math.max(0, offset) };
}
