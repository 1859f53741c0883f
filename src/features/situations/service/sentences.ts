/** Separates the stated outcomes from the sentences that we cannot check, which the answer then quotes. */
import { nameOfRow, numberColumns } from '../model/cells.ts';
import { listOutcomes, quoteSentences, type StatedOutcome } from '../model/outcomes.ts';
import { QUORUM_SETTING } from '../model/reader/quorums.ts';
import type { Situation, SituationAnswer, SituationForm, SituationReport } from '../model/situation.ts';
import type { Solver } from '../model/solver.ts';
import { findConflict } from './outcomes.ts';

interface ClassifiedSentences {
  /** The outcomes that add something to the table, and the sentences that the solver reads itself. */
  readonly binding: readonly string[];
  readonly unchecked: readonly string[];
}

/** A value that no cell shows. The papers write m and v for whichever value is meant. */
const NEW_VALUE = /^(?![mv]$)\p{L}(?:\w*\d\w*)?$/u;
/** An exam often adds such a sentence to make a possible table impossible. Others only set the scene. */
const DECISIVE =
  /chose|commit|deci[ds]|execut|applied|learn|consensus|client|leader|elect|vot[ei]|polka|quorum|majority/i;

export function classifySentences(situation: Situation, solver: Solver): ClassifiedSentences {
  const { form, implies, usesSentence } = solver;
  const outcomes = listOutcomes(situation).filter((outcome) => hasSubject(outcome, situation, form));
  const hasConflict = findConflict(outcomes, situation, form) !== undefined;
  const { sentences = [] } = situation;
  const binding = sentences.filter((sentence) => usesSentence?.(situation, sentence));
  // A setting that gets this far repeats the paper's quorum.
  const facts = sentences.filter((sentence) => sentence.replace(QUORUM_SETTING, '') !== '');
  const unchecked = new Set(facts.filter((sentence) => !binding.includes(sentence)));
  for (const outcome of outcomes) {
    const implied = hasConflict || implies === undefined ? 'no' : implies(situation, outcome);
    if (implied === 'no') binding.push(outcome.text);
    if (implied !== 'unknown') unchecked.delete(outcome.text);
  }
  return { binding, unchecked: [...unchecked] };
}

/** "Block 1" may give a height, and "S1 was chosen" may speak of a leader. */
function hasSubject({ value, column }: StatedOutcome, situation: Situation, form: SituationForm): boolean {
  const { columns, isList } = numberColumns(form, situation);
  if (isList) return value === undefined && (column ?? 0) < columns.length;
  if (value === undefined) return column === undefined;
  const { rows } = situation;
  const cells = rows.flatMap((row) => row.filter((_, at) => columns[at]?.input === 'name'));
  if (cells.some((cell) => cell.split(' ').at(-1) === value)) return true;
  return NEW_VALUE.test(value) && rows.every((_, row) => nameOfRow(situation, row) !== value);
}

/** A "no" holds whatever else is stated, but a "yes" does not. */
export function nameUnchecked(report: SituationReport, unchecked: readonly string[]): SituationReport {
  const { reachable, leftOut = [] } = report;
  if (unchecked.length === 0 || reachable.answer === 'no') return report;
  const reason = `All answers leave out ${quoteSentences(unchecked)}. ${reachable.reason}`;
  const qualified = reachable.answer === 'yes' ? qualifyYes(reachable, unchecked) : reachable;
  return { ...report, reachable: { ...qualified, reason }, leftOut: [...leftOut, ...unchecked] };
}

function qualifyYes(yes: SituationAnswer, unchecked: readonly string[]): SituationAnswer {
  const condition = /^Yes,( if .*)\.$/.exec(yes.headline)?.[1] ?? '';
  return {
    ...yes,
    answer: unchecked.some((sentence) => DECISIVE.test(sentence)) ? 'unknown' : 'yes',
    headline: `The table can happen${condition}, but we cannot check the rest.`,
  };
}
