/** Tells a session in lines of the language. Each line is played as it is written, so the next one fits. */
import type { TimeUs } from '../../../../core/kernel/ids.ts';
import { toMicroseconds } from '../../../../core/scenario/types.ts';
import type { Intervention } from '../../../../session/branches/intervention.ts';
import { describeIntervention } from '../../../../session/branches/intervention-words.ts';
import { moveFrom } from '../../../../session/playback/moves.ts';
import { PageRun } from '../../../../session/run/page-run.ts';
import type { PageSession } from '../../../../session/run/page-session.ts';
import { limits } from '../../../course/script/model/limits.ts';
import { readScript } from '../../../course/script/model/lines.ts';
import { expectedError } from '../../../course/script/model/mistake.ts';
import { playLines, type ScriptState, stretchOf } from '../../../course/script/service/script-state.ts';
import { formatDeliveries } from '../model/review.ts';
import { openingLines } from './opening.ts';
import { firstPhrase, withoutTime } from './wording.ts';

/** An instant at which the teacher has acted or pinned a note, or the end. */
export interface DraftStep {
  readonly at: TimeUs;
  /** The lines `until:` that lead here from the stop before. */
  readonly waits: readonly string[];
  readonly phrases: readonly string[];
  /** What the sandbox says about the acts. */
  readonly told: readonly string[];
  readonly notes: readonly string[];
  /** After the acts. */
  readonly scene: ScriptState;
}

export interface Retold {
  readonly opening: readonly string[];
  /** The first one is the start of the run. */
  readonly stops: readonly DraftStep[];
}

const EARLY = '// You acted between simultaneous events. A file acts after them, so this run may differ.';

/** @param cursor the playhead */
export async function sessionToScript(session: PageSession, cursor: number): Promise<Retold> {
  const { interventions, notes } = session;
  const run = await PageRun.begin(session, null, null);
  await run.extend(() => run.length >= Math.max(cursor, ...notes.map((note) => note.cursor)));
  const acts = interventions.map((intervention, index) => ({
    one: intervention,
    index,
    at: toMicroseconds(intervention.atMs),
  }));
  const noted = notes.map((note) => ({ ...note, at: timeAt({ run, cursor: note.cursor }) }));
  const times = [...new Set([0, timeAt({ run, cursor }), ...[...acts, ...noted].map(({ at }) => at)])];
  if (times.length > limits.steps)
    throw expectedError(`actions and notes at ${limits.steps - 2} moments at most`, times.length - 2);
  const opening = await openingLines(session);
  let scene = await sceneAfter(null, opening);
  const stops: DraftStep[] = [];
  for (const at of times.sort((a, b) => a - b)) {
    const waits = await waitLines(scene, at);
    scene = await sceneAfter(scene, waits);
    const here = acts.filter((act) => act.at === at);
    const isEarly = here.some(({ one: command }) => cursorAfter(run, at, command.after) < scene.cursor);
    const phrases: string[] = [];
    for (
      let left = clientsFirst(here.map(({ one: command }) => withoutTime({ ...command })));
      left.length > 0;
    ) {
      const first = firstPhrase(left, stretchOf(scene));
      phrases.push(first.phrase);
      scene = await sceneAfter(scene, [`do: ${first.phrase}`]);
      left = first.left;
    }
    const told = here.map(({ index, one: command }) =>
      describeIntervention(run, index, cursorAfter(run, at, command.after)),
    );
    const texts = noted.filter((note) => note.at === at).map(({ text }) => text);
    stops.push({
      at,
      waits: isEarly && at > 0 ? [...waits, EARLY] : waits,
      phrases,
      told,
      notes: texts,
      scene,
    });
  }
  return { opening, stops };
}

/** A file checks each line by itself, so the payment that adds a client must precede a lie that names it. */
function clientsFirst(commands: readonly Intervention[]): readonly Intervention[] {
  if (!commands.some(({ newClient }) => newClient)) return commands;
  return commands.toSorted((a, b) => Number(b.do === 'submit') - Number(a.do === 'submit'));
}

export function timeAt({ run, cursor }: Pick<ScriptState, 'run' | 'cursor'>): TimeUs {
  return run.recording.log.index.timeOf(Math.min(cursor, run.length) - 1);
}

export async function sceneAfter(scene: ScriptState | null, lines: readonly string[]): Promise<ScriptState> {
  const next = await playLines(readScript(['# Draft', ...lines].join('\n')).head.lines, scene, {});
  if (next === null) throw expectedError('a scenario', undefined);
  return next;
}

function cursorAfter({ recording }: PageRun, at: TimeUs, done = 0): number {
  return recording.log.index.cursorAt(at - 1) + done;
}

/** As many deliveries as fit, and then the time that is left. */
async function waitLines({ run, cursor: from }: ScriptState, at: TimeUs): Promise<readonly string[]> {
  let [cursor, count] = [from, 0];
  while (count < limits.deliveries) {
    const { cursor: next } = await moveFrom(run, cursor, { kind: 'round', asInFiles: true });
    if (next === cursor || timeAt({ run, cursor: next }) > at) break;
    [cursor, count] = [next, count + 1];
  }
  const now = timeAt({ run, cursor });
  // A sum of fractions can end just before the instant. Half a microsecond more cannot.
  const isShort = now / 1000 + (at - now) / 1000 < at / 1000;
  // A phrase of a file takes no separators, so this is not the page's form of a time.
  const ms = (at - now + (isShort ? 0.5 : 0)) / 1000;
  const rest = at > now ? [`until: ${ms} ms pass`] : [];
  return count > 0 ? [`until: ${formatDeliveries(count)}`, ...rest] : rest;
}
