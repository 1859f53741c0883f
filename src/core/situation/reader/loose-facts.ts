/** A sentence such as "Two replicas are faulty" states a fact that belongs to no row. It is not a title. */
import { type Notation, type Phrase, type Remarks, TextMistake } from '../notation.ts';
import { NOUN } from './names.ts';
import type { Replica } from './replicas.ts';
import { pattern } from './scan.ts';
import { NUMBER, toCount } from './size.ts';
import { takeStatus } from './status.ts';

const GROUP = pattern`(?: of (?:them|which|whom|the(?: ${NUMBER})?))?(?: ${NOUN})?`;
const START = /(?:^|[,;] |\b(?:and|but|which|that|suppose|assume) )(?:exactly |only )?/;
const COUNTED = pattern`${START}(${NUMBER}|some|a majority|a quorum)${GROUP} ((?:is|are|has|have|\w+ed)\b.*)`;
const OUTCOME =
  /\b(?:is|are|was|were|been) (?:\w+ )?(?:chosen|committed|decided|executed|applied|partitioned)\b/i;
const NO_FACT = /[?:]$|\b(?:if|when|once|whether|what|why|show|explain|below|following|these)\b/i;

/** Refuses the sentence if the table would be another one with it, and warns if we cannot tell. */
export function checkLooseFact(
  aside: Phrase,
  replicas: readonly Replica[],
  notation: Notation,
  remarks: Remarks,
): void {
  const { line, text } = aside;
  if (NO_FACT.test(text)) return;
  const [, number = '', claim = ''] = COUNTED.exec(text) ?? [];
  const { isDown, lies } = takeStatus(claim).status;
  const faulty = replicas.filter((replica) => replica.isDown || (lies && replica.lies));
  if ((isDown || lies) && faulty.length < toCount(number))
    throw new TextMistake(`the name of each such replica, as in "R0: ${lies ? 'lies' : 'down'}"`, aside);
  const hasState = notation.stateWord.test(claim);
  if (hasState && replicas.some((replica) => replica.isOpen && !replica.isDown && !replica.lies))
    throw new TextMistake(`the name of each such replica, as in "R0: ${notation.example}"`, aside);
  if (!hasState && !OUTCOME.test(text)) return;
  remarks.use(aside);
  remarks.warn(
    `The answers ignore “${text}” in line ${line}, because it does not say what one replica holds.`,
  );
}
