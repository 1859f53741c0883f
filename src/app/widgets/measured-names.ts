/** Lets the functions that lay out a drawing measure its texts with their display names. */
import { type DisplayNames, MAX_NAME_LENGTH } from '../../core/kernel/ids.ts';
import { applyNames, renumberAfter, shortenName } from '../../core/text/display-names.ts';
import { useNames } from './names.ts';

let names: DisplayNames | undefined;

/** A drawing calls this before it lays out its texts. */
export function useMeasuredNames(): void {
  names = useNames();
}

export function asDisplayed(text: string): string {
  return applyNames(text, names);
}

/** Abbreviates the names that are too long for a drawing. The others go in when the text is rendered. */
export function withShortNames(text: string): string {
  if (names?.replicas === undefined) return text;
  return text.replace(/\bR\d+\b/g, (written) => {
    const name = asDisplayed(written);
    return [...name].length > MAX_NAME_LENGTH ? shortenName(name, MAX_NAME_LENGTH) : written;
  });
}

/** The text of a cell, which may be a bare number below a heading such as "view". */
export function asCellText(heading: string, text: string | number): string {
  return withShortNames(renumberAfter(heading, text, names));
}
