/**
 * Turns a plan into commands. In each view, standing rules lose the messages that would take a replica
 * further than planned. Liars are silent, except for what the plan has them say.
 */
import type { MessagePattern } from '../../../../core/kernel/commands/types.ts';
import type { Envelope } from '../../../../core/kernel/trace.ts';
import { limits } from '../../../../core/scenario/limits.ts';
import type { ReplicaId, View } from '../../../../protocols/kit/index.ts';
import { ticksBeforeResend } from '../../../../protocols/pbft/limits.ts';
import { statusTimer } from '../../../../protocols/pbft/recovery/status.ts';
import { isPlanted } from '../../../../protocols/pbft/rules.ts';
import { slotOf } from '../../../../protocols/pbft/state.ts';
import { weakQuorumSize } from '../../../../protocols/pbft/turn.ts';
import { say, sayPrePrepare, sayProposals, sayVotes, writeViewChange } from './lies.ts';
import type { PlannedView } from './plan.ts';
import { laterRequest, type Playback, requestName, sendRequest, TIMER_REQUEST } from './requests.ts';
import { describeCrash, describeOutcome, describeRequest, describeView } from './story.ts';
import { hasLyingLeader, hasReached, leaderOf, listUp, NULL, type Phase, whoReached } from './table.ts';

export function playPlan(run: Playback): void {
  const { table, plan, driver } = run;
  driver.give(...table.liars.map((replica) => ({ do: 'behave' as const, replica, as: 'silent' })));
  sendEarlyRequests(run);
  for (const [view, planned] of plan.slice(0, table.pastViews).entries()) {
    playView(run, view, planned);
    if (run.requests.includes(laterRequest(view))) prepareLaterSlot(run, view);
  }
  const future = plan.slice(table.pastViews);
  if (future.length > 0 && table.down.length > 0) driver.say(describeCrash(table));
  driver.give(...table.down.map((replica) => ({ do: 'crash' as const, replica })));
  if (future.length > 0) driver.markStart();
  const honest = table.honest.filter((id) => !table.down.includes(id));
  for (const [index, planned] of future.entries())
    playView({ ...run, table: { ...table, honest } }, table.pastViews + index, planned);
}

/** Drops the requests that followers pass on, and what leaders propose for other slots. */
function keepToSlot({ message }: Envelope): 'deliver' | 'drop' {
  return message.type === 'REQUEST' || ('slot' in message && message.slot !== 1) ? 'drop' : 'deliver';
}

/**
 * A leader proposes its oldest request, so it must receive that one before any other. Liars need the
 * requests that they are the first to use.
 */
function sendEarlyRequests(run: Playback): void {
  const { table, plan, driver } = run;
  const [first] = plan[0]?.proposals ?? [];
  for (const value of run.requests) {
    const receivers = plan.flatMap(({ proposals }, view) => {
      const proposal = proposals.find((each) => each.value === value);
      const source = proposal?.report?.by ?? leaderOf(table, view);
      if (proposal === undefined) return [];
      if (table.liars.includes(source))
        return value === first?.value && !hasLyingLeader(table, 0) ? [] : source;
      return proposal.kind === 'free' && source !== 0 && !isPlanted(table, 'no-pre-prepare') ? source : [];
    });
    if (receivers.length > 0) driver.say(describeRequest(value, [...new Set(receivers)]));
    sendRequest(run, value, receivers);
  }
}

function playView(run: Playback, view: View, planned: PlannedView): void {
  const { table, driver } = run;
  if (view > 0) startTimers(run, view, planned);
  const losses = listLosses(run, view, planned);
  const caption = describeView(table, view, planned);
  const whole = `${caption} ${describeOutcome(table, planned)}`.trim();
  driver.say(whole.length > limits.captionCharacters ? caption : whole);
  driver.give(...losses.map((pattern) => ({ do: 'drop-all' as const, ...pattern })));
  if (view > 0) changeView(run, view, planned);
  driver.give(...sayProposals(run, view, planned));
  for (const { value, kind } of planned.proposals) {
    if (kind === 'free' && isPlanted(table, 'no-pre-prepare'))
      sendRequest(run, value, whoReached(planned.column, 'pre-prepared', value));
    else if (view === 0 && !hasLyingLeader(table, 0)) sendRequest(run, value, [0]);
  }
  driver.round(keepToSlot);
  driver.give(...sayVotes(run, view, planned, 'PREPARE'));
  driver.round(keepToSlot);
  driver.give(...sayVotes(run, view, planned, 'COMMIT'));
  driver.settle(keepToSlot);
  supplyBodies(run, planned);
  if (losses.length > 0) driver.give({ do: 'lift' });
}

function listLosses(
  { table }: Playback,
  view: View,
  { column, proposals }: PlannedView,
): readonly MessagePattern[] {
  const leader = leaderOf(table, view);
  const [proposal] = proposals;
  const below = (phase: Phase): readonly ReplicaId[] =>
    table.honest.filter((id) => !hasReached(column[id], phase));
  const losses: MessagePattern[] = [];
  if (!hasLyingLeader(table, view)) {
    const from = [...column.keys()].filter((id) => id !== leader && !proposal?.quorum.includes(id));
    if (view > 0) losses.push({ type: 'VIEW-CHANGE', from, to: [leader] });
    if (proposal)
      losses.push({ type: proposal.kind === 'free' ? 'PRE-PREPARE' : 'NEW-VIEW', to: below('pre-prepared') });
  }
  if (proposal) losses.push({ type: 'PREPARE', to: below('prepared') });
  if (whoReached(column, 'prepared').length > 0) losses.push({ type: 'COMMIT', to: below('committed') });
  return losses.filter(({ to }) => to?.length !== 0);
}

/** The timer with which this replica would leave for this view. */
function findTimer({ driver }: Playback, replica: ReplicaId, view: View): string | null {
  const state = driver.state(replica);
  const phase = state.mode.phase.view;
  if (state.view !== view - 1) return null;
  if ('normal' in phase) return phase.normal === 'waiting' ? 'request' : null;
  return phase.changing === 'awaiting' ? 'new-view' : null;
}

/** Only a replica with a waiting request times out. If too few do to take the others along, they get one. */
function startTimers(run: Playback, view: View, { proposals }: PlannedView): void {
  const { table, driver } = run;
  const idle = table.honest.filter((id) => findTimer(run, id, view) === null);
  // The leader of a failing view hears nobody, so it cannot join. After a crash, the quorum may need it.
  const needsLeader = proposals.length === 0 && listUp(table, view).length < table.replicas;
  const needsAll =
    needsLeader || isPlanted(table, 'nobody-joins') || isPlanted(table, 'certificates-forgotten');
  const leaving = table.liars.length + table.honest.length - idle.length;
  if (!needsAll && leaving >= weakQuorumSize(table)) return;
  driver.say('The followers receive another request, and wait in vain for the leader to propose it.');
  sendRequest(
    run,
    TIMER_REQUEST,
    idle.filter((id) => id !== leaderOf(table, view - 1)),
  );
  driver.settle(keepToSlot);
}

function changeView(run: Playback, view: View, { proposals }: PlannedView): void {
  const { table, driver } = run;
  driver.give(
    ...table.honest.flatMap((replica) => {
      const timer = findTimer(run, replica, view);
      return timer === null ? [] : { do: 'expire' as const, replica, timer };
    }),
    ...table.liars.flatMap((liar) => say(liar, table.honest, writeViewChange(run, view, liar, proposals[0]))),
  );
  driver.round(keepToSlot);
  // The replicas without a timer have now joined.
  if (driver.inFlight().some(({ message }) => message.type === 'VIEW-CHANGE')) driver.round(keepToSlot);
}

/**
 * A replica is still waiting for the request of a NEW-VIEW if those that it asked lie or are down. A liar
 * sends it now. If there is none, the replica's timer makes it ask everybody.
 */
function supplyBodies(run: Playback, { column, proposals }: PlannedView): void {
  const { table, driver } = run;
  const [liar] = table.liars;
  if (liar === undefined && table.down.length === 0) return;
  for (const { value } of proposals.filter((proposal) => proposal.value !== NULL)) {
    const to = whoReached(column, 'pre-prepared', value).filter(
      (id) => !slotOf(driver.state(id), 1)?.request,
    );
    if (liar === undefined) askEverybody(run, to);
    else driver.give(...say(liar, to, { type: 'BODY', request: requestName(run, value) }));
  }
  driver.settle(keepToSlot);
}

function askEverybody({ driver }: Playback, replicas: readonly ReplicaId[]): void {
  for (let tick = 0; tick < ticksBeforeResend; tick++)
    driver.give(...replicas.map((replica) => ({ do: 'expire' as const, replica, timer: statusTimer })));
}

/** One replica gets a certificate for a later slot. */
function prepareLaterSlot(run: Playback, view: View): void {
  const { table, plan, driver } = run;
  const leader = leaderOf(table, view);
  const isLying = hasLyingLeader(table, view);
  const holder = plan.flatMap(({ proposals }) => proposals).find(({ kind }) => kind === 'gap')?.report?.by;
  driver.say(`R${leader} proposes another request for a later slot. Only R${holder} receives its PREPAREs.`);
  driver.give(
    { do: 'drop-all', type: 'PREPARE', to: [...table.honest, ...table.liars].filter((id) => id !== holder) },
    { do: 'drop-all', type: 'COMMIT' },
  );
  sendRequest(run, laterRequest(view), [leader]);
  const slot = isLying ? 2 : driver.state(leader).seqNo;
  run.laterSlots.set(view, slot);
  if (isLying) driver.give(...sayPrePrepare(run, view, slot, laterRequest(view), table.honest));
  driver.settle(() => 'deliver');
  driver.give({ do: 'lift' });
}
