/** A sentence such as "Two replicas are faulty" states a fact that belongs to no row. It is not a title. */
import { type Notation, type Phrase, TextMistake } from '../notation.ts';
import { isOutcome } from '../outcomes.ts';
import { readCurrentTurn } from './current-turn.ts';
import { NOUN } from './names.ts';
import type { Replica } from './replicas.ts';
import { anyOf, pattern } from './scan.ts';
import { NUMBER, toCount } from './size.ts';
import { LEADER, LIAR, takeStatus } from './status.ts';

const GROUP = pattern`(?: of (?:them|which|whom|the(?: ${NUMBER})?))?(?: ${NOUN})?`;
const START = /(?:^|[,;] |\b(?:and|but|which|that|suppose|assume) )(?:exactly |only )?/;
const COUNTED = pattern`${START}(${NUMBER}|some|a majority|a quorum)${GROUP} ((?:is|are|has|have|\w+ed)\b.*)`;
const VERB = /\w (?:is|are|was|were|has|have|had|got|sent|holds?|knows?|cannot|\w{3,}ed)\b|\wn['’]t\b/;
const KEYWORD = pattern`\b(?:chosen?|committed|decided|executed|applied|client|majority|quorum|${LIAR})\b`;
const TASK = /\?$|\b(?:if|whether|what|why|show|explain)\b/i;
const PREMISE = /^(?:given|assuming|knowing|since)(?: that)? ([^,]+),.*\?$/i;
const INTRODUCTION = /:$|\b(?:below|following|these)\b/i;
/** A caption, or a sentence that explains how the state is written. */
const LEGEND = anyOf(
  /\b(?:figure|table|example|written|shown|listed|labell?ed|given as|defined|pairs?|tuples?|follows)\b/,
  /\b(?:each|every) (?:number|box|cell|row|column|(?:log )?entry is an?)\b/,
  /\bis [(<⟨]|\b(?:marks|means|denotes)\b/,
);

/** In doubt it says yes, because a dropped fact can make an answer false. */
export function statesFact(aside: Phrase, { stateWord, turn }: Notation): boolean {
  const text = toSentence(aside.text);
  if (isOutcome(text) || readCurrentTurn(text, turn) !== undefined) return true;
  if (TASK.test(text)) return false;
  if (KEYWORD.test(text) && !text.endsWith(':')) return true;
  if (INTRODUCTION.test(text) || LEGEND.test(text)) return false;
  return VERB.test(text) || pattern`^(?:no |(?:${stateWord}|${LEADER})[\w ]*[:=])`.test(text);
}

/** A link separates sentences with bars, and may lose a full stop at its end. */
export function toSentence(text: string): string {
  const fact = PREMISE.exec(text)?.[1] ?? text;
  return fact.replace(/[\s\p{Cc}|]+/gu, ' ').replace(/^[ ,]*(?:and |but )?|[ ,.]+$/g, '');
}

/** Refuses the sentence if it would change the table. */
export function checkLooseFact(aside: Phrase, replicas: readonly Replica[], notation: Notation): void {
  const { text } = aside;
  if (TASK.test(text) || INTRODUCTION.test(text) || /\b(?:when|once)\b/i.test(text)) return;
  const [, number = '', claim = ''] = COUNTED.exec(text) ?? [];
  const { isDown, lies } = takeStatus(claim).status;
  const faulty = replicas.filter((replica) => replica.isDown || (lies && replica.lies));
  if ((isDown || lies) && faulty.length < toCount(number))
    throw new TextMistake(`the name of each such replica, as in "R0: ${lies ? 'lies' : 'down'}"`, aside);
  const hasState = notation.stateWord.test(claim);
  if (hasState && replicas.some((replica) => replica.isOpen && !replica.isDown && !replica.lies))
    throw new TextMistake(`the name of each such replica, as in "R0: ${notation.example}"`, aside);
}
