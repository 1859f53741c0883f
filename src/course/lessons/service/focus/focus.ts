/** Derives the focus of a caption from its names, its blanks and its claims, or takes it from `focus:`. */
import { markKey, type StepFocus } from '../../../../session/frames/step-focus.ts';
import { messageAt } from '../../../../session/inspection/inspect-message.ts';
import { headingAndRest } from '../../../script/model/caption.ts';
import type { Line } from '../../../script/model/lines.ts';
import { expected } from '../../../script/model/mistake.ts';
import { atLine } from '../../../script/service/at-line.ts';
import { filled } from '../../../script/service/blanks.ts';
import { type Scene, stretchOf } from '../../../script/service/scene.ts';
import { diagramFocus } from './diagram.ts';
import { marksOfLine } from './line.ts';
import type { PictureMark } from './marks.ts';
import type { ResolvedName } from './names.ts';
import { namedIn, type Picture, pictureOf } from './picture.ts';
import { unusedIn } from './unused.ts';
import { focusWords } from './words.ts';

export interface FocusSource {
  /** The caption, with its blanks filled. */
  readonly caption: string;
  /** The open question, which is read like a further sentence. */
  readonly question?: string | undefined;
  /** Other words on the screen, such as the answers. They only keep details in the picture. */
  readonly context: string;
  /** The blanks and claims behind the caption. */
  readonly claims: readonly string[];
  /** The line `focus:`. */
  readonly line: Line | undefined;
  /** Where the step's part of the run begins. */
  readonly from: number;
}

const PICTURES = ['ring', 'board', 'both', 'votes', 'ring and votes'];

/** Null for `focus: nothing`, for the figure of a lab, and for a run with a hidden liar. */
export async function focusOf(scene: Scene, source: FocusSource): Promise<StepFocus | null> {
  const { run, show, cursor, viewer, language } = scene;
  const { caption, question = '', context, line } = source;
  if (line?.text === 'nothing' || run.session.scenario.hidden !== undefined) return null;
  if (!PICTURES.includes(show)) {
    if (line === undefined) return show === 'diagram' ? diagramFocus(scene, caption) : null;
    throw expected('the ring, the board or the votes for "focus:"', show, line.line);
  }
  // A claim may say what the viewer cannot know, or who is the liar that the votes alone do not name.
  const claims = viewer === null && show !== 'votes' ? source.claims : [];
  const picture = pictureOf(scene, source.from);
  const names = captionNames(caption, picture);
  const refusals = /refus/i.test(caption) || language ? refusalsIn(picture, [caption, ...claims]) : [];
  const written =
    line && (await atLine(line, () => marksOfLine(filled(line.text, scene, stretchOf(scene)), picture)));
  const chosen = new Set(
    written?.length ? written : derived([...names, ...namedIn(question, picture)], refusals, claims, picture),
  );
  for (const mark of cardMarks(scene, picture)) chosen.add(mark);
  const arrived = [...picture.arrived].filter(([mark]) => chosen.has(mark) || refusals.includes(mark));
  const words = [caption, question, context, line?.text].join(' ');
  // The words that tell what a step uses are English.
  const unused = language ? [] : unusedIn(picture.frame, words, run.firstView.number);
  const kept = picture.marks.filter(({ kind, label }) => kind !== 'cell' || !unused.includes(label));
  const drawn = new Set([...kept, ...arrived.map(([mark]) => mark)]);
  const inFocus = [...drawn].filter((mark) => chosen.has(mark));
  return {
    cursor,
    marks: Object.fromEntries(
      inFocus.length === 0 ? [] : [...drawn].map((mark) => [mark.key, chosen.has(mark)]),
    ),
    names: names.flatMap(({ at, text, marks, isExact }) => {
      const keys = marks.filter((mark) => drawn.has(mark)).map(({ key }) => key);
      return isExact || keys.length > 0 ? [{ at, text, marks: keys }] : [];
    }),
    words: focusWords(inFocus),
    arrived: arrived.map(([, fate]) => fate),
    ...roomFor(inFocus, names),
    unused,
  };
}

/**
 * A later sentence often states a rule. So its ordinary words, such as "vote", count only if it also names a
 * replica or a client.
 */
function captionNames(caption: string, picture: Picture): ResolvedName[] {
  return sentencesOf(caption).flatMap(({ text, at }) => {
    const names = namedIn(text, picture);
    const isConcrete = at === 0 || names.some(({ marks }) => marks[0]?.kind === 'endpoint');
    return names
      .filter(({ isExact }) => isExact || isConcrete)
      .map((name) => ({ ...name, at: at + name.at }));
  });
}

/** A sentence that begins with a pronoun goes with the one before. */
function sentencesOf(text: string, at = 0): { readonly text: string; readonly at: number }[] {
  let [, rest] = headingAndRest(text);
  while (/^(Its?|They|Their) /.test(rest)) [, rest] = headingAndRest(rest);
  const end = text.length - rest.length;
  return [{ text: text.slice(0, end), at }, ...(rest === '' ? [] : sentencesOf(rest, at + end))];
}

/** The message of the step's card, its sender and its receiver, and the block that it is about. */
function cardMarks({ card, run, cursor }: Scene, { marks, arrived }: Picture): PictureMark[] {
  const found = card && messageAt(run, cursor, card.id);
  if (!found) return [];
  const { from, to, message } = found.envelope;
  const block = markKey.block(run.assembly.manifest.summary(message).digest ?? '');
  const keys = [markKey.message(card.id), markKey.endpoint(from), markKey.endpoint(to), block];
  return [...marks, ...arrived.keys()].filter(({ key }) => keys.includes(key));
}

/** The last refusal of each replica, of the types that these texts name if they name any. */
function refusalsIn({ refused }: Picture, texts: readonly string[]): PictureMark[] {
  const words = texts.join(' ').split(/[^\w-]/);
  const named = refused.filter(({ label }) => words.includes(label));
  const oldestFirst = (named.length > 0 ? named : refused).toReversed();
  return [...new Map(oldestFirst.map((mark) => [mark.owners[1], mark])).values()];
}

function derived(
  names: readonly ResolvedName[],
  refusals: readonly PictureMark[],
  claims: readonly string[],
  picture: Picture,
): PictureMark[] {
  const marksIn = (texts: readonly string[]): PictureMark[] =>
    texts.flatMap((text) => namedIn(text, picture)).flatMap(({ marks }) => marks);
  const blanks = marksIn(claims.filter((claim) => /^\{.* (at|of) R\d/.test(claim)));
  const said = [...names.flatMap(({ marks }) => marks), ...blanks.filter(({ kind }) => kind !== 'endpoint')];
  const marks = said.length + refusals.length > 0 ? said : marksIn(claims.flatMap(aboutReplicas));
  const named = new Set(marks.flatMap(({ kind, owners }) => (kind === 'endpoint' ? owners : [])));
  const own = refusals.filter(({ owners }) => named.has(owners[1] ?? -1));
  const refused = own.length > 0 ? own : refusals;
  const refusers = refused.map(({ owners }) => markKey.endpoint(owners[1] ?? -1));
  const all = [...marks, ...refused, ...picture.marks.filter(({ key }) => refusers.includes(key))];
  if (all.some(({ kind }) => kind !== 'endpoint')) return all;
  // Replicas that are named alone bring what they send and hold.
  return picture.marks.filter(
    ({ kind, owners, isMinor }) =>
      !isMinor && (kind === 'message' ? owners.slice(0, 1) : owners).some((end) => named.has(end)),
  );
}

/** The parts of a claim that say what a replica does or has. */
function aboutReplicas(claim: string): string[] {
  return claim.split(/ (?:and|or) /).filter((part) => !/^(not|nobody|c\d+|a client) /.test(part));
}

/** A column that the caption calls by its name is the last to go. */
function roomFor(
  marks: readonly PictureMark[],
  names: readonly ResolvedName[],
): Pick<StepFocus, 'columns' | 'part'> {
  const columns = marks.filter(({ kind }) => kind === 'cell').map(({ label }) => label);
  const called = names.toSorted((a, b) => Number(b.isExact) - Number(a.isExact)).map(({ name }) => name);
  const hasMessages = marks.some(({ kind }) => kind === 'message');
  const hasBoard = marks.some(({ kind }) => kind === 'cell' || kind === 'block');
  return {
    columns: [...new Set([...called.filter((name) => columns.includes(name)), ...columns])],
    part: hasMessages === hasBoard ? null : hasMessages ? 'ring' : 'board',
  };
}
