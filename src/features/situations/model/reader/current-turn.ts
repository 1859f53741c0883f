/** Finds a sentence such as "The current round is 4", which is about the whole cluster. */
import type { Phrase } from '../notation.ts';
import { NOUN } from './names.ts';
import { anyOf, pattern } from './scan.ts';

const SUBJECT = pattern`we|they|the (?:system|cluster|protocol|network)|(?:all(?: the)?|the) ${NOUN}`;
const IS_IN =
  /(?:(?:is|are) (?:all )?(?:now |currently )?(?:in|at)|ha(?:s|ve) (?:now |just )?(?:reached|entered))/;
const HEIGHT = /height[\s:=]+\d+/;

/** @param turn what the protocol calls it, such as "view" */
export function readCurrentTurn(text: string, turn: string): number | undefined {
  const word = new RegExp(turn);
  const sentence = anyOf(
    pattern`(?:the )?current[ _]?${word}(?: number)?(?: is(?: now)?|\s*[:=])?\s*(?:${word} )?(\d{1,9})`,
    pattern`(?:${SUBJECT} ${IS_IN}|it is(?: now)?|(?:now|currently) in) ${word} (\d{1,9})(?: now)?`,
    pattern`${word} (\d{1,9}) (?:is the current (?:one|${word})|has (?:just )?(?:begun|started))`,
  );
  const whole = pattern`^(?:(?:at )?${HEIGHT}, )?${sentence}(?:(?:,| of| at) ${HEIGHT})?[.:]?$`;
  const number = whole.exec(text.trim())?.slice(1).find(Boolean);
  return number === undefined ? undefined : Number(number);
}

/** The sentence that gives the current turn, with its number. */
export function findCurrentTurn(
  asides: readonly Phrase[],
  turn: string,
): { readonly aside: Phrase; readonly number: number } | undefined {
  const [first, ...others] = asides.flatMap((aside) => {
    const number = readCurrentTurn(aside.text, turn);
    return number === undefined ? [] : { aside, number };
  });
  const rival = others.find(({ number }) => number !== first?.number);
  // Several such sentences may each head their own rows, so none is about the whole cluster.
  return rival === undefined ? first : undefined;
}
