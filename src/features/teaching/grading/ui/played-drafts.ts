/**
 * The editor's drafts on which submissions were played count like built-in challenges: they need no file. A
 * draft that has been edited since is only offered, because its rules may have changed.
 */
import type { Challenge } from '../../../course/challenges/model/challenge.ts';
import { isSimilarTitle } from '../../../course/challenges/model/versions.ts';
import { challenges as builtIn } from '../../../course/challenges/ui/built-in.ts';
import { customId, isCustomId } from '../../../course/path/model/custom-file.ts';
import { allDrafts } from '../../../course/path/ui/drafts.ts';
import { Mistake } from '../../../course/script/model/mistake.ts';
import { challengeFor, countPlayers, isAssignment, isMadeFor, readAssignment } from '../model/assignment.ts';
import type { Inputs } from './inputs.ts';

const MAX_OFFERED = 3;

export function withPlayedDrafts(inputs: Inputs): Inputs {
  const { found, assignment } = inputs;
  const isLacking = (id: string): boolean =>
    isCustomId(id) && !assignment.challenges.some((challenge) => challenge.id === id);
  const lacking = [...countPlayers(found).keys()].filter(isLacking);
  if (assignment.isSet || lacking.length === 0) return inputs;
  const drafted = allDrafts().flatMap(({ text }) => readChallenges(text));
  const played = lacking.flatMap((id) => drafted.find((challenge) => challenge.id === id) ?? []);
  return { ...inputs, assignment: { ...assignment, challenges: [...assignment.challenges, ...played] } };
}

/** The drafts that submissions without a challenge may be for: those with their title, or else the newest. */
export function findEditedDrafts({ found, assignment }: Inputs): readonly Challenge[] {
  const titles = new Set<string>();
  for (const { file } of found) {
    if (!file.ok || !isCustomId(file.value.handIn.challenge)) continue;
    const challenge = challengeFor(file.value, assignment);
    if (challenge === undefined || !isMadeFor(file.value, challenge)) titles.add(file.value.handIn.title);
  }
  if (titles.size === 0) return [];
  const drafted = allDrafts().flatMap(({ text }) => readChallenges(text));
  const titled = drafted.filter((draft) => [...titles].some((title) => isSimilarTitle(draft.title, title)));
  if (titled.length > 0 || assignment.isSet) return titled.slice(0, MAX_OFFERED);
  const played = countPlayers(found);
  return drafted.filter(({ id }) => !played.has(id)).slice(0, MAX_OFFERED);
}

/** A draft may be a lesson, or unfinished. */
function readChallenges(text: string): readonly Challenge[] {
  try {
    return isAssignment(text) ? readAssignment(customId(text), text, builtIn).challenges : [];
  } catch (error) {
    if (error instanceof Mistake) return [];
    throw error;
  }
}
