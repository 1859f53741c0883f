/**
 * Collects the hand-ins of one call up to its limits, before any is replayed. The page and `grade` share it.
 */

import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { groupDigits } from '../../../../core/text/names.ts';
import { flattenCells } from '../model/class/records.ts';
import { limits } from '../model/limits.ts';
import { foundAt, foundInText, type Workbook } from '../model/sources/files.ts';
import { hasLink } from '../model/sources/links.ts';
import { ignoreOverviews } from '../model/sources/overviews.ts';
import { ignoredAt, NO_HAND_IN, type Submission } from '../model/sources/submission.ts';
import { readWorkbook } from './workbook.ts';

export type HandInSource = Iterable<Submission | Workbook> | AsyncIterable<Submission | Workbook>;

/** All or nothing: with a part of the class, the others would get a wrong 0. */
export async function collectHandIns(items: HandInSource): Promise<Checked<readonly Submission[]>> {
  const all: Submission[] = [];
  let turns = 0;
  for await (const item of items)
    for (const found of 'workbook' in item ? await inWorkbook(item) : [item]) {
      if (found.file.ok) turns += found.file.value.moveCount ?? found.file.value.handIn.turns.length;
      const exceeded =
        (all.push(found) > limits.items && `${groupDigits(limits.items)} files, rows and links`) ||
        (turns > limits.turns && `${groupDigits(limits.turns)} turns in all submissions`);
      if (exceeded)
        return refuse(`expected at most ${exceeded}, found more from ${found.source} on, and graded none`);
    }
  return accept(ignoreOverviews(all));
}

async function inWorkbook({ source, workbook }: Workbook): Promise<Iterable<Submission>> {
  const sheets = await readWorkbook(workbook);
  if (!sheets.ok) return [foundAt(source, sheets)];
  const texts = sheets.value.map(flattenCells);
  return texts.some(hasLink) ? inSheets(source, texts) : [foundAt(source, refuse(NO_HAND_IN))];
}

function* inSheets(source: string, sheets: readonly string[]): Generator<Submission, void> {
  for (const [at, sheet] of sheets.entries()) {
    const name = sheets.length === 1 ? source : `${source}, sheet ${at + 1}`;
    if (hasLink(sheet)) yield* foundInText(name, sheet);
    else yield ignoredAt(name, 'a sheet without links');
  }
}
