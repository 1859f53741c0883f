/** The editor's drafts on which submissions were played count like built-in challenges: they need no file. */
import type { Challenge } from '../../../course/challenges/model/challenge.ts';
import { challenges as builtIn } from '../../../course/challenges/ui/built-in.ts';
import { customId, isCustomId } from '../../../course/path/model/custom-file.ts';
import { allDrafts } from '../../../course/path/ui/drafts.ts';
import { Mistake } from '../../../course/script/model/mistake.ts';
import { countPlayers, isAssignment, readAssignment } from '../model/assignment.ts';
import type { Inputs } from './inputs.ts';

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

/** A draft may be a lesson, or unfinished. */
function readChallenges(text: string): readonly Challenge[] {
  try {
    return isAssignment(text) ? readAssignment(customId(text), text, builtIn).challenges : [];
  } catch (error) {
    if (error instanceof Mistake) return [];
    throw error;
  }
}
