/** Finds the words that any protocol may say about a replica: that it is down, lies or leads. */
import { anyOf, isWhole, pattern } from './scan.ts';

export interface Status {
  readonly isDown: boolean;
  readonly lies: boolean;
  /** The words that call it a leader, such as "primary of view 1". */
  readonly leads: readonly string[];
  readonly isHonest: boolean;
  readonly isUp: boolean;
  /** Roles that do not change the question, such as "follower". */
  readonly roles: readonly string[];
}

export const DOWN = /(?:crashed|crashes|down|dead|failed|offline|stopped|crash-stopped)\b/;
export const LIAR =
  /(?:lies|liar|lying|byzantine|byz|(?<!non-?)faulty|malicious|traitor|dishonest|corrupt(?:ed)?)\b/;
export const LEADER = /(?:leader|primary|proposer)\b/;
const TURN = /(?:view|round|ballot|proposal)\s*\d+(?:\.\d)?/;
/** "Leader of term 3" also gives the current term, so those last words are left to the notation. */
export const LEADS = anyOf(
  pattern`(?:was(?: the)?|old|former) ${LEADER} (?:of|in|for) term \d+`,
  pattern`(?:(?:was(?: the)?|old|new|next|current|former)\s+)?${LEADER}(?:\s+(?:of|in|for)\s+${TURN})?`,
  pattern`(?:leads|led) (?:in )?(?:${TURN}|term \d+)`,
);
const HONEST = pattern`(?:honest|correct|non-?faulty)\b|not ${LIAR}`;
const UP = pattern`(?:up|alive|live|running|online)\b|not ${DOWN}`;
/** These are what we assume of a replica anyway. */
const USUAL = anyOf(HONEST, UP, /ok\b/);
const ROLE = /(?:follower|candidate|backup)s?\b/;
const WORD = pattern`${DOWN}|${LIAR}|${LEADS}|${USUAL}|${ROLE}`;
const VERB =
  /(?:(?:it|is|are|was|were|has|have|had|just|now|since|then|also|currently|still|acts as|the|an?)\s+)*?/;
const LABEL = /(?:(?:status|role|state)\s*[:=]\s*)?/;
const CLAUSE = pattern`${LABEL}${VERB}${WORD}(?:[\s/]+${WORD})*`;

/** A status is a clause of its own. In "prepared B from the faulty leader", it is about somebody else. */
const BEFORE = /(?<=(?:^|[,;:|([\])\t\d?←*—–]|\s\s|\s-\s|<-+|\b(?:and|but|then))\s*)(?<![\p{L}\d])/u;
const AFTER =
  /(?=\s*(?:$|[,;:.|()[\]\t\d—–]|(?:and|but|with|log|after|before)\b|(?:of|in|for|at)\s+term)|\s\s)/;

/** In "accepted (3, ok)", the word is a value. */
const NO_VALUE = /(?<!accepted ?\(\d+, ?)/;

/** The status is replaced by spaces, so the rest of the text keeps its place. */
export function takeStatus(text: string): { readonly status: Status; readonly rest: string } {
  const clauses: string[] = [];
  const whole = pattern`(?:(?:<-+|←|—|–|-)\s+)?${BEFORE}${NO_VALUE}${CLAUSE}${AFTER}`;
  // A status between two commas is removed with one of them, so that no empty cell is left.
  const finder = new RegExp(pattern`(?<=,\s*)${whole},|${whole}`, 'giu');
  const rest = text.replace(finder, (clause) => {
    clauses.push(clause);
    return ' '.repeat(clause.length);
  });
  const words = clauses.join(', ');
  const status = {
    isDown: pattern`\b(?<!not )${DOWN}`.test(words),
    lies: pattern`\b(?<!not )${LIAR}`.test(words),
    leads: words.match(new RegExp(LEADS, 'giu')) ?? [],
    isHonest: pattern`\b${HONEST}`.test(words),
    isUp: pattern`\b${UP}`.test(words),
    roles: words.match(new RegExp(ROLE, 'gi')) ?? [],
  };
  const blank = (match: string): string => ' '.repeat(match.length);
  return { status, rest: clauses.length > 0 ? rest.replace(/\([\s,]+\)|\[[\s,]{2,}\]/g, blank) : rest };
}

export function isStatus(text: string): boolean {
  return isWhole(CLAUSE, text);
}
