/** Tells an act of the user as a whole, where the sentence of the last event would tell only a part of it. */
import { affects } from '../../core/kernel/commands/traits.ts';
import type { SimCommand } from '../../core/kernel/commands/types.ts';
import type { CommandEvent } from '../../core/kernel/trace.ts';
import { toMicroseconds } from '../../core/scenario/types.ts';
import { endpointName, endpointNames, formatCount, joinWithAnd, plural } from '../../core/text/names.ts';
import { listRepairs } from '../faults/repairs.ts';
import {
  caughtSentence,
  lieSentences,
  messageSentence,
  partitionSentence,
  raceSentences,
  severalTargetsSentence,
} from '../faults/text/sentences.ts';
import type { Frame } from '../frames/frame.ts';
import { findHoldingPartition } from '../frames/holding.ts';
import type { Picture } from '../frames/picture.ts';
import { explainEvent } from '../frames/text/explain.ts';
import type { PageRun } from './page-run.ts';
import { rivalsAt } from './rivals.ts';
import { isBeforeStart, startCursor } from './run-start.ts';

/** A sentence names at most this many links, or parts of an act. */
const NAMED = 3;

export function actAt(run: PageRun, frame: Frame): Pick<Frame, 'act' | 'rivals'> {
  return { ...lastActAt(run, frame), ...waitAt(run, frame), ...rivalsAt(run, frame) };
}

/** A leader that has just begun to wait sends nothing, so no event would tell of it. */
function waitAt({ session, recording }: PageRun, { at, cursor }: Frame): Pick<Frame, 'act'> {
  const last = session.interventions.at(-1);
  if (last?.do !== 'choose' || toMicroseconds(last.atMs) !== at) return {};
  const [request] = recording.stateAt(last.replica, cursor)?.behaviour?.kept?.requests ?? [];
  if (request === undefined) return {};
  return {
    act: `R${last.replica} keeps the request of ${request.client} back. It will propose the next one first.`,
  };
}

/** The act that has just ended, if it has several parts or took place before the start. */
function lastActAt(run: PageRun, frame: Frame): Pick<Frame, 'act'> {
  // A choice is part of the liar's step, and the narrator tells it.
  const acts = run.session.interventions.filter(
    (act) => toMicroseconds(act.atMs) === frame.at && act.do !== 'choose',
  );
  if (acts.length === 0) return {};
  const instant = run.recording.log.index.cursorAt(frame.at - 1);
  const isEarly = acts.every(isBeforeStart);
  const done = isEarly ? acts : acts.filter(({ after = 0 }) => instant + after < frame.cursor);
  const first = done.findLastIndex(({ joins }) => joins !== true);
  const parts = done.slice(Math.max(0, first));
  const events = run.recording.log.commands
    .slice()
    .filter(({ index, command }) => index < frame.cursor && command.do !== 'choose')
    .slice(-parts.length);
  const last = events.at(-1);
  if (last === undefined) return {};
  // The requests that an action asks for belong to it.
  const hasEnded = isEarly
    ? frame.cursor === startCursor(run)
    : frame.cursor - last.index <= parts.length + (last.command.do === 'submit' ? 1 : 0) &&
      run.recording
        .slice(last.index + 1, frame.cursor)
        .every(({ kind, sent }) => kind === 'client' && sent.length > 0);
  if (!hasEnded || parts.length === 0) return {};
  const act = faultWords(run, frame, events);
  if (act !== null) return { act };
  if (isEarly) return { act: `${actWords(run, frame, events)} ${unsentWords(events)}`.trim() };
  return parts.length > 1 ? { act: actWords(run, frame, events) } : {};
}

/** A replica that stops at the start takes its first messages off the stage, which a later stop does not. */
function unsentWords(events: readonly CommandEvent[]): string {
  const stopped = events.flatMap(({ command }) =>
    command.do === 'crash' || command.do === 'lose-disk' || command.do === 'pause' ? command.replica : [],
  );
  if (stopped.length === 0) return '';
  return `This happens before ${plural(stopped.length, 'it has', 'they have')} sent anything.`;
}

/** What a fault tool or a repair did; null for any other action. */
function faultWords(run: PageRun, frame: Frame, events: readonly CommandEvent[]): string | null {
  const [first] = events;
  if (first === undefined || first.refused !== null || first.command.do === 'drop-all') return null;
  const { command } = first;
  if (command.do === 'submit' && command.to !== undefined && events.length === 1)
    return `Client ${command.client} has a request for R${command.to} alone. It will ask no other replica.`;
  if (
    events.length === 1 &&
    (command.do === 'drop' || command.do === 'delay' || command.do === 'duplicate')
  ) {
    const { inFlight } = run.frame(first.index);
    const flight = inFlight.find(({ id }) => id === command.message);
    return flight ? messageSentence(flight, inFlight, command) : null;
  }
  const commands = events.map((event) => event.command);
  const several = events.length > 1 && severalTargetsSentence(commands, run.frame(first.index).inFlight);
  if (several) return several;
  const lie = [...lieSentences(commands, frame), ...raceSentences(commands, frame)];
  if (lie.length > 0) return lie.join(' ');
  if (
    command.do === 'corrupt' &&
    !command.disk &&
    listRepairs(run, frame.cursor, command.replica)?.length === 0
  )
    return `R${command.replica} is repaired. It may have used the wrong state, so it still counts as faulty.`;
  const holding = holdingWords(commands, run.recording.pictureAt(first.index), frame);
  if (holding !== null) return holding;
  const causes = events.filter((event) => !affects(event.command, 'message'));
  const caught = caughtSentence(events.length - causes.length, command.do === 'delay-all');
  if (command.do === 'partition' && command.groups.length === 2 && causes.length === 1)
    return `${partitionSentence(command.groups)} ${caught}`.trim();
  return caught !== '' && affects(command, 'links') ? `${actWords(run, frame, causes)} ${caught}` : null;
}

/** The start and the end of a partition that holds messages, or the end of a rule that does. */
function holdingWords(commands: readonly SimCommand[], before: Picture, after: Frame): string | null {
  const was = findHoldingPartition(before.rules ?? [], after.replicas.length);
  const is = findHoldingPartition(after.rules ?? [], after.replicas.length);
  if (is && !was) return `${partitionSentence(is)} The messages between them wait until it heals.`;
  if (commands[0]?.do !== 'lift') return null;
  const released = commands.filter((command) => command.do === 'deliver').length;
  const arrive = `${formatCount(released, 'held message')} ${plural(released, 'arrives', 'arrive')} next.`;
  if (was && !is) return released === 0 ? 'The network heals.' : `The network heals, and ${arrive}`;
  return released === 0 ? null : `The rule is lifted, and ${arrive}`;
}

function actWords(run: PageRun, frame: Frame, events: readonly CommandEvent[]): string {
  const commands = events.map(({ command }) => command);
  const whole = events.length > 1 && (linkWords(commands, frame) ?? collusionWords(commands));
  if (whole) return whole;
  const [first] = events;
  if (first?.command.do === 'drop-all')
    return `${explainEvent(first, run.wording).sentence} That makes no sender a liar.`;
  if (events.length > NAMED && commands.every((command) => command.do === 'link'))
    return `${events.length} links change.`;
  const named = events.slice(0, NAMED).map((event) => explainEvent(event, run.wording).sentence);
  return [...named, ...(events.length > NAMED ? [`And ${events.length - NAMED} more.`] : [])].join(' ');
}

/** "R0 is cut off from all other replicas.", "2 links are cut: R0 ↔ R1." */
function linkWords(commands: readonly SimCommand[], { replicas, cuts }: Frame): string | null {
  const verb = commands[0]?.do === 'cut' ? 'cut' : 'mend';
  const links = commands.flatMap((command) => (command.do === verb ? command : []));
  if (links.length < commands.length) return null;
  const count = `${formatCount(links.length, 'link')} are ${verb === 'cut' ? 'cut' : 'mended'}`;
  const isAlone = (id: number): boolean =>
    links.every(({ from, to }) => from === id || to === id) &&
    cuts.filter((ends) => ends.includes(id) && ends.every(Number.isInteger)).length ===
      2 * (replicas.length - 1);
  const alone = [...replicas.keys()].find(isAlone);
  if (alone !== undefined) return `R${alone} is cut off from all other replicas: ${count}.`;
  const names = links.flatMap(({ from, to }) => {
    const [a, b] = [endpointName(from), endpointName(to)];
    if (!links.some((back) => back.from === to && back.to === from)) return `${a} → ${b}`;
    return a < b ? `${a} ↔ ${b}` : [];
  });
  return names.length > NAMED ? `${count}.` : `${count}: ${joinWithAnd(names)}.`;
}

function collusionWords(commands: readonly SimCommand[]): string | null {
  const liars = commands.flatMap((command) =>
    command.do === 'behave' && command.as === 'collude' ? command.replica : [],
  );
  const payments = commands.filter((command) => command.do === 'submit').length;
  if (liars.length === 0 || liars.length + payments < commands.length) return null;
  const who = `${endpointNames(liars)} ${plural(liars.length, 'lies', 'lie together')}`;
  const more = ` That takes two payments, so a client asks for ${payments === 1 ? 'another' : 'two'}.`;
  return `${who}: two halves hear different things.${payments === 0 ? '' : more}`;
}
