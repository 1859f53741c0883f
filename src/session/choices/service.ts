/**
 * The calls that answer a liar's choice. An answer becomes a command just before the liar's step, and the
 * instant runs again. So the trace holds only what the user has chosen, and the link holds every click.
 */
import { type Choice, isSameStatement } from '../../core/kernel/choice.ts';
import type { Digest, ReplicaId } from '../../core/kernel/ids.ts';
import type { ScenarioCommand } from '../../core/scenario/types.ts';
import { forkRun } from '../branches/fork.ts';
import { type Intervention, isBefore, placeCommand } from '../branches/intervention.ts';
import { describeIntervention } from '../branches/intervention-words.ts';
import { actionKind } from '../frames/action-kind.ts';
import type { ChoiceAnswer, ChoiceOption } from '../frames/liar-choice.ts';
import { movedTo } from '../local-view/shown.ts';
import { defineCall, LIAR_HIDDEN, type Moved, type Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { moveFrom } from '../playback/moves.ts';
import type { PageRun } from '../run/page-run.ts';
import { forkedAt, withInterventions } from '../run/page-session.ts';
import { listControlled } from './control.ts';
import { createEditedOption, findUnedited, listOpenChoices, type OpenChoice } from './open-choices.ts';

export const choiceService = (session: OpenSession) => ({
  choose: defineCall({
    full: (cursor: number, answer: ChoiceAnswer) => choose(session, session.within(cursor), answer),
    local: () => LIAR_HIDDEN,
  }),
  /** The liar becomes honest before it says what the open choice is about. */
  stopLying: defineCall({
    full: (cursor: number, liar: ReplicaId) => stopLying(session, session.within(cursor), liar),
    local: () => LIAR_HIDDEN,
  }),
});

async function choose(session: OpenSession, cursor: number, answer: ChoiceAnswer): Promise<Moved | Problem> {
  const { run } = session;
  const { liar, about, stands } = answer;
  const open = listOpenChoices(run, cursor).filter(({ spoken }) => spoken.liar === liar);
  const answered = open.find(({ spoken }) => isSameStatement(spoken.about, about));
  if (answered === undefined) return { problem: `expected a choice of R${liar}’s ${about.type}, found none` };
  const choice = toChoice(run, answered, answer);
  if ('problem' in choice) return choice;

  // A choice moves receivers between the sides, which must not change what the liar has said before it.
  const earlier = open.slice(0, open.indexOf(answered)).map((other) => toChoice(run, other));
  const own = [...earlier, { ...choice, ...(stands && { stands }) }];
  const commands = own.map((part) => ({ do: 'choose', replica: liar, ...part }));
  // Liars that work together follow the proposal, so that their votes are preselected to match it.
  const fellows =
    answered.kind === 'proposal' ? [...listControlled(run, cursor)].filter((id) => id !== liar) : [];
  const versions = choice.versions.map(({ to, side }) => ({ to, ...(side && { side }) }));
  const followers = fellows.map((replica) => ({ do: 'choose', replica, ...about, versions }));
  return actBefore(session, cursor, open[0] ?? answered, [...commands, ...followers]);
}

async function stopLying(session: OpenSession, cursor: number, liar: ReplicaId): Promise<Moved | Problem> {
  const first = listOpenChoices(session.run, cursor).find(({ spoken }) => spoken.liar === liar);
  if (first === undefined) return { problem: `expected a choice of R${liar}, found none` };
  return actBefore(session, cursor, first, [{ do: 'behave', replica: liar, as: 'honest' }]);
}

/** The selection of an open choice, with the changes of an answer. */
function toChoice(run: PageRun, open: OpenChoice, answer?: ChoiceAnswer): Choice | Problem {
  const { edits, editOf } = answer ?? {};
  const plain = open.options.filter(({ id }) => id !== 'edited');
  const base = plain.find(({ id }) => id === editOf) ?? findUnedited(plain);
  const options = edits === undefined ? open.options : [...plain, createEditedOption(base?.version, edits)];
  const selected = open.receivers.map(({ replica, hears }) => ({
    replica,
    id: answer?.hears[replica] ?? hears,
  }));
  for (const { replica, id } of selected) {
    const option = options.find((candidate) => candidate.id === id);
    if (option === undefined)
      return { problem: `expected an option of this choice for R${replica}, found "${id}"` };
    if (option.cannot !== undefined) return { problem: option.cannot };
  }
  const hearersOf = (id: string): readonly ReplicaId[] =>
    selected.flatMap((receiver) => (receiver.id === id ? receiver.replica : []));
  const versions = options.flatMap(({ id, version }) => (version ? { to: hearersOf(id), ...version } : []));
  const nothing = hearersOf('silence');
  const isEdited = hearersOf('edited').length > 0;
  return {
    ...open.spoken.about,
    versions: versions.filter(({ to }) => to.length > 0),
    ...(nothing.length > 0 && { nothing }),
    ...(isEdited && { values: listNamedValues(run, plain) }),
  };
}

/** An edited version may leave before the second value does, and must not take that value's letter. */
function listNamedValues({ recording }: PageRun, options: readonly ChoiceOption[]): readonly Digest[] {
  const named = options.flatMap(({ value }) => (value && recording.log.values.names.find(value)) || []);
  return named.sort((one, other) => one.number - other.number).map(({ digest }) => digest);
}

/** Puts commands before a liar's statement, as one act, and returns to the same moment of the new run. */
async function actBefore(
  session: OpenSession,
  cursor: number,
  { spoken }: OpenChoice,
  parts: readonly Intervention[],
): Promise<Moved | Problem> {
  const { run, branches } = session;
  const { commands, first, added } = insertCommands(run, cursor, spoken.event.index, parts);
  const changed = withInterventions(run.session, commands);
  if ('problem' in changed) return changed;
  const start = run.recording.log.index.instantStart(spoken.event.index);
  const next = await forkRun(session, forkedAt(changed, start), start);
  // The parts may move the playhead's events, but none of the liar's messages arrives in this instant.
  const { cursor: after } = await moveFrom(next, start, { kind: 'event', target: cursor + added });
  const act = {
    first: describeIntervention(next, first, start),
    parts: 1,
    kind: parts[0] && actionKind(parts[0]),
  };
  const losesFuture =
    cursor < branches.current.seen || commands.length - added < run.session.interventions.length;
  branches.act(next, { session: run.session, cursor, act }, losesFuture);
  return movedTo(session, after);
}

/** A choice that stands, and the end of a lie, also replace the answers to the liar's other open choices. */
function replaces(part: Intervention, { type, view, slot }: Choice): boolean {
  if (part.do !== 'choose' || part.stands === true) return true;
  return part.type === type && part.view === view && part.slot === slot;
}

interface Inserted {
  readonly commands: readonly ScenarioCommand[];
  /** The position of the first new command. */
  readonly first: number;
  /** By how many commands the session has grown before the playhead. */
  readonly added: number;
}

/**
 * The parts go to the start of the event's instant, but behind the user's earlier acts in it. They replace
 * earlier answers to the same choices. Later acts of this instant count the new commands as events.
 */
function insertCommands(
  run: PageRun,
  cursor: number,
  event: number,
  parts: readonly Intervention[],
): Inserted {
  const now = placeCommand(run.recording, cursor, { do: '' });
  const step = placeCommand(run.recording, event + 1, { do: '' });
  const past = run.session.interventions.filter((act) => isBefore(act, now));
  const isReplaced = (act: ScenarioCommand): boolean =>
    act.do === 'choose' &&
    act.atMs === now.atMs &&
    parts.some((part) => part.replica === act.replica && replaces(part, act));
  const kept = past.filter((act) => !isReplaced(act));
  const isEarlierAct = (act: ScenarioCommand): boolean =>
    act.atMs < now.atMs || (isBefore(act, step) && act.do !== 'choose');
  const first = kept.findLastIndex(isEarlierAct) + 1;
  const last = kept[first - 1];
  const place = { atMs: now.atMs, ...(last?.atMs === now.atMs && last.after && { after: last.after }) };
  const added = parts.length + kept.length - past.length;
  const later = kept
    .slice(first)
    .map((act) => (isBefore(act, step) ? act : { ...act, after: (act.after ?? 0) + added }));
  // The schema checks the new commands.
  const placed = parts.map(
    (part, index) => ({ ...part, ...place, ...(index > 0 && { joins: true }) }) as ScenarioCommand,
  );
  return { commands: [...kept.slice(0, first), ...placed, ...later], first, added };
}
