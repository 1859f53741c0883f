/** The words that the paper and lecture notes use for a replica's lock, valid value and decision. */
import { anyOf, NO, NO_NAME, NONE, pattern, YES } from '../../../model/reader/scan.ts';

const END = /(?![\p{L}\d_])/u;
const HAS = /(?:(?:has|have|had|is|are|was|its|it|also|still|already|holds?|with|the|an?) )*/;
const NOT = /(?:not|never) (?:yet )?(?:been )?/;
/** The paper writes lockedValue_p and decision_p[h]. */
const INDEX = /(?:_?[pi](?!\p{L}))?(?:\[\w+\])?/u;
const VALUE = /[ _]?(?:value|val|block|id)/;
const ON = /(?: (?:on|is)\b)?(?: (?:the )?(?:value|block)\b)?/;

const LOCKED_ROUND = pattern`lock(?:ed)?[ _]?(?:round|rnd)${INDEX}|lr`;
const LOCKED_VALUE = pattern`locks|lock(?:ed)?${VALUE}?${INDEX}|lv`;
const VALID_ROUND = pattern`valid[ _]?(?:round|rnd)${INDEX}|vr`;
const VALID_VALUE = pattern`valid${VALUE}?${INDEX}|vv`;
const DECIDED = pattern`(?:decision|decided|decides|committed)${VALUE}?${INDEX}`;

/** Where a replica stands now. */
export const POSITION_HEADING = pattern`(?:current )?(?:round|step|height|h)${INDEX}`;
/** A row of the tables that the quiz prints. */
export const VOTES_HEADING = /round \d+,? (?:prevote|precommit)/;
export const HEADING = anyOf(
  VOTES_HEADING,
  LOCKED_ROUND,
  LOCKED_VALUE,
  VALID_ROUND,
  VALID_VALUE,
  /decision round/,
  pattern`${DECIDED}\??`,
  POSITION_HEADING,
);

export const BEFORE_LOCKED_ROUND = pattern`${HAS}${LOCKED_ROUND}${END}${ON}`;
export const BEFORE_VALID_ROUND = pattern`${HAS}${VALID_ROUND}${END}${ON}`;
export const BEFORE_LOCKED_VALUE = pattern`${HAS}${LOCKED_VALUE}${END}${ON}`;
export const BEFORE_VALID_VALUE = pattern`${HAS}${VALID_VALUE}${END}${ON}`;
export const BEFORE_DECISION = pattern`${HAS}${DECIDED}${END}${ON}`;

const UNLOCKED = pattern`(?:${NOT}locked|before locking)(?: (?:on )?anything)?|unlocked|no lock(?:ed value)?`;
export const NO_LOCK = pattern`${HAS}${UNLOCKED}${END}`;
export const NO_VALID_VALUE = pattern`${HAS}no valid(?: value)?${END}`;
const UNDECIDED = pattern`${NOT}(?:decided|committed)(?: anything)?|undecided|no decision`;
export const NO_DECISION = pattern`${HAS}${UNDECIDED}(?: yet)?`;

export const NAME = pattern`(?!${NO_NAME}|${YES}|${NO})\p{L}[\p{L}\d_'’′*]*`;
const BEFORE_NAME = /(?:locked|valid|decided|decision|on|block|value)[\s:=(]*/;
/** A number straight after the label of a value, unless it is the round of a pair such as "(0, X)". */
export const NUMBER_AS_NAME = pattern`(?<=${BEFORE_NAME})\d+\b(?!, ?${NAME}\))`;
export const ROUND = /(?:(?:in|at|since|from) |@ ?)?(?:(?:round(?:_p)?|r)\s*[=:]?\s*)?(\d+)(?![\p{L}\d])/u;
const CLAUSE_START = /(?:^|[,;]|\band|\bbut)\s*/;
/** A round that belongs to the words before it, as in "decided X in round 2" or "decided X (round 2)". */
export const ATTACHED_ROUND = pattern`(?<!${CLAUSE_START})(?:(?=in|at|since|from|@)|(?<=\())${ROUND}`;
export const DECISION_ROUND = pattern`decision round[\s=:]+(?:(\d+)\b|${NONE}|\?)`;
const NOW_IN = /(?:(?:is|are|now|still|currently|moved|on) )+(?:in|to) round/;
export const CURRENT_ROUND = pattern`(?:current round${INDEX}|round_?[pi]|${NOW_IN})[\s=:]+(\d+)\b`;
export const VOTE = pattern`${HAS}(?:prevoted|precommitted(?= nil)) (?:for )?${NAME}(?: in round \d+)?`;
/** These leave no trace in a lock, a valid value or a decision. */
export const PASSING = anyOf(pattern`(?:step|height|h|current round)${INDEX}[\s=:]+\w+`, /timed out/);
