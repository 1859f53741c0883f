/** The calls by which the user acts at the playhead, and takes an act back. */

import { unreachable } from '../../core/kernel/assert.ts';
import { coversLink } from '../../core/kernel/commands/standing-rules.ts';
import { affects, hasTrait } from '../../core/kernel/commands/traits.ts';
import type { Envelope } from '../../core/kernel/trace.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import {
  chooseReader,
  type PlannedPayment,
  planPayment,
  queuePayment,
} from '../faults/independent-payment.ts';
import { nextPayment } from '../faults/payable.ts';
import { kindAt } from '../faults/repairs.ts';
import { planRivalPayments } from '../faults/rival-payments.ts';
import { movedTo } from '../local-view/shown.ts';
import { defineCall, LIAR_HIDDEN, type Moved, type Problem, withSideEffects } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { moveFrom, openingCursor } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { forkedAt, withInterventions } from '../run/page-session.ts';
import { isBeforeStart } from '../run/run-start.ts';
import { isSameRun } from '../run/session-data.ts';
import { commandsInFlight } from './drops-in-flight.ts';
import { forkRun } from './fork.ts';
import { cursorAfterAct, type Intervention, isBefore, placeCommand } from './intervention.ts';
import { describeIntervention } from './intervention-words.ts';
import { keepLaterActs } from './later-acts.ts';

export const actsService = (session: OpenSession) => ({
  /**
   * Acts at the playhead. Later acts stay, and a future that was seen is kept as a branch. With `joins`, the
   * act belongs to the one before it, and undo takes back both. `pay` sends an independent payment, and
   * may name its only receiver in `to`. A `submit` without a row queues the next payment.
   */
  intervene: defineCall({
    full: (cursor: number, intervention: Intervention, joins: boolean = false) =>
      intervene(session, session.within(cursor), intervention, joins),
    // The result of a lie would tell whether its replica was the hidden liar.
    local: ({ hidesLiar }, full, _cursor, intervention) =>
      hidesLiar && hasTrait(intervention, 'isLie') ? LIAR_HIDDEN : full(),
  }),
  /** A payment that the ledger would accept if it were asked for at this cursor; null without accounts. */
  nextPayment: defineCall({
    full: (cursor: number) => nextPayment(session.run, session.within(cursor)),
    // No replica knows which requests are still to come.
    local: () => null,
  }),
  /** The commands that send two payments of the same money at once; null if no account can pay. */
  rivalPayments: defineCall({
    full: (cursor: number) => planRivalPayments(session.run, session.within(cursor)),
    local: () => null,
  }),
  undo: defineCall({ full: () => undo(session), local: 'same' }),
  redo: defineCall({ full: () => redo(session), local: 'same' }),
});

async function intervene(
  session: OpenSession,
  cursor: number,
  asked: Intervention,
  joins: boolean,
): Promise<Moved | Problem> {
  const { run, branches } = session;
  const { interventions } = run.session;
  const { command: intervention, remark } = completePayment(run, cursor, asked);
  const command = placeCommand(run.recording, cursor, intervention);
  const kept = interventions.filter((other) => isBefore(other, command));
  const losesFuture = cursor < branches.current.seen;
  const isPart = joins && !losesFuture && kept.at(-1)?.atMs === command.atMs;
  const checked = withInterventions(run.session, [...kept, isPart ? { ...command, joins: true } : command]);
  if ('problem' in checked) return checked;
  const acts = checked.interventions;
  const early = await movedBeforeStart(run, cursor, acts);
  const act = acts.at(-1);
  const catchesFlights = act?.do === 'drop-all' || act?.do === 'lift';
  const caught = catchesFlights ? commandsInFlight([act], run.frame(cursor)) : [];
  const parts = caught.map((part) => placeCommand(run.recording, cursor, { ...part, joins: true }));
  const changed = withInterventions(run.session, early ?? [...acts, ...parts]);
  if ('problem' in changed) return changed;
  const whole = await keepLaterActs(run, cursor, changed);
  if ('problem' in whole) return whole;
  const next = await forkRun(session, forkedAt(whole.session, cursor), cursor);
  const visit = {
    session: run.session,
    cursor,
    act: {
      first: describeIntervention(next, kept.length, cursor),
      parts: acts.length - kept.length,
      kind: kindAt(run, cursor, intervention),
    },
  };
  if (isPart) branches.join(next, visit);
  else branches.act(next, visit, losesFuture);
  const moved = await movedTo(session, await (early ? openingCursor(next) : cursorAfterAct(next, cursor)));
  return withSideEffects(moved, `${remark ?? ''} ${whole.sideEffects}`.trim());
}

/** Chooses what a payment or an aimed read leaves open. Any other act stays as it is. */
function completePayment(run: PageRun, cursor: number, asked: Intervention): PlannedPayment {
  if (asked.do === 'pay')
    return planPayment(run, cursor, typeof asked.to === 'number' ? asked.to : undefined);
  if (asked.do === 'read' && asked.to !== undefined && asked.client === undefined)
    return { command: { ...asked, ...chooseReader(run, cursor) } };
  if (asked.do !== 'submit') return { command: asked };
  const row = asked.row === undefined ? nextPayment(run, cursor) : asked.row;
  return { command: { ...queuePayment(run, cursor, row), ...asked } };
}

async function undo(session: OpenSession): Promise<Moved | Problem> {
  const { branches } = session;
  const last = branches.current.past.at(-1);
  if (last === undefined) return { problem: 'nothing is left to undo' };
  if (!branches.undoFork(last)) branches.undo(await forkRun(session, last.session, last.cursor), last);
  return movedTo(session, last.cursor === 0 ? await openingCursor(session.run) : session.within(last.cursor));
}

async function redo(session: OpenSession): Promise<Moved | Problem> {
  const { branches } = session;
  const left = session.run.session;
  const next = branches.current.future.at(-1);
  if (next === undefined) return { problem: 'nothing is left to redo' };
  const at = session.run.recording.log.index.timeOf(next.cursor - 1);
  const isKept = branches.redoFork(next);
  if (!isKept) branches.redo(await forkRun(session, next.session, next.cursor), next);
  const isSame = isSameRun(left, next.session);
  if (next.act.kind === 'choice' || next.act.kind === 'edit') {
    // Both change the past, so the playhead's instant may now have more or fewer events before its end.
    const { cursor } = await moveFrom(session.run, 0, { kind: 'time', target: at });
    if (!isKept) branches.current.seen = cursor;
    return movedTo(session, cursor);
  }
  // A repeated restart begins where any run opens.
  if (!isSame) return movedTo(session, await openingCursor(session.run));
  const isEarly = at === 0 && next.session.interventions.every((act) => act.atMs > 0 || isBeforeStart(act));
  return movedTo(
    session,
    await (isEarly ? openingCursor(session.run) : cursorAfterAct(session.run, next.cursor)),
  );
}

/**
 * A run opens after the events of time 0, so the first messages have left already. A fault that the user adds
 * there is meant for them too. It is therefore placed before the first event. The user's acts, all placed
 * before the first event. Null if they stay where they are, because the playhead is not at the start or the
 * newest act is not too late for any message.
 */
export async function movedBeforeStart(
  run: PageRun,
  cursor: number,
  acts: readonly ScenarioCommand[],
  firstNew: number = acts.length - 1,
): Promise<readonly ScenarioCommand[] | null> {
  const act = acts[firstNew];
  if (act?.atMs !== 0 || !acts.every((command) => hasTrait(command, 'worksAtStart'))) return null;
  const { idleTypes } = run.assembly.manifest;
  const sent = run.recording.slice(0, cursor).flatMap((event) => event.sent);
  const isLate = sent.some(
    (envelope) =>
      !idleTypes.includes(envelope.message.type) &&
      acts.slice(firstNew).some((part) => concerns(part, envelope)),
  );
  const followsMoved = act.do !== 'submit' && acts.slice(0, -1).some(isBeforeStart);
  if (!(isLate || followsMoved) || cursor < (await openingCursor(run))) return null;
  return acts.map(({ after: _after, ...command }) => command);
}

function concerns(act: ScenarioCommand, { from, to, message }: Envelope): boolean {
  if (!affects(act, 'links')) return 'replica' in act && act.replica === from;
  switch (act.do) {
    case 'partition':
      return typeof from === 'number';
    case 'cut':
    case 'link':
      return act.from === from && act.to === to;
    case 'drop-all':
    case 'delay-all':
      return coversLink(act, from, to) && (act.type ?? message.type) === message.type;
    case 'lift':
    case 'heal':
    case 'mend':
      return false;
    default:
      return unreachable(act);
  }
}
