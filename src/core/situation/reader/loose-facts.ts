/** A sentence such as "Two replicas are faulty" states a fact that belongs to no row. It is not a title. */
import { type Notation, type Phrase, type Remarks, TextMistake } from '../notation.ts';
import type { StatedOutcome } from '../situation.ts';
import { NOUN } from './names.ts';
import type { Replica } from './replicas.ts';
import { anyOf, pattern } from './scan.ts';
import { NUMBER, toCount } from './size.ts';
import { takeStatus } from './status.ts';

const GROUP = pattern`(?: of (?:them|which|whom|the(?: ${NUMBER})?))?(?: ${NOUN})?`;
const START = /(?:^|[,;] |\b(?:and|but|which|that|suppose|assume) )(?:exactly |only )?/;
const COUNTED = pattern`${START}(${NUMBER}|some|a majority|a quorum)${GROUP} ((?:is|are|has|have|\w+ed)\b.*)`;
const SETTLED = /chosen|committed|decided|executed|applied|learn(?:ed|t)/;
const OUTCOME = anyOf(
  pattern`\b(?:is|are|was|were|been) (?:\w+ )?(?:${SETTLED}|partitioned)\b`,
  /\bclient (?:has )?(?:received|got|accepted)\b/,
);
const SUBJECT = /(?:the )?(?:value |block |request |entry at )?((?:entry |index )?\w+)/;
const OUTCOME_OF_SUBJECT = anyOf(
  pattern`(?:(?:suppose|assume) (?:that )?)?${SUBJECT} (?:is|was|has)(?: already| been)* ${SETTLED}`,
  pattern`(?:the )?${SETTLED}(?: value)?(?: ?[:=]| is| was) ?${SUBJECT}`,
  pattern`(?:the|a) learner (?:has )?${SETTLED} ${SUBJECT}`,
);
const NO_FACT = /[?:]$|\b(?:if|when|once|whether|what|why|show|explain|below|following|these)\b/i;

export function readOutcome({ line, text }: Phrase): StatedOutcome | null {
  const subject = pattern`^${OUTCOME_OF_SUBJECT}\.?$`.exec(text)?.slice(1).join('');
  return subject ? { line, text, subject: subject.replace(/^\w+ /, 'entry ') } : null;
}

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
  if (!hasState && !OUTCOME.test(text) && readOutcome(aside) === null) return;
  remarks.use(aside);
  remarks.warn(
    `The answers ignore “${text}” in line ${line}, because it does not say what one replica holds.`,
  );
}
