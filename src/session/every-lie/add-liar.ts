/**
 * Adds a liar to a lie that has begun. Liars must agree on their story before the first of them speaks, so
 * the Lie tool is used again, for all of them, at the moment at which it was used before.
 */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { commandCursor } from '../branches/carried.ts';
import { forkRun } from '../branches/fork.ts';
import { describeIntervention } from '../branches/intervention-words.ts';
import { keepLaterActs } from '../branches/later-acts.ts';
import { endOfInstant } from '../choices/choices.ts';
import { listOpenChoices } from '../choices/open-choices.ts';
import { preselect } from '../choices/preselect.ts';
import { listSpokenIn } from '../choices/statements.ts';
import { applyFault } from '../faults/service.ts';
import { listLiars } from '../frames/fault-tools.ts';
import { limits } from '../limits.ts';
import { movedTo } from '../local-view/shown.ts';
import { type Moved, type Problem, withSideEffects } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { moveFrom, openingCursor } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { forkedAt, withInterventions } from '../run/page-session.ts';
import { isVaried } from './model/lies.ts';

export async function addLiar(
  session: OpenSession,
  cursor: number,
  liar: ReplicaId,
  added: ReplicaId,
): Promise<Moved | Problem> {
  const { run, branches } = session;
  const acts = splitAtLie(run.session.interventions, liar);
  if (acts === null) return { problem: `R${liar}’s lie belongs to the example, so no liar can join it here` };

  const copy = await session.openCopy({ ...run.session, interventions: acts.before }, null);
  const target = Math.max(commandCursor(run, acts.first), await openingCursor(copy.run));
  const { cursor: start } = await moveFrom(copy.run, 0, { kind: 'event', target });
  const lying = listLiars(copy.run.frame(start));
  const fellows = listLiars(run.frame(cursor)).filter((id) => !lying.includes(id));
  const [replica = added, ...others] = [...fellows, added];
  const fault = { tool: 'lie', target: { kind: 'replica', replica }, fellows: others, byHand: true } as const;
  const applied = await applyFault(copy, start, fault);
  if ('problem' in applied) return applied;
  const { interventions } = copy.run.session;
  const withLiars = withInterventions(run.session, interventions);
  const whole = 'problem' in withLiars ? withLiars : await keepLaterActs(run, start, withLiars, acts.after);
  if ('problem' in whole) return whole;
  const { session: changed, sideEffects } = whole;

  const trial = await session.openCopy(changed, null);
  const proposal = await findProposal(trial.run, start, cursor + limits.lieTrial);
  if (proposal === null) return { problem: `If R${added} lies too, there is no proposal to vary` };
  const next = await forkRun(session, forkedAt(changed, start), start);
  await next.extend(() => next.length >= proposal);
  const act = {
    first: describeIntervention(next, acts.before.length, start),
    parts: interventions.length - acts.before.length,
    kind: 'lie' as const,
  };
  branches.act(next, { session: run.session, cursor, act }, cursor < branches.current.seen);
  branches.current.seen = proposal;
  return withSideEffects(await movedTo(session, await preselect(session, proposal)), sideEffects);
}

interface ActsAroundLie {
  readonly before: readonly ScenarioCommand[];
  /** The first command of the act that gave the user control of the liar. */
  readonly first: ScenarioCommand;
  /** Without the answers to choices, which belong to the old lie. */
  readonly after: readonly ScenarioCommand[];
}

/** Null if the user has not taken control of this liar. */
function splitAtLie(acts: readonly ScenarioCommand[], liar: ReplicaId): ActsAroundLie | null {
  const control = acts.findLastIndex((act) => act.do === 'control' && act.replica === liar);
  const start = acts.findLastIndex(({ joins }, index) => index <= control && !joins);
  const end = acts.findIndex(({ joins }, index) => index > control && !joins);
  const first = acts[start];
  if (first === undefined) return null;
  const after = end < 0 ? [] : acts.slice(end).filter((act) => act.do !== 'choose');
  return { before: acts.slice(0, start), first, after };
}

/** The cursor at which the first proposal of any liar is open. Null if none comes before a violation. */
async function findProposal(run: PageRun, from: number, to: number): Promise<number | null> {
  const { index: times } = run.recording.log;
  for (let index = from; index < to; index++) {
    await run.extend(() => run.length > index);
    if (listSpokenIn(run, run.recording.glance(index)).length === 0) continue;
    // The user's later acts in this instant come before the playhead, or an answer would discard them.
    const end = times.cursorAt(times.timeOf((await endOfInstant(run, index)) - 1));
    if (listOpenChoices(run, end).some(isVaried)) return run.frame(end).broken === undefined ? end : null;
  }
  return null;
}
