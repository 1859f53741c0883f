/** The editor's calls. Each has a run of its own, so the open run does not change. */

import '../../../assembly/known.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import { wholeSentence } from '../../../core/text/names.ts';
import { defineCall, type Problem } from '../../../session/open/call.ts';
import { readSession } from '../../../session/run/page-session.ts';
import { readChallenge } from '../../course/challenges/model/challenge.ts';
import type { PlayerTurn } from '../../course/challenges/model/challenge-state.ts';
import { SEARCH_TRIES, type SeedTrial } from '../../course/challenges/model/seed-trial.ts';
import { trySeed } from '../../course/challenges/service/seeds.ts';
import type { ItemKind } from '../../course/path/model/custom-file.ts';
import { Mistake, toProblem } from '../../course/script/model/mistake.ts';
import { acts } from '../../course/script/service/acts.ts';
import { events } from '../../course/script/service/events.ts';
import { parseClaim } from '../../course/script/service/expressions.ts';
import { labActs, labStates, labValues } from '../../course/script/service/labs.ts';
import type { Phrase } from '../../course/script/service/phrase.ts';
import type { ScriptState } from '../../course/script/service/script-state.ts';
import { states } from '../../course/script/service/states.ts';
import { values } from '../../course/script/service/values.ts';
import { askLines } from './model/edits.ts';
import type { DraftKind, Example, Review } from './model/review.ts';
import { challengeDraft } from './service/draft-challenge.ts';
import { reviewText } from './service/review.ts';
import { type DraftStep, type Retold, sceneAfter, sessionToScript } from './service/session-to-script.ts';

/** A lesson asks the first of these that the end of the run makes true. */
const QUESTIONS = [
  ['Will a guarantee be violated?', 'a promise is broken'],
  ['Will the others catch a liar?', 'somebody is convicted'],
  ['Will a timer run out?', 'somebody times out'],
] as const;

/** This many reviews are remembered, because only one file of a course changes at a time. */
const MAX_REVIEWS = 100;

export function service() {
  const reviews = new Map<string, Review>();
  return {
    /** The text of a file that tells a session file up to the playhead. */
    draftOf: defineCall({ full: createDraft, local: 'same' }),
    reviewFile: defineCall({
      async full(kind: ItemKind, text: string): Promise<Review> {
        const review = reviews.get(kind + text) ?? (await reviewText(kind, text));
        if (reviews.size >= MAX_REVIEWS) reviews.clear();
        reviews.set(kind + text, review);
        return review;
      },
      local: 'same',
    }),
    /**
     * Plays a challenge with the seed of one name. Each name is a call, so the page can show progress and
     * stop.
     */
    trySeed: defineCall({
      full: (text: string, name: string, copy: readonly PlayerTurn[] | null): Promise<SeedTrial> =>
        trySeed(readChallenge({ id: '', text }), name, copy, SEARCH_TRIES),
      local: 'same',
    }),
    /** An example of each phrase, with the messages and rules of the run that the line `scenario:` opens. */
    examplesFor: defineCall({ full: examplesFor, local: 'same' }),
  };
}

async function createDraft(
  kind: DraftKind,
  file: unknown,
  cursor: number,
): Promise<{ text: string } | Problem> {
  const session = readSession({ kind: 'json', value: file });
  if ('problem' in session) return session;
  try {
    const retold = await sessionToScript(session, cursor);
    return {
      text: await (kind === 'challenge' ? challengeDraft(retold) : lessonDraft(retold, kind === 'lesson')),
    };
  } catch (error) {
    // The teacher has not seen a line yet.
    return error instanceof Mistake ? { problem: error.message } : toProblem(error);
  }
}

async function examplesFor(line: string): Promise<readonly Example[]> {
  const scene = await sceneAfter(null, [line]).catch(toProblem);
  const run = 'problem' in scene ? null : scene.run;
  const { messages = [], idleTypes = [], rules = {} } = run?.assembly.manifest ?? {};
  const types = messages.map(({ type }) => type).filter((type) => !idleTypes.includes(type));
  const type = types.find((candidate) => candidate !== 'REQUEST' && candidate !== 'REPLY');
  const hasFour = (run?.assembly.plan.replicas ?? 4) > 3;
  const adaptToRun = (text: string): string =>
    text
      .replace(/(, )?R3/, (old, comma) => (hasFour ? old : comma ? '' : 'R2'))
      .replace(/\b[A-Z][A-Z-]{3,}/, (old) => (types.includes(old) ? old : (type ?? old)))
      .replace(/\b\w+\/\S+/, (old) => (old in rules ? old : (Object.keys(rules)[0] ?? old)));
  const all = (kind: Example['kind'], phrases: readonly Phrase[]): Example[] =>
    phrases.map(({ example, means }) => ({ kind, text: adaptToRun(example), means }));
  return [
    ...all('act', [...acts, ...(run ? labActs(run) : [])]),
    ...all('claim', [...events, ...states, ...(run ? labStates(run) : [])]),
    ...all('value', [...values, ...(run ? labValues(run) : [])]),
  ];
}

/** A lesson or a lecture from a session: one step for each instant with acts or notes. */
async function lessonDraft({ opening, stops }: Retold, asks: boolean): Promise<string> {
  const end = stops.at(-1);
  // The last stop of a lesson is the run that answers its question.
  const isRun = asks && stops.length > 1 && end?.phrases.length === 0 && end.notes.length === 0;
  const shown = isRun ? stops.slice(0, -1) : stops;
  const steps = shown.map((stop, at) => [
    `## ${at === 0 ? 'The start' : `After ${inMs(stop.at)}`}`,
    ...(at === 0 ? opening : stop.waits),
    ...stop.phrases.map((phrase) => `do: ${phrase}`),
    ...wordLines(stop, at === 0),
  ]);
  const last = shown.at(-1);
  if (asks && last) steps.at(-1)?.push(await questionAfter(last.scene, isRun ? end.waits : undefined));
  const head = [
    `# My ${asks ? 'lesson' : 'lecture'}`,
    '// Replace the headings and the words after each "say:" with your own.',
  ];
  return `${[head, ...steps].map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

/** The caption is the user's note, or else what was done. */
function wordLines({ notes, told }: DraftStep, isFirst: boolean): readonly string[] {
  const plain = (text: string): string =>
    text
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .replaceAll('{', '(')
      .replaceAll('}', ')')
      .trim();
  const [noted, acted] = [plain(notes.join(' ')), plain(told.map(wholeSentence).join(' '))];
  const usual = isFirst ? 'Here are {n} replicas.' : 'Now {time} ms have passed.';
  return [`say: ${noted || acted || usual}`];
}

async function questionAfter(scene: ScriptState, run: readonly string[] = ['until: 1000 ms pass']) {
  const end = await sceneAfter(scene, run);
  const holds = (claim: string, { run, cursor: to }: ScriptState): boolean =>
    parseClaim(claim, end)({ run, from: scene.cursor, to });
  const [question, claim] = QUESTIONS.find(
    ([, condition]) => holds(condition, end) && !holds(condition, scene),
  ) ?? ['Will a client get an answer?', 'a client is answered'];
  return askLines(question, claim, run);
}
