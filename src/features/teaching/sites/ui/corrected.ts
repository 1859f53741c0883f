/**
 * Moves a student's work to a package that the teacher has corrected. A changed file has another id, so its
 * work first counts as earlier work. What cannot be moved stays that, and is never erased.
 */
import type { Challenge } from '../../../course/challenges/model/challenge.ts';
import type { ChallengeState, PlayerTurn } from '../../../course/challenges/model/challenge-state.ts';
import type { HandIn } from '../../../course/challenges/model/hand-in.ts';
import { hasOwnSeed, seedOfName } from '../../../course/challenges/model/seed.ts';
import { isSimilarTitle } from '../../../course/challenges/model/versions.ts';
import { isCustomId } from '../../../course/path/model/custom-file.ts';
import { type PackagePart, parseSteps, type Work } from '../model/work.ts';

/** Null if the turns cannot be played. */
export type Replay = (
  text: string,
  seed: number,
  turns: readonly PlayerTurn[],
) => Promise<ChallengeState | null>;

/** An earlier game is replayed on this many challenges, those with its title first. */
const MAX_REPLAYS = 5;

/** @param challenges the teacher's own ones in the package */
export async function withEarlierWork(
  before: Work,
  parts: readonly PackagePart[],
  challenges: readonly Challenge[],
  replay: Replay,
): Promise<Work> {
  let work = withLessons(before, parts);
  for (const old of before.earlier?.handIns ?? []) {
    const moved = await replayHandIn(
      old,
      challenges.filter(({ id }) => !work.solved.includes(id)),
      replay,
    );
    if (moved === null) continue;
    const { challenge: id, verdict } = moved.handIn;
    work = {
      ...without(work, old.handIn.challenge),
      solved: verdict === 'solved' ? [...work.solved, id] : work.solved,
      handIns: [...work.handIns.filter(({ handIn }) => handIn.challenge !== id), moved],
    };
  }
  return work;
}

/** A solution moves to a challenge that it solves, and an open try to the one with its title. */
async function replayHandIn(
  { handIn }: HandIn,
  open: readonly Challenge[],
  replay: Replay,
): Promise<HandIn | null> {
  const isSimilar = ({ title }: Challenge): number => Number(isSimilarTitle(title, handIn.title));
  for (const challenge of open.toSorted((a, b) => isSimilar(b) - isSimilar(a)).slice(0, MAX_REPLAYS)) {
    if (!isCustomId(handIn.challenge) || (handIn.verdict !== 'solved' && !isSimilar(challenge))) break;
    const byName = seedOfName(handIn.name, challenge.title);
    const needsName = challenge.seed === 'by name';
    const seed = needsName && !hasOwnSeed(handIn, challenge.title) ? byName : handIn.seed;
    const standing = await replay(challenge.text, seed, handIn.turns);
    if (standing === null || (standing.outcome === 'solved') !== (handIn.verdict === 'solved')) continue;
    // The earlier title stays in the hand-in where it gives the seed.
    const title = needsName && seed !== byName ? handIn.title : challenge.title;
    return { version: 2, handIn: { ...handIn, challenge: challenge.id, title, seed: standing.seed } };
  }
  return null;
}

/**
 * The answers of a lesson cannot be replayed. They move if exactly one lesson has their steps and questions.
 */
function withLessons(before: Work, parts: readonly PackagePart[]): Work {
  const words = Object.entries(before.earlier?.words ?? {}).filter(
    ([id, word]) => isCustomId(id) && word !== 'solved',
  );
  const open = parts.filter(({ id }) => isCustomId(id) && before.lessons[id] === undefined);
  let work = before;
  for (const [id, word] of words) {
    const [part, second] = open.filter((lesson) => fits(word, lesson));
    if (
      part === undefined ||
      second !== undefined ||
      words.filter(([, other]) => fits(other, part)).length > 1
    )
      continue;
    work = { ...without(work, id), lessons: { ...work.lessons, [part.id]: parseSteps(word) } };
  }
  return work;
}

function fits(word: string, { asks }: PackagePart): boolean {
  return (
    asks?.length === word.length &&
    asks.every((isAsked, at) => isAsked !== false || !'rw'.includes(word.charAt(at)))
  );
}

function without({ earlier, ...work }: Work, id: string): Work {
  const words = Object.entries(earlier?.words ?? {}).filter(([other]) => other !== id);
  const handIns = earlier?.handIns.filter(({ handIn }) => handIn.challenge !== id) ?? [];
  return words.length + handIns.length === 0
    ? work
    : { ...work, earlier: { words: Object.fromEntries(words), handIns } };
}
