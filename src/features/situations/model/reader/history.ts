/** Recognises a text that tells events and not a state. We only refuse it, so its details do not matter. */
import { show } from '../../../../core/scenario/problem.ts';
import { type Notation, type Phrase, TextMistake } from '../notation.ts';
import { NUMBERED } from './names.ts';
import { anyOf, pattern } from './scan.ts';
import { DOWN } from './status.ts';

const ARROW = / ?(?:-+>+|=>|[→⟶⇒←]|<-+) ?/;
const PARTY = pattern`(?:${NUMBERED}|\p{L}|client|leader|primary|proposer|all)\b`;
/** "R0 -> R1: PREPARE" would pass for two rows. */
const MESSAGE = pattern`^\W*(?:\d+\W+)?${PARTY}${ARROW}\{?(?:${PARTY}(?:, ?${PARTY})*\}?|\*) ?:(?! ?[\d-])`;
const MOMENT = anyOf(
  /^\W*(?:at )?(?:(?:t ?= ?|(?:time|step|event) t?)\d|\d+ ?ms\b)/,
  pattern`^\W*(?:at )?t\d+\W+${NUMBERED}`,
);
const HEADER = /^\W*(?:(?:time|step)\s*(?:[|,\t]| {2})|from\W+to\b|sender\W+receiver)/;
/** "1 2 -> 1 3" would pass for one long row. */
const CHANGE = pattern`:.*(?:\d[ ,]+\d+\]?${ARROW}\[?\d|\d\]?${ARROW}\[?\d+[ ,]+\d)`;
const VERB = anyOf(
  /sends?|(?:broad|multi)casts?|receives?|(?:sent|received|got) .*\b(?:to|from)|gets|delivers/,
  /repl(?:ies|ied)|responds|proposes?|proposed|accepts|promises \d+|reject(?:s|ed)|votes? for/,
  /append(?:s|ed)|replicate[sd]|submits/,
  /bec[ao]mes?|elected|wins|won|time[sd]? out|timeout|starts|steps down|sees|(?:is|are) (?:lost|dropped)/,
  /(?:restart|reboot|recover|rejoin)(?:s|ed)?|comes back|then|afterwards|later|finally/,
);
/** A crash belongs to the state. */
const LAST_CRASH = pattern`(?:then )?${DOWN}`;

export class HistoryMistake extends TextMistake {
  constructor(event: Phrase, { example }: Notation) {
    const expected = `what each replica holds at the end, as in "R0: ${example}"`;
    super(expected, event, `a history of events (${show(event.text.trim())})`);
  }
}

/** A line that shows a history even if the text can be read as a state. */
export function findSureEvent(lines: readonly Phrase[]): Phrase | undefined {
  const [first, second] = lines.filter(({ text }) => MOMENT.test(text));
  return second ? first : lines.find(({ text }) => MESSAGE.test(text) || CHANGE.test(text));
}

/** Titles use these words too, so they count only in a text that gives no state. */
export function listEvents(lines: readonly Phrase[], { event = MESSAGE }: Notation): readonly Phrase[] {
  const finder = anyOf(pattern`\b${VERB}\b|\b${PARTY}${ARROW}${PARTY}|-{2}.*->`, MOMENT, HEADER, event);
  return lines.filter(({ text }) => finder.test(text.replace(/[^.:]*\w\?/g, '').replace(LAST_CRASH, '')));
}
