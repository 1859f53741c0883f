/** Derives the focus of a caption from its names, its blanks and its claims, or takes it from `focus:`. */

import { letterOfNumber } from '../../../../../core/text/letters.ts';
import { endpointNames, formatCount, joinWithAnd } from '../../../../../core/text/names.ts';
import { viewWordOf } from '../../../../../session/frames/focus.ts';
import {
  type CaptionName,
  type ChosenDetails,
  isUnusedMessage,
  markKey,
  PICTURES,
  type StepFocus,
} from '../../../../../session/frames/step-focus.ts';
import {
  type Details,
  listOnlyColumns,
  listSlots,
  listUnknown,
  slotDetail,
} from '../../../script/model/details.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { atLine } from '../../../script/service/at-line.ts';
import { fillForParsing } from '../../../script/service/blanks.ts';
import { frameAt } from '../../../script/service/reading.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';
import type { PlacedExplanation } from '../../model/point.ts';
import { captionNames, derivedMarks, refusalMarks } from './derive.ts';
import { inferDetails, inferDiagramDetails, inferSubjects, namedSlots } from './infer.ts';
import { hasRing, keyMarks, type PictureMark } from './marks.ts';
import { findNames, isLetter, LETTERS, type ResolvedName } from './names.ts';
import { describePicture, type FocusTargets, markNames } from './picture.ts';
import { findPower } from './power.ts';
import { findUnused, withUntold } from './unused.ts';
import { labelsOfLine, marksOfLine } from './written.ts';

export interface FocusSource {
  /** The caption, with its blanks filled. */
  readonly caption: string;
  /** The open question, which is read like a further sentence. */
  readonly question?: string | undefined;
  /** The keys of the marks among which the learner chooses. All of them are in focus. */
  readonly places?: readonly string[];
  /** Other words on the screen, such as the answers. They only help to infer the details. */
  readonly context: string;
  /** The line `details:`. Without it, they are inferred from the words. */
  readonly details: Details | undefined;
  /** A text that no file translates, such as the claims of a goal. The picture keeps whatever it names. */
  readonly required?: string;
  /** The blanks and claims behind the caption. */
  readonly claims: readonly string[];
  /** The line `focus:`. */
  readonly line: ScriptLine | undefined;
  /** The slot of the line `slot:`. */
  readonly slot: number | null;
  readonly point?: readonly PlacedExplanation[] | undefined;
  /** True if the picture leaves nothing out. */
  readonly showsAll?: boolean;
  /** Where the step's part of the run begins. */
  readonly from: number;
  /** The end of the right answer's run, if that goes on from here. */
  readonly later?: ScriptState | undefined;
}

/** Null for `focus: nothing`, for a figure of which no part is named, and for a run with a hidden liar. */
export async function computeFocus(scene: ScriptState, source: FocusSource): Promise<StepFocus | null> {
  const { run, show, cursor, viewer, language, hasAccounts } = scene;
  const { caption, question = '', places = [] } = source;
  const isOff = source.line?.text === 'nothing';
  if ((isOff && places.length === 0 && !hasAccounts) || run.session.scenario.hidden !== undefined)
    return null;
  const line = isOff ? undefined : source.line;
  const readLine = <T>(read: (text: string) => T) =>
    line && atLine(line, () => read(fillForParsing(line.text, scene, stretchOf(scene))));
  if (!PICTURES.includes(show)) {
    const { diagramFocus, figureFocus } = await import('./figures.ts');
    const focusOf = (text?: string): StepFocus | null =>
      show === 'diagram'
        ? diagramFocus(scene, caption, chooseDiagramDetails(source), text)
        : figureFocus(scene, places, text);
    return readLine(focusOf) ?? focusOf();
  }
  // A claim may say what the viewer cannot know, or who is the liar that the votes alone do not name.
  const claims = viewer === null && show !== 'votes' ? source.claims : [];
  const requests = namedRequests(scene, source.later, caption);
  const described = await describePicture(scene, source.from, requests);
  // Beside a point, released files may name a value that only the key of the ring has.
  const whole = source.point && hasRing(show) ? { ...described, key: keyMarks(described.frame) } : described;
  const details = chooseDetails(scene, whole, source);
  // Details can be inferred only from English words.
  const isUnknown = details.isInferred && language !== undefined;
  const showsAll = isUnknown || (isOff && !hasAccounts) || source.showsAll;
  const omitted = showsAll ? { unused: [] } : { ...findOmitted(scene, whole, source, details.kept), details };
  const picture = withoutUnused(whole, omitted);
  const names = captionNames(caption, picture);
  const asked = markNames(question, picture).map((name) => ({ ...name, isOptional: !name.isExact }));
  const showsRefusals = isUnknown || details.kept.includes('refusals');
  const refusals = showsRefusals ? refusalMarks(picture, [caption, ...claims]) : [];
  const written = await readLine((text) => marksOfLine(text, picture));
  const labels = (await readLine((text) => labelsOfLine(text, picture))) ?? {};
  const chosen =
    written?.length || (isOff && places.length === 0)
      ? new Set(written)
      : derivedMarks([...names, ...asked], refusals, claims, picture);
  const key = picture.key.filter((mark) => chosen.has(mark) || names.some(({ name }) => name === mark.label));
  for (const mark of [...key, ...cardMarks(scene, picture)]) chosen.add(mark);
  for (const mark of [...picture.marks, ...picture.rows]) if (places.includes(mark.key)) chosen.add(mark);
  const rows = picture.rows.some((row) => chosen.has(row)) ? picture.rows : [];
  const arrived = [...picture.arrived].filter(([mark]) => chosen.has(mark) || refusals.includes(mark));
  const drawn = [...picture.marks, ...rows, ...key, ...arrived.map(([mark]) => mark)];
  const inFocus = drawn.filter((mark) => chosen.has(mark));
  // Whoever looks for a place needs the whole picture, so only `focus:` makes something pale then.
  const judged = chosen.size === 0 || (places.length > 0 && !written?.length) ? inFocus : drawn;
  // An open question may ask for the reason of a refusal.
  const explained =
    question || places.length > 0 || hasAccounts ? [] : refusals.filter((mark) => chosen.has(mark));
  return {
    cursor,
    ...(viewer !== null && { viewer }),
    marks: Object.fromEntries(judged.map((mark) => [mark.key, chosen.has(mark)])),
    names: names
      .filter(({ isExact, marks }) => isExact || marks.some((mark) => chosen.has(mark)))
      .map((name) => linkName(name, drawn)),
    ...(explained.length > 0 &&
      (await import('./refusal.ts')).describeRefusal(scene, picture.frame, explained)),
    words: focusWords(inFocus),
    arrived: arrived.map(([, fate]) => fate),
    ...(Object.keys(labels).length > 0 && { labels }),
    requests,
    ...(scene.owners && { payments: (await import('../accounts/accounts.ts')).namePayments(scene) }),
    ...(details.kept.includes('power') && findPower(scene)),
    ...roomFor(inFocus, names),
    ...(inFocus.some(({ kind }) => kind === 'block') && { hasBlocks: true }),
    ...omitted,
    ...(listOnlyColumns(details.kept).length > 0 && { hasOnlyListedColumns: true }),
    ...(source.point && { hasPoint: true }),
    ...(source.point && !question && { part: partOfPoint(source.point) }),
  };
}

/** A point is about what the replicas hold, unless it is drawn on the ring. */
function partOfPoint(point: readonly PlacedExplanation[]): StepFocus['part'] {
  return point.some(({ groups, isOnRows, reports }) => reports || (groups.length > 0 && !isOnRows))
    ? 'ring'
    : 'board';
}

function linkName({ at, text, name, marks }: ResolvedName, drawn: readonly PictureMark[]): CaptionName {
  const own = drawn.filter((mark) => marks.includes(mark) || mark.key === markKey.key(name));
  return { at, text, marks: own.map(({ key }) => key) };
}

/** Claims and the line `focus:` are never translated, so what they name is kept in any case. */
function chooseDetails(scene: ScriptState, { frame }: FocusTargets, source: FocusSource): ChosenDetails {
  const { caption, question, context, line, details, required } = source;
  const named = inferDetails([line?.text, required].join('. '), frame, scene);
  if (details !== undefined) {
    const { messages, variants = [] } = scene.run.assembly.manifest;
    const columns =
      frame.board && 'columns' in frame.board ? frame.board.columns.map(({ name }) => name) : [];
    const types = [...messages, ...variants].map(({ type }) => type);
    const unknown = listUnknown(details, [...columns, viewWordOf(frame)], types);
    return {
      kept: [...new Set([...details, ...named])],
      isInferred: false,
      ...(unknown.length > 0 && { unknown }),
    };
  }
  const words = [caption, question, context, line?.text].join('. ');
  const said = [...inferDetails(words, frame, scene), ...inferSubjects(caption)];
  const slots = namedSlots(frame, words).map(slotDetail);
  return { kept: [...new Set([...said, ...named, ...slots])], isInferred: true };
}

function chooseDiagramDetails({ caption, question, context, line, details }: FocusSource): ChosenDetails {
  const kept = details ?? inferDiagramDetails([caption, question, context, line?.text].join(' '));
  return { kept, isInferred: details === undefined };
}

type Omitted = Pick<StepFocus, 'unused' | 'slots'>;

function findOmitted(
  { run, hasAccounts }: ScriptState,
  { frame, marks, envelope }: FocusTargets,
  source: FocusSource,
  details: Details,
): Omitted {
  const unused = findUnused(frame, details, run.firstView.number);
  const onCard = marks.find(({ kind }) => kind === 'card')?.names.join(', ');
  const named = onCard === undefined ? listSlots(details) : namedSlots(frame, onCard);
  const slots = source.slot === null ? named : [source.slot];
  const ends = [envelope?.from, envelope?.to];
  // A card may be that of a client's message, and a letter may be that of its request.
  const hasClient =
    ends.some((end) => typeof end === 'string') ||
    marks.some(({ names }) => names.includes('client') && names.some(isLetter));
  const hasCount = source.point?.some(({ groups }) => groups.some(({ needed }) => needed !== undefined));
  const kept = [hasClient && 'clients', hasCount && 'votes'];
  const unneeded = unused.filter((detail) => !kept.includes(detail));
  return {
    unused: hasAccounts ? withUntold(unneeded, details, run.assembly.manifest.messages) : unneeded,
    ...(slots.length > 0 && { slots }),
  };
}

/** A message that is left out is still drawn if a name fits no other one. */
function withoutUnused(picture: FocusTargets, omitted: Omitted): FocusTargets {
  const { inFlight, fates } = picture.frame;
  const messages = [...inFlight, ...fates].filter((flight) => isUnusedMessage(flight, omitted));
  const keys = new Set(messages.map(({ id }) => markKey.message(id)));
  const marks = picture.marks
    .filter(({ label }) => !omitted.unused.includes(label))
    .map((mark) => (keys.has(mark.key) ? { ...mark, isMinor: true, isUnused: true } : mark));
  return { ...picture, marks };
}

/** The step's card, its message with sender and receiver, and the block that it is about. */
function cardMarks({ card, run }: ScriptState, { marks, arrived, envelope }: FocusTargets): PictureMark[] {
  if (!card || envelope === undefined) return [];
  const { from, to, message } = envelope;
  const block = markKey.block(run.assembly.manifest.summary(message).digest ?? '');
  const keys = [markKey.card, markKey.message(card.id), markKey.endpoint(from), markKey.endpoint(to), block];
  return [...marks, ...arrived.keys()].filter(({ key }) => keys.includes(key));
}

/** A column is the last to go if a name points at no other. */
function roomFor(
  marks: readonly PictureMark[],
  names: readonly ResolvedName[],
): Pick<StepFocus, 'columns' | 'part'> {
  const columnsOf = (some: readonly PictureMark[]): string[] => [
    ...new Set(some.filter((mark) => mark.kind === 'cell' && marks.includes(mark)).map(({ label }) => label)),
  ];
  const named = names.map((name) => columnsOf(name.marks)).sort((a, b) => a.length - b.length);
  const hasMessages = marks.some(({ kind }) => kind === 'message');
  const hasBoard = marks.some(
    ({ kind, isMinor }) => (kind === 'cell' && !isMinor) || ['state', 'block', 'card'].includes(kind),
  );
  return {
    columns: [...new Set([...named.flat(), ...columnsOf(marks)])],
    part: hasMessages === hasBoard ? null : hasMessages ? 'ring' : 'board',
  };
}

/**
 * A value gets its letter when a leader proposes it. A caption may name it earlier, while it is a client's
 * request. The run that follows tells which client's.
 */
function namedRequests(
  scene: ScriptState,
  later: ScriptState | undefined,
  caption: string,
): StepFocus['requests'] {
  if (later === undefined || scene.viewer !== null) return {};
  const said = findNames(caption, [], []).map(({ name }) => name);
  const { clients } = frameAt(stretchOf(scene));
  const pairs = later.run.recording.log.values.names
    .first(LETTERS)
    .flatMap(({ number, cursor, requests }) => {
      const letter = letterOfNumber(number);
      const [asked, other] = requests ?? [];
      const client = clients.find(
        ({ id, request }) => id === asked?.client && request?.timestamp === asked.timestamp,
      );
      return client && !other && cursor > scene.cursor && said.includes(letter) ? [[client.id, letter]] : [];
    });
  return Object.fromEntries(pairs.toReversed());
}

/** The focus as a sentence: "In focus: R1 and R2; 3 PREPARE messages from R1 to R0; slot 1 at R2." */
function focusWords(marks: readonly PictureMark[]): string {
  const groupOf = ({ kind, label }: PictureMark): string => (kind === 'endpoint' ? kind : `${kind} ${label}`);
  const groups = [...new Set(marks.map(groupOf))].map((key) => marks.filter((mark) => groupOf(mark) === key));
  return groups.length === 0 ? '' : `In focus: ${groups.map(groupWords).join('; ')}.`;
}

function groupWords(group: readonly PictureMark[]): string {
  const { kind, label = '' } = group[0] ?? {};
  const ends = (index: number): string =>
    endpointNames([...new Set(group.flatMap(({ owners }) => owners[index] ?? []))].sort());
  if (kind === 'endpoint') return joinWithAnd(group.map((mark) => mark.label));
  if (kind === 'message')
    return `${formatCount(group.length, `${label} message`)} from ${ends(0)} to ${ends(1)}`;
  return kind === 'block' || kind === 'card' || kind === 'key' ? label : `${label} at ${ends(0)}`;
}
