/**
 * Asks for the link of a practice round or of personal homework. Students can open this screen too, so a
 * round becomes part of the assignment only together with its key.
 */
import type { ReactNode } from 'react';
import { wholeSentence } from '../../../../core/text/names.ts';
import { hashKey } from '../../../course/challenges/model/key.ts';
import { isRound } from '../../../practice/model/assigned.ts';
import { assignedRounds } from '../../../practice/ui/route.ts';
import { type PersonalLink, studentsHash } from '../../keys/model/links.ts';
import { findLastKey } from '../../keys/ui/kept-keys.ts';
import { LinkForm, readPastedLink } from '../../keys/ui/link-form.tsx';
import { assignPersonal, isPlayedOn, listWithoutLink } from '../model/assignment.ts';
import { hasKey } from '../model/locked-banks.ts';
import { addSource, type Inputs, listUnlocked, NO_INPUTS } from './inputs.ts';
import type { ChangeInputs } from './use-grading.ts';

const NEEDS_KEY = 'this is the students’ link, and only the teacher’s link may show the answers';

function lacksKey({ personal, key }: PersonalLink, inputs: Inputs): boolean {
  const isLocked = isRound(personal) && personal.keyHash !== undefined;
  return isLocked && key === undefined && !hasKey(personal, listUnlocked(inputs));
}

function withLink(before: Inputs, { personal, key }: PersonalLink): Inputs {
  const inputs = before.isExample ? NO_INPUTS : before;
  const keyHash = key === undefined ? undefined : hashKey(key);
  return addSource(
    { ...inputs, problems: [] },
    { name: 'link', assignment: assignPersonal(personal), keyHash },
  );
}

/** @param hash the teacher's link, which has opened this screen */
export function withOpenedLink(inputs: Inputs, hash: string): Inputs {
  const link = readPastedLink(hash);
  if (!link.ok) return { ...inputs, problems: [wholeSentence(link.problem)] };
  if (lacksKey(link.value, inputs)) return { ...inputs, problems: [wholeSentence(NEEDS_KEY)] };
  return withLink(inputs, link.value);
}

/** The link of a round that this browser has assigned, if a submission was made with it. */
function suggestLink({ found, assignment }: Inputs): string {
  const assigned = assignedRounds.flatMap((round) => {
    const key = findLastKey(round);
    return key === undefined ? [] : { ...round, keyHash: hashKey(key) };
  });
  const played = assigned.find((round) => found.some(({ file }) => file.ok && isPlayedOn(file.value, round)));
  return played === undefined || assignment.isSet ? '' : studentsHash(played);
}

interface AskForLinkProps {
  readonly inputs: Inputs;
  readonly change: ChangeInputs;
}

export function AskForLink({ inputs, change }: AskForLinkProps): ReactNode {
  const waiting = listWithoutLink(inputs.found, inputs.assignment);
  const add = (link: PersonalLink): string | null => {
    if (lacksKey(link, inputs)) return NEEDS_KEY;
    if (listWithoutLink(waiting, assignPersonal(link.personal)).length === waiting.length)
      return 'expected the link with which these submissions were made, found another one';
    change((before) => withLink(before, link));
    return null;
  };
  const needsKey = waiting.some(({ file }) => file.ok && file.value.handIn.keyHash !== undefined);
  return (
    <section className="surface box">
      <h2>{needsKey ? 'These submissions need the teacher’s link' : 'Which link did you give the class?'}</h2>
      {needsKey ? (
        <p>
          Paste the link that you saved from <a href="#/assign">Assign homework</a>, which shows it again in
          the same browser, or else{' '}
          <a href="#/manual/teach/grading">grade with the students’ link on the command line</a>.
        </p>
      ) : (
        <p>Only that link says which questions or which bank each student had.</p>
      )}
      <LinkForm
        label="The link"
        action="Grade with this link"
        isPrimary
        initial={suggestLink(inputs)}
        onLink={add}
      />
    </section>
  );
}
