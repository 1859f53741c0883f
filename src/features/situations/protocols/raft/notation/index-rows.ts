/** Reads a log that is written below its server's name as a row of indices and a row of terms. */
import { type Phrase, type SortedText, type Statement, TextMistake } from '../../../model/notation.ts';
import { countsUp } from '../../../model/reader/asides.ts';
import { isWhole, pattern } from '../../../model/reader/scan.ts';

const NUMBERS = /\s*[:=]?\s*[[(]?[\d\s,]*[\])]?/;
const INDEX_ROW = pattern`(?:log )?ind(?:ex|exes|ices)${NUMBERS}`;
const TERM_ROW = pattern`(?:log )?terms?${NUMBERS}`;

/** Each pair of rows becomes cells under their indices, as in a table. */
export function joinIndexRows(rows: SortedText['rows']): SortedText['rows'] {
  let start: string | undefined;
  return rows.map((statements) => {
    const indexRow = findRow(statements, INDEX_ROW);
    const termRows = statements.filter((statement) => findRow([statement], TERM_ROW));
    // A row above the indices may be the server's current term.
    const nearest = termRows.find((row) => statements.indexOf(row) > statements.indexOf(indexRow ?? []));
    const termRow = nearest ?? termRows.at(-1);
    if (indexRow?.[0] === undefined || termRow?.[0] === undefined) return statements;
    const indices = listNumbers(indexRow[0]);
    const terms = listNumbers(termRow[0]);
    start ??= indices[0];
    if (!countsUp(indices) || (indices[0] ?? start) !== start)
      throw new TextMistake(`indices that count up by one from ${start}`, indexRow[0]);
    if (terms.length !== indices.length) throw new TextMistake('one term for each index', termRow[0]);
    const { line } = termRow[0];
    const cells = terms.map((text, at) => ({ line, text, heading: `index ${indices[at]}` }));
    const log = cells.length > 0 ? cells : [{ line, text: '', heading: 'log' }];
    return [...statements.filter((statement) => statement !== indexRow && statement !== termRow), log];
  });
}

function findRow(statements: readonly Statement[], row: RegExp): Statement | undefined {
  return statements.find(([first, second]) => first && !second && !first.heading && isWhole(row, first.text));
}

function listNumbers({ text }: Phrase): readonly string[] {
  return text.match(/\d+/g) ?? [];
}
