/** The words that the paper and lecture notes use for a server's log and its variables. */
import { NOUN } from '../../../model/reader/names.ts';
import { anyOf, NONE, NOT_KNOWN, pattern } from '../../../model/reader/scan.ts';

export const INDEX = /(?:(?:log )?(?:index|idx|slot|entry|position|i) ?=?|log\[|#)? ?(\d+)\]?/;
export const LOG =
  /(?:its |the |an? )?(?:logs?(?: entries| terms| contents)?|terms|entries)(?: (?:with|of) terms)?/;
const CURRENT_TERM = /cur(?:r|rent)?[ _]?term/;
const COMMIT = /commit[ _]?(?:index|idx|length)|committed(?: up to| through)?(?: index)?|commit|ci/;
const VOTE = /voted[ _]?for|voted?\b/;
export const FIRST_INDEX = /first index/;
/** A new election replaces these variables, or they follow from the log and the commit index. */
const OTHER = /last[ _]?applied|(?:next|match)[ _]?index/;
const IS = /\s*(?:[:=]|is\b|of\b)?\s*/;
const HAS = /(?:(?:has|have|holds?|with|its|is|contains|stores) )*/;
const AMOUNT = pattern`${IS}(\d+\b|${NOT_KNOWN}|${NONE})`;

export const HEADING = anyOf(INDEX, LOG, CURRENT_TERM, /term/, COMMIT, VOTE, OTHER, FIRST_INDEX);
export const STATE_WORD = pattern`\b(?:${LOG}|entry|term|${CURRENT_TERM}|${COMMIT}|voted(?:[ _]?for)?)\b`;

export const NUMBER_CELL = anyOf(/\d+/, NOT_KNOWN, NONE);
/** The "1 and 1 2" of "S1 and S2 have the logs 1 1 and 1 2". */
export const SECOND_LOG = /[\d\])] and [[(]?\d+[\s,]+\d/;
export const GIVEN_TERM = pattern`${HAS}(?:the )?${CURRENT_TERM}${AMOUNT}`;
export const GIVEN_COMMIT = pattern`${HAS}${COMMIT}${AMOUNT}`;
export const NO_COMMIT = pattern`${HAS}(?:(?:nothing|no entries) committed|not committed anything)\b`;
export const NO_ONE = anyOf(NONE, /(?:nobody|no[ -]?one)\b/);
export const NO_VOTE = pattern`${HAS}(?:not (?:yet )?voted|did not vote|no vote)\b(?! for)(?: yet)?`;
const CANDIDATE = pattern`${NO_ONE}|${NOT_KNOWN}|\(\p{L}\)|(?:${NOUN} #?)?[\p{L}\d_]+`;
export const GIVEN_VOTE = pattern`${HAS}${VOTE}${IS}(${CANDIDATE})`;
export const GIVEN_APPLIED = pattern`last[ _]?applied${IS}(\d+)\b`;
export const GIVEN_OTHER = pattern`${OTHER}${IS}(?:\[[^\]]*\]|[^\s,;)]*)`;
/** "(term 3)" or "in term 3", which may be the term of the server or of an entry. */
export const SOME_TERM =
  /(?:\b(?:is )?(?:of|in|for|at) |\()?(?<!current[ _]?|entry \w+ )\bterm\s*[:=]?\s*(\d+)\b\)?/i;

export const BEFORE_LOG = pattern`${HAS}(?<!\d\s*)${LOG}\b|(?:has|have|holds?|is)\b`;
export const EMPTY_LOG = pattern`${HAS}(?:(?:an )?empty(?: log)?|no entries)\b|\[\s*\]|\(\s*\)`;
export const UNKNOWN_ENTRIES = pattern`${HAS}${NOT_KNOWN}(?: log)?|\.\.\.`;
export const EMPTY_CELL = pattern`${NONE}|\.(?=\s)|[,;]\s*(?=[,;])|\t(?=\t)`;

export const COMMAND = /(?!(?:un)?committed|applied)\p{L}[\p{L}\d_-]*(?: ?(?:←|<-|:=|=) ?[\p{L}\d]+)?/u;
const ASSIGNMENT = /\p{L} ?(?:←|<-|:=|=) ?\w+/u;
/** "2", "t2", "2:add", "2(x=3)" or "2 x←3" */
export const ENTRY = pattern`(term ?|t)?(\d+)\b(?: ?[:/] ?(${COMMAND})| ?\((${COMMAND})\)| (${ASSIGNMENT}))?`;
export const SINGLE_ENTRY = /(?:an? |one )(?:single )?entry (?:from|of|in) term (\d+)|\[(\d+)\]/;
/** "3.2" or "3:t2" */
export const PAIR = /(\d+)[.:/@]((?:t|term ?)?\d+)(?![\w.])/;
export const GROUP = /[[(<⟨{]((?:<-|->|[^[\]()<>⟨⟩{}])*)[\])>⟩}]/;
