/**
 * Makes a choice that offers two values send both. A lie may have nothing to say to one of its sides, for
 * example because its second copy has not got a quorum, or that side may be down. A command `choose` then
 * gives some receivers the other value. It is no act of the user, so undo does not stop at it. A report
 * that would be the liar's first word hides its certificate in the same way.
 */
import type { Choice } from '../../core/kernel/choice.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { type ChosenLie, currentSides } from '../../core/replica/behaviours/chosen.ts';
import { listLaterActs } from '../branches/later-acts.ts';
import { listLiars, type Sides } from '../frames/fault-tools.ts';
import type { Frame } from '../frames/frame.ts';
import type { ChoiceAnswer } from '../frames/liar-choice.ts';
import type { OpenSession } from '../open/open-session.ts';
import type { PageRun } from '../run/page-run.ts';
import { toChoice } from './answer.ts';
import { runWithCommands } from './insert.ts';
import { findChosen, listOpenChoices, type OpenChoice } from './open-choices.ts';
import { isForNoValue, type Option } from './options.ts';
import { rehearse } from './rehearse.ts';
import { listSpokenAt } from './statements.ts';
import { optionLabels } from './text/options.ts';

/** Changes the open run, unless the user has seen or planned what follows. Returns the same moment in it. */
export async function preselect(session: OpenSession, playhead: number): Promise<number> {
  const { branches } = session;
  if (playhead < branches.current.seen || listLaterActs(session.run, playhead).length > 0) return playhead;
  let cursor = playhead;
  // Each choice is about a statement, and those are far cheaper to count.
  for (let index = 0; index < listSpokenAt(session.run, cursor).length; index++) {
    const { run } = session;
    const open = listOpenChoices(run, cursor)[index];
    const hears = open ? chooseHears(run, cursor, open) : null;
    if (!open || hears === null) continue;
    const { liar, event } = open.spoken;
    const command = { do: 'choose', replica: liar, ...toChoice(run, open, { hears }), preselected: true };
    const next = await runWithCommands(session, cursor, event.index, [command]);
    // The session may have reached its limit of commands. The choice then shows what the lie sends.
    if ('problem' in next) break;
    branches.amend(next.run);
    cursor = next.cursor;
  }
  return cursor;
}

/** Null if the lie is fine as it is. Only a replica that can hear the liar counts as one that is lied to. */
function chooseHears(run: PageRun, cursor: number, open: OpenChoice): ChoiceAnswer['hears'] | null {
  const { kind, options, spoken } = open;
  if (findChosen(run, spoken) !== undefined) return null;
  if (kind === 'report') return chooseHiding(run, open);
  if (kind !== 'proposal' && kind !== 'vote') return null;
  const frame = run.frame(cursor);
  const receivers = open.receivers.filter(({ replica }) => canHear(replica, spoken.liar, frame));
  const heard = { ...open, receivers };
  const lie = run.recording.stateAt(spoken.liar, spoken.event.index)?.behaviour;
  if (!lie) return null;
  const sides = currentSides(lie, { self: spoken.liar, replicas: run.assembly.plan.replicas });
  const values = options.filter(({ version }) => version?.side !== undefined);
  // A false vote would distract from a joint lie, or from the two payments that the liar is to propose.
  const keepsPayments = run.session.interventions.some(
    (act) => act.do === 'submit' && act.to === spoken.liar,
  );
  const hasPlan = keepsPayments || lie.parameters.client !== undefined || listLiars(frame).length > 1;
  if (values.length < 2) return hasPlan ? null : chooseFalseVote(heard, lie, sides);
  if (receivers.length < 2 || !lacksValue(run, cursor, heard, values)) return null;
  const all = receivers.map(({ replica }) => replica);
  if (!isSplit(all, sides) && findUsersChoice(lie) !== undefined) return null;
  const second = listSecondGroup(all, sides);
  return Object.fromEntries(all.map((id) => [id, second.includes(id) ? 'b' : 'a']));
}

/** A liar that has no other lie to tell hides its certificate, or it would act like an honest replica. */
function chooseHiding(
  run: PageRun,
  { options, receivers, spoken }: OpenChoice,
): ChoiceAnswer['hears'] | null {
  const hiding = options.find(({ label, cannot }) => label === optionLabels.hide && cannot === undefined);
  const lie = run.recording.stateAt(spoken.liar, spoken.event.index)?.behaviour;
  const isOfferedReport = ({ type, preselected }: Choice): boolean =>
    !!preselected &&
    run.assembly.manifest.messages.some((style) => style.type === type && style.hue === 'change');
  const hasOtherLie =
    !lie || lie.parameters.client !== undefined || !(lie.choices ?? []).every(isOfferedReport);
  if (hiding === undefined || hasOtherLie) return null;
  return Object.fromEntries(receivers.map(({ replica }) => [replica, hiding.id]));
}

function canHear(id: ReplicaId, liar: ReplicaId, { replicas, cuts }: Frame): boolean {
  return replicas[id]?.status !== 'crashed' && !cuts.some(([from, to]) => from === liar && to === id);
}

/** True if the lie does not send one of the two values now. */
function lacksValue(run: PageRun, cursor: number, open: OpenChoice, values: readonly Option[]): boolean {
  const { receivers, spoken } = open;
  return values.some(({ id, version }) => {
    const hearers = receivers.filter(({ hears }) => hears === id).map(({ replica }) => replica);
    if (hearers.length === 0 || version?.edits === undefined) return hearers.length === 0;
    // The lie may send this value only later, but the edit leaves at once.
    const told = rehearse(run, cursor, spoken, hearers, null);
    return [...told.values()].every(({ at }) => at > spoken.event.at);
  });
}

/** The lie has only one value. If the user has chosen before, the false vote goes where the last one went. */
function chooseFalseVote(open: OpenChoice, lie: ChosenLie, sides: Sides): ChoiceAnswer['hears'] | null {
  const falseVote = open.options.find(isForNoValue);
  if (falseVote === undefined) return null;
  const all = open.receivers.map(({ replica }) => replica);
  const misled = findUsersChoice(lie)?.versions.flatMap(({ to, edits }) => (edits ? to : []));
  const second = misled?.filter((id) => all.includes(id)) ?? listSecondGroup(all, sides);
  return second.length === 0 ? null : Object.fromEntries(second.map((id) => [id, falseVote.id]));
}

function findUsersChoice({ choices }: ChosenLie): Choice | undefined {
  return choices?.findLast(({ preselected }) => !preselected);
}

function isSplit(receivers: readonly ReplicaId[], { b }: Sides): boolean {
  return receivers.some((id) => b.includes(id)) && receivers.some((id) => !b.includes(id));
}

/** Side `b` of the lie, or else the later half of the receivers. A single receiver is that half. */
function listSecondGroup(receivers: readonly ReplicaId[], sides: Sides): readonly ReplicaId[] {
  if (isSplit(receivers, sides)) return receivers.filter((id) => sides.b.includes(id));
  return receivers.slice(-Math.max(1, Math.floor(receivers.length / 2)));
}
