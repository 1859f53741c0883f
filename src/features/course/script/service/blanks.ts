/**
 * Fills the blanks of a line, `{VALUE}`, `{VALUE | noun}` and `{VALUE | noun | plural}`, with what the run
 * says.
 */

import { endpointName, endpointNames, formatCount, groupDigits } from '../../../../core/text/names.ts';
import { expectedError, NotNow } from '../model/mistake.ts';
import { normaliseTypography } from '../model/typography.ts';
import { type ExpressionContext, parseMeasure } from './expressions.ts';
import type { EventRange, ScriptValue } from './reading.ts';

/** A blank may hold blanks. An object in JSON begins with a key and a colon, or is empty. */
export const BLANK = /\{(?!\s*"[^"]*"\s*:|\s*\})([^{}]*(?:\{[^{}]*\}[^{}]*)*)\}/g;

/** A longer list of replicas is counted. */
const MAX_NAMED = 5;

/** For a line that people read. */
export function fillForDisplay(text: string, context: ExpressionContext, at: EventRange): string {
  if (/[{}]/.test(text.replace(BLANK, ''))) throw expectedError('a "}" for each "{"', text);
  return fill(text, context, at, (value, nouns) => {
    if (context.language !== undefined) return inLanguage(value, nouns, context.language);
    const [noun, plural] = nouns;
    const count = typeof value === 'object' ? value.length : value;
    if (noun !== undefined && typeof count === 'number') return formatCount(count, noun, plural);
    if (typeof value === 'object')
      return value.length > MAX_NAMED ? formatCount(value.length, 'replica') : endpointNames(value);
    return typeof value === 'string' ? value : groupDigits(value).replace(/\.\d$/, '$&0');
  });
}

/** It adds no English word and no English ending. */
function inLanguage(
  value: NonNullable<ScriptValue>,
  [noun, plural = noun]: readonly string[],
  language: string,
): string {
  if (typeof value === 'string') return value;
  if (typeof value === 'object' && noun === undefined)
    return new Intl.ListFormat(language).format(value.map(endpointName)) || '–';
  const count = typeof value === 'object' ? value.length : value;
  const number = new Intl.NumberFormat(language, { maximumFractionDigits: 8 }).format(count);
  return noun === undefined ? number : `${number} ${count === 1 ? noun : plural}`;
}

/** For a line that is read as a phrase. */
export function fillForParsing(text: string, context: ExpressionContext, at: EventRange): string {
  return filledLabel(normaliseTypography(text), context, at);
}

/** For a line that repeats the label of an act, sign for sign. */
export function filledLabel(text: string, context: ExpressionContext, at: EventRange): string {
  return fill(text, context, at, (value) =>
    typeof value === 'object' ? value.map(endpointName).join(', ') || 'nobody' : String(value),
  );
}

function fill(
  text: string,
  context: ExpressionContext,
  at: EventRange,
  write: (value: NonNullable<ScriptValue>, nouns: readonly string[]) => string,
): string {
  return text.replace(BLANK, (blank, inside: string) => {
    const [phrase = '', ...nouns] = inside.split('|').map((part) => part.trim());
    const value = parseMeasure(fillForParsing(phrase, context, at), context)(at);
    if (value === null)
      throw new NotNow(`expected a value for ${blank}, found none at this moment of the run`);
    return write(value, nouns);
  });
}
