/** Plays the lines of a file that make and move a run. A scene is a value, so that answers can branch off. */
import { shownNames } from '../../../assembly/figures.ts';
import type { ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { limits as sessionLimits } from '../../../session/limits.ts';
import { openingCursor } from '../../../session/playback/moves.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { limits } from '../model/limits.ts';
import type { Line } from '../model/lines.ts';
import { expected, Mistake, oneOf } from '../model/mistake.ts';
import { commandsOf } from './acts.ts';
import { atLine } from './at-line.ts';
import { filled, worded } from './blanks.ts';
import { cardIn, type ShownCard } from './card.ts';
import { type Context, claimOf, measureOf } from './expressions.ts';
import { loadLabs } from './labs.ts';
import { afterCommands, type Place, reach } from './moves.ts';
import { replicaIn } from './phrase.ts';
import type { Stretch } from './reading.ts';
import { sessionOf, type Variation } from './scenario.ts';

export interface Scene extends Place, Context {
  /** Where claims about events begin to look. */
  readonly since: number;
  /** The clock of a challenge at `since`. */
  readonly began?: Place['now'];
  /** The cursor at which the run opened, if these lines started it. Null if they went on with a run. */
  readonly opened: number | null;
  readonly viewer: ReplicaId | null;
  /** `both`, `ring`, `board`, or a figure of a lab. */
  readonly show: string;
  /** The time at which a diagram begins. */
  readonly shownSince: TimeUs;
  /** It lasts until the end of its step, or of its run. */
  readonly card?: ShownCard | null;
}

/** Each act simulates again from the last checkpoint, and a file has many acts in a short run. */
const KEEPING = { ...sessionLimits, eventsPerCheckpoint: 20 };

const effects: Readonly<Record<string, (text: string, scene: Scene) => Promise<Partial<Scene>>>> = {
  do: (text, scene) => afterCommands(scene, commandsOf(text, stretchOf(scene))),
  until: async (text, scene) => ({ cursor: await reach(text, scene, scene.cursor) }),
  async let(text, scene) {
    const [, name, phrase = ''] = /^([a-z][a-z-]*) = (.*)/.exec(text) ?? [];
    if (name === undefined) throw expected(`a name and a value, such as 'before = time'`, text);
    return { names: new Map(scene.names).set(name, measureOf(phrase, scene)(stretchOf(scene))) };
  },
  async check(text, scene) {
    if (claimOf(text, scene)(stretchOf(scene))) return {};
    throw new Mistake(`expected that '${text}', found that it does not hold at this moment of the run`);
  },
  view: async (text, { run }) => ({ viewer: text === 'all' ? null : replicaIn(text, run) }),
  async show(text, { run, cursor }) {
    if (text !== 'diagram from here') return { show: oneOf('a picture', shownNames, text), shownSince: 0 };
    return { show: 'diagram', shownSince: run.recording.log.index.timeOf(Math.max(0, cursor - 1)) };
  },
  card: async (text, scene) => ({ card: cardIn(text, scene, scene.viewer) }),
};

/** @param before null at the start of a file */
export async function playLines(lines: readonly Line[], before: Scene | null, variation: Variation) {
  if (lines.length > limits.runLines)
    throw expected(
      `at most ${limits.runLines} lines for one run`,
      lines.length,
      lines[limits.runLines]?.line,
    );
  let scene: Scene | null = before && { ...before, opened: null };
  for (const [at, line] of lines.entries()) {
    if (line.key === 'scenario') scene = await opened(line, withsAfter(lines, at), variation, scene);
    else if (line.key !== 'with') scene = await afterLine(line, scene);
    else if (!['scenario', 'with'].includes(lines[at - 1]?.key ?? ''))
      throw expected('"with:" right below "scenario:"', lines[at - 1]?.key, line.line);
  }
  return scene;
}

export function stretchOf({ run, since, cursor, now, began }: Scene): Stretch {
  return { run, from: since, to: cursor, now, began };
}

/** The scene with claims that begin to look at an earlier place. */
export function seenSince(scene: Scene, { cursor, now }: Place): Scene {
  return { ...scene, since: cursor, began: now };
}

/** Whether the claim of a line holds. */
export function holdsIn(scene: Scene, line: Line): Promise<boolean> {
  const at = stretchOf(scene);
  return atLine(line, () => claimOf(filled(line.text, scene, at), scene)(at));
}

/** The text of a line with its blanks filled. */
export function wordsIn(scene: Scene, line: Line): Promise<string> {
  return atLine(line, () => worded(line.text, scene, stretchOf(scene)));
}

async function afterLine(line: Line, scene: Scene | null): Promise<Scene> {
  if (scene === null) throw expected('"scenario:" first', line.key, line.line);
  const effect = await atLine(line, () =>
    effects[line.key]?.(filled(line.text, scene, stretchOf(scene)), scene),
  );
  return { ...scene, ...effect };
}

async function opened(line: Line, withs: readonly Line[], variation: Variation, before: Scene | null) {
  const run = await PageRun.begin(await sessionOf(line, withs, variation), null, null, KEEPING);
  await loadLabs(run);
  const cursor = await openingCursor(run);
  const { names = new Map(), show = 'both' } = before ?? {};
  return {
    run,
    cursor,
    names,
    since: 0,
    opened: cursor,
    viewer: null,
    show,
    shownSince: 0,
    language: variation.language,
  };
}

function withsAfter(lines: readonly Line[], at: number): readonly Line[] {
  const end = lines.findIndex((line, index) => index > at && line.key !== 'with');
  return lines.slice(at + 1, end < 0 ? undefined : end);
}
