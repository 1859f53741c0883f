/** The editor's calls. Each has a run of its own, so the open run does not change. */

import '../../../assembly/known.ts';
import { defineCall, type Problem } from '../../../session/open/call.ts';
import { readChallenge } from '../../course/challenges/model/challenge.ts';
import type { PlayerTurn } from '../../course/challenges/model/challenge-state.ts';
import { SEARCH_TRIES, type SeedTrial } from '../../course/challenges/model/seed-trial.ts';
import { trySeed } from '../../course/challenges/service/seeds.ts';
import type { ItemKind } from '../../course/path/model/custom-file.ts';
import { readScript } from '../../course/script/model/lines.ts';
import { Mistake, unlessMistake } from '../../course/script/model/mistake.ts';
import { acts } from '../../course/script/service/acts.ts';
import { events } from '../../course/script/service/events.ts';
import { labActs, labStates, labValues } from '../../course/script/service/labs.ts';
import type { Phrase } from '../../course/script/service/phrase.ts';
import { playLines } from '../../course/script/service/script-state.ts';
import { states } from '../../course/script/service/states.ts';
import { values } from '../../course/script/service/values.ts';
import type { ChallengeDraft, ChallengeSettings, FirstMoves } from './model/challenge-draft.ts';
import type { Example, Review } from './model/review.ts';
import { draftChallenge } from './service/draft-challenge.ts';
import { tryFirstMoves } from './service/first-moves.ts';
import { reviewText } from './service/review.ts';

/** This many reviews are remembered, because only one file of a course changes at a time. */
const MAX_REVIEWS = 100;

export function service() {
  const reviews = new Map<string, Review>();
  let firstMoveCalls = 0;
  return {
    /** The challenge that the form makes of a session file. It chooses the settings that are left out. */
    draftChallenge: defineCall({
      full: (
        file: unknown,
        cursor: number,
        chosen: Partial<ChallengeSettings>,
      ): Promise<ChallengeDraft | Problem> =>
        draftChallenge(file, cursor, chosen).catch((error) =>
          // The teacher has not seen a line yet.
          error instanceof Mistake ? { problem: error.message } : Promise.reject(error),
        ),
      local: 'same',
    }),
    /** A later call cuts this one short. */
    tryFirstMoves: defineCall({
      full(text: string): Promise<FirstMoves> {
        const call = ++firstMoveCalls;
        return tryFirstMoves(text, () => call < firstMoveCalls);
      },
      local: 'same',
    }),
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

async function examplesFor(line: string): Promise<readonly Example[]> {
  const open = async () => playLines(readScript(`# Draft\n${line}`).head.lines, null, {});
  const run = (await unlessMistake(open()))?.run;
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
