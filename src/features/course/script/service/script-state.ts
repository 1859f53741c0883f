/** Plays the lines of a file that make and move a run. A scene is a value, so that answers can branch off. */

import type { ReplicaId, TimeUs } from '../../../../core/kernel/ids.ts';
import { type Envelope, envelopeId } from '../../../../core/kernel/trace.ts';
import { normaliseId } from '../../../../core/scenario/ids.ts';
import { loadBoard } from '../../../../session/board/board-of.ts';
import type { StepFocus } from '../../../../session/frames/step-focus.ts';
import { receivedMessage } from '../../../../session/history/taken-in.ts';
import { limits as sessionLimits } from '../../../../session/limits.ts';
import { openingCursor } from '../../../../session/playback/moves.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import { ownersOnRing, showsAccounts } from '../model/accounts.ts';
import { readSectionTitle, showsAlgorithm } from '../model/algorithm.ts';
import { figureNameOf } from '../model/figures/names.ts';
import { limits } from '../model/limits.ts';
import type { ScriptLine } from '../model/lines.ts';
import { expectedError, Mistake, requireOneOf } from '../model/mistake.ts';
import { parseCommands } from './acts.ts';
import { atLine } from './at-line.ts';
import { fillForDisplay, fillForParsing } from './blanks.ts';
import { type Budget, costOfStart, createBudget, type Spend } from './budget.ts';
import { isAmong } from './events.ts';
import { type ExpressionContext, parseClaim, parseMeasure } from './expressions.ts';
import { isNamed } from './inputs.ts';
import { loadLabs } from './labs.ts';
import { afterCommands, findCursorWhere, type RunPosition } from './moves.ts';
import { matchPhrase, type Phrase, parseReplica, unknownPhraseError } from './phrase.ts';
import type { EventRange } from './reading.ts';
import { loadScenarioSession, type Variation } from './scenario.ts';
import { shownNames } from './shown-names.ts';

export interface ScriptState extends RunPosition, ExpressionContext {
  /** Where claims about events begin to look. */
  readonly since: number;
  /** The clock of a challenge at `since`. */
  readonly began?: RunPosition['now'];
  /** The cursor at which the run opened, if these lines started it. Null if they went on with a run. */
  readonly opened: number | null;
  readonly viewer: ReplicaId | null;
  /** `both`, `ring`, `board`, a figure of a lab, or one of the course with its settings. */
  readonly show: string;
  /** The latest `show: accounts`. Later pictures keep its names for the accounts. */
  readonly owners?: string | undefined;
  /** True if every ring shows the balances. It lasts from `show: ring and accounts` to `show: ring`. */
  readonly hasAccounts?: boolean | undefined;
  /** The time at which a diagram begins. */
  readonly shownSince: TimeUs;
  /** It lasts until the end of its step, or of its run. */
  readonly card?: ShownCard | null;
  /** The run that the latest `scenario:` replaced, as it last stood. */
  readonly replaced?: ScriptState | null;
  readonly beside?: Beside | null;
  /** True if a local view uses the letters of the run. */
  readonly keepsLetters?: boolean;
  readonly keepClientIds?: boolean | undefined;
}

/** What a lesson's line `beside:` asks for. */
export interface Beside {
  /** The end of the earlier step that it names. Null stands for the run that was replaced. */
  readonly step: {
    readonly scene: ScriptState;
    readonly shot: { readonly caption: string; readonly focus: StepFocus | null };
  } | null;
  /** The labels of that run and of this one. */
  readonly labels: readonly [string, string];
  /** The language of the labels. Undefined for English. */
  readonly language?: string | undefined;
}

const phrases: readonly Phrase[] = [
  {
    form: '<type>[ for <value>][ from <from>][ to <to>][ with board]',
    example: 'NEW-VIEW from R1 to R2',
    means: 'the latest such message',
  },
];

/** Each act simulates again from the last checkpoint, and a file has many acts in a short run. */
const KEEPING = { ...sessionLimits, eventsPerCheckpoint: 20 };

/** An address with a `#`, or its part from there on. */
const LINK = /^(\w+:\/\/[^#]*)?#/;

type Effect = (text: string, scene: ScriptState, spend: Spend) => Promise<Partial<ScriptState>>;

const effects: Readonly<Record<string, Effect>> = {
  async do(text, scene, spend) {
    const place = await afterCommands(scene, parseCommands(text, stretchOf(scene)));
    spend(costOfStart(place.run) + place.cursor - scene.cursor);
    return place;
  },
  until: async (text, scene, spend) => ({ cursor: await findCursorWhere(text, scene, scene.cursor, spend) }),
  async let(text, scene) {
    const [, name, phrase = ''] = /^([a-z][a-z-]*) = (.*)/.exec(text) ?? [];
    if (name === undefined) throw expectedError(`a name and a value, such as 'before = time'`, text);
    return { names: new Map(scene.names).set(name, parseMeasure(phrase, scene)(stretchOf(scene))) };
  },
  async check(text, scene) {
    if (parseClaim(text, scene)(stretchOf(scene))) return {};
    throw new Mistake(`expected that '${text}', found that it does not hold at this moment of the run`);
  },
  view: async (text, { run }) => ({ viewer: text === 'all' ? null : parseReplica(text, run) }),
  async show(text, { names, run, cursor, owners }) {
    if (figureNameOf(text) !== null) {
      const { measureFigure, parseSetting } = await import('../model/figures/settings.ts');
      const values = measureFigure(parseSetting(text));
      const named = Object.entries(values).map(([key, value]) => [`figure-${key}`, value] as const);
      return { show: text, names: new Map([...names, ...named]) };
    }
    if (showsAlgorithm(text)) {
      await checkSection(readSectionTitle(text), run);
      return { show: text };
    }
    if (showsAccounts(text)) return { show: text, owners: text };
    const onRing = ownersOnRing(text, owners);
    if (onRing !== null) return { show: 'ring', shownSince: 0, owners: onRing, hasAccounts: true };
    if (normaliseId(text) === 'ring') return { show: 'ring', shownSince: 0, hasAccounts: false };
    if (text !== 'diagram from here')
      return { show: requireOneOf('a picture', shownNames, text), shownSince: 0 };
    return { show: 'diagram', shownSince: run.recording.log.index.timeOf(Math.max(0, cursor - 1)) };
  },
  card: async (text, scene) => ({ card: findCard(text, scene, scene.viewer) }),
};

/**
 * @param before null at the start of a file
 * @param budget these lines may share it with others
 */
export async function playLines(
  lines: readonly ScriptLine[],
  before: ScriptState | null,
  variation: Variation,
  budget: Budget = createBudget('scene', lines),
) {
  if (lines.length > limits.runLines)
    throw expectedError(
      `at most ${limits.runLines} lines for one run`,
      lines.length,
      lines[limits.runLines]?.line,
    );
  let scene: ScriptState | null = before && { ...before, opened: null };
  for (const [at, line] of lines.entries()) {
    if (line.key === 'scenario') {
      scene = await openScene(line, withsAfter(lines, at), variation, scene);
      const cost = costOfStart(scene.run) + scene.cursor;
      await atLine(line, () => budget.spend(cost));
    } else if (line.key !== 'with') scene = await afterLine(line, scene, budget.spend);
    else if (!['scenario', 'with'].includes(lines[at - 1]?.key ?? ''))
      throw expectedError('"with:" right below "scenario:"', lines[at - 1]?.key, line.line);
    await atLine(line, () => budget.checkRate(line));
  }
  return scene;
}

export function stretchOf({ run, since, cursor, now, began }: ScriptState): EventRange {
  return { run, from: since, to: cursor, now, began };
}

/** The scene with claims that begin to look at an earlier place. */
export function seenSince(scene: ScriptState, { cursor, now }: RunPosition): ScriptState {
  return { ...scene, since: cursor, began: now };
}

/** Whether the claim of a line holds. */
export function claimHolds(scene: ScriptState, line: ScriptLine): Promise<boolean> {
  const at = stretchOf(scene);
  return atLine(line, () => parseClaim(fillForParsing(line.text, scene, at), scene)(at));
}

/** The text of a line with its blanks filled. */
export function fillBlanks(scene: ScriptState, line: ScriptLine): Promise<string> {
  return atLine(line, () => fillForDisplay(line.text, scene, stretchOf(scene)));
}

async function afterLine(line: ScriptLine, scene: ScriptState | null, spend: Spend): Promise<ScriptState> {
  if (scene === null) throw expectedError('"scenario:" first', line.key, line.line);
  const effect = await atLine(line, () =>
    effects[line.key]?.(fillForParsing(line.text, scene, stretchOf(scene)), scene, spend),
  );
  return { ...scene, ...effect };
}

async function openScene(
  line: ScriptLine,
  withs: readonly ScriptLine[],
  variation: Variation,
  before: ScriptState | null,
) {
  const figure = figureNameOf(line.text) && (await import('./figure-scenario.ts'));
  const text = figure ? await atLine(line, () => figure.scenarioOfFigure(line.text)) : line.text;
  const link = LINK.test(text) ? await import('./linked-scene.ts') : null;
  const session = await (link?.loadLinkedSession ?? loadScenarioSession)({ ...line, text }, withs, variation);
  const run = await PageRun.begin(session, null, null, KEEPING);
  await loadBoard(run);
  await loadLabs(run);
  const cursor = await (link ? atLine(line, () => link.reachPlayhead(run, text)) : openingCursor(run));
  const { names = new Map(), show = 'both', owners, hasAccounts } = before ?? {};
  return {
    run,
    cursor,
    names,
    since: 0,
    opened: cursor,
    viewer: null,
    show: figure ? line.text : show,
    owners,
    hasAccounts,
    shownSince: 0,
    language: variation.language,
    keepClientIds: variation.keepClientIds,
    replaced: before && { ...before, replaced: null, beside: null },
  };
}

async function checkSection(title: string | null, run: PageRun): Promise<void> {
  if (title === null) return;
  const { buildListing } = await import('../../../../core/text/listing.ts');
  const titles = buildListing(run.assembly.manifest).sections.map((section) => section.title);
  const exact = requireOneOf('a section of the algorithm', titles, title);
  // The picture finds its section by the title as it is written.
  if (exact !== title) throw expectedError(`the spelling '${exact}'`, title);
}

function withsAfter(lines: readonly ScriptLine[], at: number): readonly ScriptLine[] {
  const end = lines.findIndex((line, index) => index > at && line.key !== 'with');
  return lines.slice(at + 1, end < 0 ? undefined : end);
}

interface ShownCard {
  readonly id: string;
  /** The card takes the place of the ring, and not that of the board. */
  readonly withBoard: boolean;
}

/**
 * The message that the line `card:` names. Null for `none`. With a viewer, only the messages count that it
 * has sent or received.
 */
function findCard(text: string, { run, cursor }: RunPosition, viewer: ReplicaId | null): ShownCard | null {
  if (text === 'none') return null;
  const slots = matchPhrase(phrases, text, run)?.slots;
  if (slots === undefined) throw unknownPhraseError('a message', phrases, text);
  const fits = ({ message, from, to }: Envelope): boolean => {
    const { type, digest } = run.assembly.manifest.summary(message);
    const hasEnds = isAmong(from, slots.from) && isAmong(to, slots.to);
    return type === slots.type && hasEnds && isNamed(digest, slots.value, run);
  };
  for (let index = cursor - 1; index >= 0; index--) {
    const event = run.recording.event(index);
    if (event === undefined) break;
    const isOwn = event.kind === 'replica' && event.replica === viewer;
    const known =
      viewer === null ? event.sent : isOwn ? [...event.sent, receivedMessage(event) ?? []].flat() : [];
    const found = known.find(fits);
    if (found) return { id: envelopeId(found), withBoard: text.endsWith(' with board') };
  }
  const knower = viewer === null ? 'has been sent' : `R${viewer} knows`;
  throw new Mistake(`expected a message '${text}' that ${knower} by now, found none`);
}
