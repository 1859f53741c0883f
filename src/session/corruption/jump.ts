/**
 * Jumps to the next moment of a corruption. It runs a trial ahead, and adds a read or payments as ordinary
 * commands. They are one action, which one undo takes back.
 */
import { loaded } from '../../assembly/loaded.ts';
import type { Holding } from '../../core/kernel/application.ts';
import { isSameData } from '../../core/kernel/crypto/canonical.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { isBusy } from '../../core/sim/clients.ts';
import { type Intervention, isBefore, placeCommand } from '../branches/intervention.ts';
import { keepLaterActs, listLaterActs } from '../branches/later-acts.ts';
import { nextPayment } from '../faults/payable.ts';
import { freeClients } from '../faults/payments.ts';
import { toolDelayMs } from '../faults/plan.ts';
import type { JumpKind } from '../frames/corruption.ts';
import type { Frame } from '../frames/frame.ts';
import { limits } from '../limits.ts';
import { frameAt, movedTo } from '../local-view/shown.ts';
import { type Moved, type Problem, withSideEffects } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { alarmAt } from '../playback/moves.ts';
import { watchForEnd } from '../playback/outlook.ts';
import { PageRun } from '../run/page-run.ts';
import { forkedAt, type PageSession, withInterventions } from '../run/page-session.ts';
import { limitSentences } from './sentences.ts';
import { readStory, type Story } from './story.ts';

interface Continuation {
  readonly run: PageRun;
  /** False if the jump is tried without the user's later acts. */
  readonly keepsLater: boolean;
  /** Names the later acts that no longer apply. */
  readonly sideEffects: string;
}

interface Trial extends Continuation {
  /** Where the jump ends. Null if it has reached a limit first. */
  readonly target: number | null;
  readonly payments: number;
}

export async function jumpToNextMoment(session: OpenSession, cursor: number): Promise<Moved | Problem> {
  const { run, branches } = session;
  const frame = frameAt(session, cursor);
  const jump = frame.corruption?.next;
  const story = readStory(run, cursor);
  if (!jump || story === null) return { problem: 'expected a corruption that has not ended, found none' };
  const commands =
    jump.kind === 'restart' ? planRestart(frame, story) : planRead(run, frame, jump.kind, story.holding);
  const tryJump = async (keepsLater: boolean): Promise<Trial | Problem> => {
    const tried = await runTrial({ run, keepsLater, sideEffects: '' }, cursor, jump.kind, commands);
    return 'problem' in tried ? tried : liftDelay(tried, commands);
  };
  // After Back, the same jump finds its commands in place. It needs no new branch, and ends where it did.
  const alone = await tryJump(false);
  const needsLater = !('problem' in alone) && !isInPlace(run, alone) && listLaterActs(run, cursor).length > 0;
  const trial = needsLater ? await tryJump(true) : alone;
  if ('problem' in trial) return trial;
  const end = trial.target ?? trial.run.length;
  if (!isInPlace(run, trial)) {
    const changed = forkedAt(trial.run.session, cursor);
    const next = await session.begin(changed, { run: trial.run, cursor: end });
    await next.extend(() => next.length >= end);
    const act = { first: jump.label, parts: 1, kind: 'jump' } as const;
    branches.act(next, { session: run.session, cursor, act }, cursor < branches.current.seen);
  } else await run.extend(() => run.length >= end);
  const moved = withSideEffects(
    await movedTo(session, end, alarmAt(session.run, end - 1)),
    trial.sideEffects,
  );
  if (trial.target !== null) return moved;
  const sentences = limitSentences(jump.kind, end - cursor, trial.payments);
  const corruption = {
    replica: null,
    outlook: '',
    marks: {},
    next: null,
    ...moved.frame.corruption,
    moment: null,
    sentences,
  };
  return { ...moved, frame: { ...moved.frame, corruption } };
}

function planRestart({ replicas }: Frame, { moments }: Story): Intervention[] {
  const replica = moments[0]?.who[0] ?? 0;
  const recover = { do: 'recover', replica };
  return replicas[replica]?.status === 'crashed' ? [recover] : [{ do: 'crash', replica }, recover];
}

/** The commands with which a jump begins. None unless it reads the balance. */
function planRead(run: PageRun, frame: Frame, kind: JumpKind, { account, asset }: Holding): Intervention[] {
  if (kind !== 'read' && kind !== 'read-again') return [];
  // Behind a long workload, the read would come only after the repair.
  const hasQueue =
    (frame.clients[0]?.submitted ?? 0) < (run.assembly.plan.clients[0]?.operations.length ?? 0);
  const [client] = hasQueue ? freeClients(run, frame) : [0];
  const read = {
    do: 'read',
    account,
    client,
    ...(asset !== loaded.declaration.assets[0]?.name && { asset }),
    ...(client >= run.session.scenario.workload.clients && { newClient: true }),
  };
  if (kind === 'read') return [read];
  const from = frame.replicas.filter(({ corrupted }) => !corrupted).map(({ id }) => id);
  return [read, { do: 'delay-all', from, to: [`c${client}`], byMs: toolDelayMs(run), joins: true }];
}

async function runTrial(
  open: Continuation,
  from: number,
  kind: JumpKind,
  commands: readonly Intervention[],
): Promise<Trial | Problem> {
  let next = await continueWith(open, from, commands);
  for (let payments = 0; !('problem' in next); payments++) {
    const { run } = next;
    const stop = await runAhead(run, from, kind === 'pay');
    if (stop !== 'needs-payment') return { ...next, target: stop, payments };
    const row = payments < limits.paymentsPerJump ? nextPayment(run, run.length) : null;
    if (row === null) return { ...next, target: null, payments };
    next = await continueWith(next, run.length, [{ do: 'submit', row }]);
  }
  return next;
}

/** A delay is meant for one read, so it ends just before the instant to which the jump leads. */
async function liftDelay(trial: Trial, commands: readonly Intervention[]): Promise<Trial | Problem> {
  const rule = commands.find((command) => command.do === 'delay-all');
  if (rule === undefined || trial.target === null) return trial;
  const cursor = trial.run.recording.log.index.instantStart(trial.target - 1);
  return runTrial(trial, cursor, 'read-again', [{ do: 'lift', from: rule.from, to: rule.to }]);
}

/** A copy of the run with these commands at the cursor. */
async function continueWith(
  { run, keepsLater, sideEffects }: Continuation,
  cursor: number,
  commands: readonly Intervention[],
): Promise<Continuation | Problem> {
  const added = commands.map((command) => placeCommand(run.recording, cursor, command));
  const changed = withInterventions(run.session, [...listActsBefore(run.session, run, cursor), ...added]);
  if ('problem' in changed) return changed;
  const whole = await keepLaterActs(run, cursor, changed, keepsLater ? listLaterActs(run, cursor) : []);
  if ('problem' in whole) return whole;
  const common = run.recording.log.index.instantStart(cursor - 1);
  const next = await PageRun.begin(whole.session, null, { run, cursor: common });
  await next.extend(() => next.length >= cursor + added.length);
  return { run: next, keepsLater, sideEffects: `${sideEffects} ${whole.sideEffects}`.trim() };
}

/** True if the open run has the trial's acts already, up to its target. */
function isInPlace(open: PageRun, { run, target }: Trial): boolean {
  if (target === null) return false;
  return isSameData(listActsBefore(open.session, run, target), listActsBefore(run.session, run, target));
}

/** The acts of a session that take effect before this cursor of a run. */
function listActsBefore(session: PageSession, run: PageRun, cursor: number): readonly ScenarioCommand[] {
  const now = placeCommand(run.recording, cursor, { do: '' });
  return session.interventions.filter((act) => isBefore(act, now));
}

/** Simulates whole instants. Returns the cursor at which the jump ends, or null at a limit. */
async function runAhead(
  run: PageRun,
  from: number,
  mayPay: boolean,
): Promise<number | null | 'needs-payment'> {
  const { engine, plan } = run.assembly;
  const { index, work } = run.recording.log;
  const isOver = watchForEnd(run);
  const needsPayment = (): boolean =>
    mayPay && !engine.state.clients.some(isBusy) && readStory(run, run.length)?.needsPayment === true;
  const isSpent = (): boolean => {
    const lastProgress = Math.max(from, work.executions.last?.cursor ?? 0);
    const waited = engine.state.now - index.timeOf(lastProgress - 1);
    return (
      run.length - from > limits.eventsPerJump ||
      waited > limits.timeoutsPerJump * plan.options.requestTimeout
    );
  };
  await run.extend(
    () => engine.atRest && (findTarget(run, from) !== null || needsPayment() || isSpent() || isOver()),
  );
  return findTarget(run, from) ?? (needsPayment() && !isSpent() ? 'needs-payment' : null);
}

/** The first violation or moment after a cursor. A moment's instant is completed unless it holds another. */
function findTarget(run: PageRun, from: number): number | null {
  const { index, marks } = run.recording.log;
  const alarm = marks.find(({ cursor, broken }) => cursor > from && broken !== undefined)?.cursor;
  const [moment, later] = readStory(run, run.length)?.moments.filter(({ cursor }) => cursor > from) ?? [];
  if (moment === undefined) return alarm ?? null;
  const instantEnd = index.cursorAt(index.timeOf(moment.cursor - 1));
  const target = later !== undefined && later.cursor <= instantEnd ? moment.cursor : instantEnd;
  return Math.min(target, alarm ?? target);
}
