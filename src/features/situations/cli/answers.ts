/**
 * Collects all that `ask` prints. Its JSON is a stable contract: keys may be added, but not renamed or
 * removed.
 */

import { encodeLink } from '../../../core/scenario/links/encoding.ts';
import { nameOfRow, numberColumns } from '../model/cells.ts';
import type {
  Explanation,
  Fate,
  FateAnswer,
  FollowUp,
  Reading,
  Situation,
  SituationAnswer,
  SituationForm,
} from '../model/situation.ts';
import type { Solver } from '../model/solver.ts';
import { printSituation } from '../model/text.ts';
import type { AskedSituation } from '../service/ask.ts';

export interface Answers extends Omit<PrintedAnswer, 'answer'> {
  readonly protocol: string;
  readonly names: readonly string[] | undefined;
  /** The table as it was read. Its first row has the headings, and each further one begins with a name. */
  readonly table: readonly (readonly string[])[];
  readonly leftOut: readonly string[];
  readonly remarks: readonly string[];
  readonly assumptions: readonly string[];
  readonly reachable: Explanation['answer'];
  readonly asWritten: Explanation | undefined;
  /** The situation as text, with its unknown cells as the run fills them in. */
  readonly filledText: string | undefined;
  /** Absent if the protocol has no liars. */
  readonly safeWithAnyLiars: readonly string[] | undefined;
  readonly questions: readonly PrintedQuestion[];
  readonly fates: readonly PrintedFate[];
}

export interface PrintedAnswer extends Explanation {
  readonly link: string | null;
}

export interface PrintedQuestion extends PrintedAnswer, Partial<Pick<FateAnswer, 'kind' | 'liars'>> {
  readonly question: string;
}

export interface PrintedFate {
  /** The entry or the value. */
  readonly subject: string;
  readonly fate: Fate['name'];
  readonly condition: string | undefined;
  readonly mayBeExecuted: Explanation['answer'];
  readonly questions: readonly PrintedQuestion[];
}

export async function collectAnswers(
  { situation, remarks }: Reading,
  solver: Solver,
  asked: AskedSituation,
  onQuestion?: (answered: number, all: number) => void,
): Promise<Answers> {
  const { report } = asked;
  const questions: PrintedQuestion[] = [];
  const fates: PrintedFate[] = [];
  for (const question of report.questions) {
    onQuestion?.(questions.length, report.questions.length);
    const fate = question.topic === 'loss' ? await askFate(asked, question) : undefined;
    const answer = fate?.questions[0] ?? withLink(await asked.answer(question.id));
    if (fate !== undefined) fates.push(fate);
    questions.push({ question: question.text, ...answer });
  }
  const { answer: reachable, ...first } = withLink(report.reachable);
  const { form } = solver;
  const safe = fates.filter(({ fate }) => fate === 'safe');
  const stated = (situation.sentences ?? []).map((sentence) => `Your text also states “${sentence}”.`);
  const dropped = situation.bugs.map((bug) => `The planted bug ${bug} removes a rule.`);
  return {
    protocol: situation.protocol,
    names: situation.names,
    table: toTable(situation, numberColumns(form, situation)),
    leftOut: report.leftOut ?? [],
    remarks: [...remarks, ...stated],
    assumptions: [...form.assumptions, ...dropped],
    reachable,
    ...first,
    asWritten: report.asWritten,
    filledText: first.filled && printSituation({ ...situation, rows: first.filled.rows }, solver),
    ...report.facts,
    // A value is not safe just because too many replicas are down to replace it.
    ...('safe' in report.facts && situation.down?.length && { safe: listSubjects(safe) }),
    safeWithAnyLiars: form.hasLiars ? listSubjects(safe.filter(({ condition }) => !condition)) : undefined,
    questions,
    fates,
  };
}

async function askFate(asked: AskedSituation, { id, label }: FollowUp): Promise<PrintedFate> {
  const { name, condition, answers } = await asked.fate(id);
  const mayBeExecuted = answers.find(({ kind }) => kind === 'executed')?.answer ?? 'unknown';
  return { subject: label, fate: name, condition, mayBeExecuted, questions: answers.map(withLink) };
}

function listSubjects(fates: readonly PrintedFate[]): readonly string[] {
  return fates.map(({ subject }) => subject);
}

function withLink<T extends SituationAnswer>({
  run,
  ...rest
}: T): Omit<T, 'run'> & Pick<PrintedAnswer, 'link'> {
  const encoded = run && encodeLink(run.session);
  return { ...rest, link: encoded ? `#${encoded}` : null };
}

/** A column that is empty in every row is left out. */
function toTable(situation: Situation, { columns, details = [] }: SituationForm): Answers['table'] {
  const { rows, down = [] } = situation;
  const all = [
    ['replica', ...rows.map((_, row) => nameOfRow(situation, row))],
    ['down', ...rows.map((_, row) => (down.includes(row) ? 'down' : ''))],
    ...columns.map(({ title }, column) => [title, ...rows.map((cells) => cells[column] ?? '')]),
    ...details.map(({ id, title }) => [title, ...rows.map((_, row) => situation.details?.[id]?.[row] ?? '')]),
  ];
  const used = all.filter((column) => column.slice(1).some(Boolean));
  return Array.from({ length: rows.length + 1 }, (_, row) => used.map((column) => column[row] ?? ''));
}
