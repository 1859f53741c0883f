/** Reads how far a replica got in each view, as lecture notes print it, and writes it back as text. */
import {
  type Notation,
  type Remarks,
  type Row,
  type SortedText,
  TextMistake,
} from '../../../../core/situation/notation.ts';
import { applyLegend } from '../../../../core/situation/reader/legend.ts';
import { pattern } from '../../../../core/situation/reader/scan.ts';
import { PHASES, VIEWS } from '../table.ts';
import { type Fact, readStatement } from './facts.ts';
import { addViews } from './views.ts';
import { HEADING, PHASE } from './words.ts';

/** The name of the request in a text that names none. */
const UNNAMED = 'm';

export const notation: Notation = {
  heading: HEADING,
  stateWord: pattern`\b${PHASE}\b`,
  turn: 'view',
  rotates: true,
  example: 'prepared A in view 0',
  event: /(?:prepare|commit|view)\b.* (?:to|from) (?!view)(?:all|\w+ ?\d)/,
  read,
  print: ({ cells }) =>
    cells
      .slice(1)
      .flatMap((cell, view) => (cell ? `${cell} in view ${view}` : []))
      .join(', '),
};

function read(text: SortedText, remarks: Remarks): readonly Row[] {
  const { rows, asides } = applyLegend(text, notation, remarks);
  const statements = rows.map((row) => row.map((statement) => readStatement(statement, remarks)));
  const all = statements.flat(2);
  checkOneSlot(all, remarks);
  const values = [...new Set(all.flatMap(({ value }) => value ?? []))];
  return statements.map((row) => {
    const facts = row.flatMap((statement) => addViews(statement, asides, remarks));
    const cells = VIEWS.map((view) =>
      toCell(
        facts.filter((fact) => fact.view === view),
        values,
        remarks,
      ),
    );
    const late = facts.find(({ view = 0 }) => !VIEWS.includes(view));
    if (late !== undefined)
      throw new TextMistake('view 0, 1 or 2', { ...late.phrase, text: `view ${late.view}` });
    return { cells: ['', ...cells] };
  });
}

function checkOneSlot(facts: readonly Fact[], remarks: Remarks): void {
  const [first, ...others] = facts.filter(({ slot }) => slot !== undefined);
  if (first === undefined) return;
  const other = others.find(({ slot }) => slot !== first.slot);
  if (other !== undefined) throw new TextMistake(`only the sequence number ${first.slot}`, other.phrase);
  remarks.explain(`The table is about one slot, which is your sequence number ${first.slot}.`);
}

/** Of several phases in one view, the last one counts. */
function toCell(facts: readonly Fact[], values: readonly string[], remarks: Remarks): string {
  const rank = ({ state }: Fact): number => PHASES.findIndex((phase) => phase === state);
  const reached = facts.filter((fact) => rank(fact) >= 0 && !fact.isDenied).sort((a, b) => rank(b) - rank(a));
  const denied = facts.filter(({ isDenied }) => isDenied).sort((a, b) => rank(a) - rank(b));
  const [best] = reached;
  const plain = facts.find(({ state }) => state === 'nothing' || state === 'unknown');
  if (best === undefined) {
    const [lowest] = denied;
    if (lowest === undefined || plain !== undefined || rank(lowest) === 0)
      return plain?.state ?? (lowest ? 'nothing' : '');
    throw new TextMistake('the last phase that the replica has reached, or "nothing"', lowest.phrase);
  }
  const named = [...new Set(reached.flatMap(({ value }) => value ?? []))];
  const [value = UNNAMED, second] = named.length > 0 ? named : values;
  if (named.length > 1)
    throw new TextMistake(
      `one value in view ${best.view}, since an honest replica accepts only one`,
      best.phrase,
    );
  if (second !== undefined) throw new TextMistake(`the value, such as "${best.state} ${value}"`, best.phrase);
  const conflict =
    plain ?? denied.find((fact) => rank(fact) <= rank(best) && (fact.value ?? value) === value);
  if (conflict !== undefined)
    throw new TextMistake(`nothing that contradicts "${best.state} ${value}"`, conflict.phrase);
  if (values.length === 0) remarks.explain(`The text does not name the request, so we call it ${UNNAMED}.`);
  return `${best.state} ${value}`;
}
