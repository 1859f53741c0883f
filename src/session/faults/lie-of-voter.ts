/**
 * The commands of the Lie tool for a liar that the user plays, and that will vote before it proposes. A false
 * vote needs no rival payment, which an honest leader would only put in the next slot.
 */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import type { Intervention } from '../branches/intervention.ts';
import { listSpokenIn } from '../choices/statements.ts';
import { type Fault, listLiars, sidesAgainst, whyNotTarget } from '../frames/fault-tools.ts';
import { limits } from '../limits.ts';
import { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import type { Problem } from '../run/problem.ts';
import { freeClients, immediatePayment, submitBy, withNonce } from './payments.ts';

/** A `reporter` speaks first in a view change. */
type Role = 'voter' | 'reporter' | 'proposer' | 'idle';

/**
 * Null if the fault is another one, or if the liar needs two payments to propose.
 * @param withPlan makes the session that has these commands at the cursor
 */
export async function planLieOfVoter(
  run: PageRun,
  cursor: number,
  fault: Fault,
  withPlan: (plan: readonly Intervention[]) => Promise<PageSession | Problem>,
): Promise<readonly Intervention[] | null> {
  if (!('tool' in fault) || fault.tool !== 'lie' || !fault.byHand || fault.fellows?.length) return null;
  const { target } = fault;
  const frame = run.frame(cursor);
  if (target.kind !== 'replica' || whyNotTarget('lie', target, frame) !== null) return null;
  if (frame.task || listLiars(frame).length > 0 || cursor > limits.lieTrialUntil) return null;
  const { behaviours } = run.assembly.manifest;
  const bringsOwnPayments = Object.values(behaviours).some(
    (lie) => lie.textbook || lie.parameters?.firstClient,
  );
  if (bringsOwnPayments || behaviours.equivocate?.parameters?.b === undefined) return null;

  const { replica } = target;
  // A protocol's own lie may leave a vote out. A liar with two copies always casts it.
  const lies = ['equivocate', 'twin'].map((as) => [
    { do: 'behave', replica, as, ...sidesAgainst([replica], frame) },
    { do: 'control', replica },
  ]);
  // If the liar has nothing left to vote on, one ordinary payment is enough.
  const payment = immediatePayment(run, cursor);
  const submit = payment && submitBy(run, freeClients(run, frame)[0], withNonce(payment));
  const plans: readonly (readonly Intervention[])[] = [
    ...lies,
    ...(submit ? lies.map((lie) => [...lie, submit]) : []),
  ];
  for (const plan of plans) {
    const session = await withPlan(plan);
    if ('problem' in session) return null;
    const role = await findRole(run, cursor, session, replica);
    if (role === 'proposer') return null;
    // A second copy may ask for a new view only because it hears too little.
    if (role === 'voter' || (role === 'reporter' && plan[0]?.as !== 'twin')) return plan;
  }
  return null;
}

/** Plays a copy of the run until the liar proposes, or until something is decided after it has spoken. */
async function findRole(run: PageRun, cursor: number, session: PageSession, liar: ReplicaId): Promise<Role> {
  const before = run.frame(cursor);
  // An action at the start may be placed before all events.
  const from = before.at === 0 ? 0 : cursor;
  const end = cursor + before.inFlight.length + limits.lieTrial;
  const trial = await PageRun.begin(session, null, { run, cursor: from });
  const isDecision = (event: TraceEvent): boolean =>
    event.kind === 'replica' && event.replica !== liar && event.effects.some(({ kind }) => kind === 'commit');
  let role: Role = 'idle';
  for (let index = from; index < end; index++) {
    await trial.extend(() => trial.length > index);
    const event = trial.recording.event(index);
    if (event === undefined || (role !== 'idle' && isDecision(event))) break;
    const spoken = listSpokenIn(trial, event);
    if (spoken.some(({ style }) => style.hue === 'proposal')) return 'proposer';
    if (role === 'idle' && spoken[0]) role = spoken[0].style.hue === 'change' ? 'reporter' : 'voter';
  }
  return role;
}
