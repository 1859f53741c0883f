/** Derives the focus of a caption from its names, its blanks and its claims, or takes it from `focus:`. */
import { markKey, type StepFocus } from '../../../../session/frames/step-focus.ts';
import { messageAt } from '../../../../session/inspection/inspect-message.ts';
import type { Line } from '../../../script/model/lines.ts';
import { expected } from '../../../script/model/mistake.ts';
import { atLine } from '../../../script/service/at-line.ts';
import { filled } from '../../../script/service/blanks.ts';
import { type Scene, stretchOf } from '../../../script/service/scene.ts';
import { captionNames, derivedMarks, refusalsIn } from './derive.ts';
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
  const whole = pictureOf(scene, source.from);
  // The words that tell what a step uses are English.
  const words = [caption, question, context, line?.text].join(' ');
  const unused = language ? [] : unusedIn(whole.frame, words, run.firstView.number);
  const picture = { ...whole, marks: whole.marks.filter(({ label }) => !unused.includes(label)) };
  const names = captionNames(caption, picture);
  const asked = namedIn(question, picture).map((name) => ({ ...name, isOptional: !name.isExact }));
  const refusals = /refus/i.test(caption) || language ? refusalsIn(picture, [caption, ...claims]) : [];
  const written =
    line && (await atLine(line, () => marksOfLine(filled(line.text, scene, stretchOf(scene)), picture)));
  const chosen = written?.length
    ? new Set(written)
    : derivedMarks([...names, ...asked], refusals, claims, picture);
  for (const mark of cardMarks(scene, picture)) chosen.add(mark);
  const arrived = [...picture.arrived].filter(([mark]) => chosen.has(mark) || refusals.includes(mark));
  const drawn = [...picture.marks, ...arrived.map(([mark]) => mark)];
  const inFocus = drawn.filter((mark) => chosen.has(mark));
  return {
    cursor,
    ...(viewer !== null && { viewer }),
    marks: Object.fromEntries(chosen.size === 0 ? [] : drawn.map((mark) => [mark.key, chosen.has(mark)])),
    names: names
      .filter(({ isExact, marks }) => isExact || marks.some((mark) => chosen.has(mark)))
      .map(({ at, text, marks }) => ({
        at,
        text,
        marks: marks.filter((mark) => drawn.includes(mark)).map(({ key }) => key),
      })),
    words: focusWords(inFocus),
    arrived: arrived.map(([, fate]) => fate),
    ...roomFor(inFocus, names),
    unused,
  };
}

/** The step's card, its message with sender and receiver, and the block that it is about. */
function cardMarks({ card, run, cursor }: Scene, { marks, arrived }: Picture): PictureMark[] {
  const found = card && messageAt(run, cursor, card.id);
  if (!found) return [];
  const { from, to, message } = found.envelope;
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
  const hasBoard = marks.some(({ kind }) => kind === 'cell' || kind === 'block' || kind === 'card');
  return {
    columns: [...new Set([...named.flat(), ...columnsOf(marks)])],
    part: hasMessages === hasBoard ? null : hasMessages ? 'ring' : 'board',
  };
}
