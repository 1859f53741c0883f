/** A legend such as "Each row is (promised, ballot, value)" gives the order of the words in bare rows. */
import type { Notation, Phrase, Remarks, SortedText } from '../notation.ts';
import { isWhole, pattern } from './scan.ts';

/** Gives each word of a bare row its heading from the legend, as if the row stood in a table. */
export function applyLegend(
  text: SortedText,
  { heading }: Pick<Notation, 'heading'>,
  remarks: Remarks,
): SortedText {
  const legends = text.asides.map((aside) => ({
    line: aside.line,
    headings: findHeadings(aside.text, heading),
  }));
  const legend = legends.findLast(({ headings }) => headings.length > 1);
  if (legend === undefined) return text;
  const { line, headings } = legend;
  const label = (phrase: Phrase): readonly Phrase[] => {
    const words = phrase.text.match(/[^\s,;/()[\]{}<>⟨⟩]+/g) ?? [];
    const isBare = !/[=:]/.test(phrase.text) && !pattern`^${heading}\s`.test(phrase.text);
    if (phrase.heading !== undefined || !isBare || words.length !== headings.length) return [phrase];
    remarks.explain(`We read the rows in the order that line ${line} gives.`);
    return words.map((word, at) => ({ ...phrase, text: word, heading: headings[at] ?? '' }));
  };
  return { ...text, rows: text.rows.map((row) => row.map((statement) => statement.flatMap(label))) };
}

/** The longest run of headings that only commas, slashes and brackets separate. */
function findHeadings(text: string, heading: RegExp): readonly string[] {
  const runs: string[][] = [[]];
  for (const part of text.split(/[,;/:()[\]{}<>⟨⟩]|\.$| and /).filter((one) => one.trim() !== '')) {
    if (isWhole(heading, part)) runs.at(-1)?.push(part.trim());
    else runs.push([]);
  }
  return runs.reduce((longest, run) => (run.length > longest.length ? run : longest));
}
