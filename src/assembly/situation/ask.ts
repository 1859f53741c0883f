/** Reads a situation and answers questions about it. The page, the quiz and `ask` all begin here. */
import { invariant } from '../../core/kernel/assert.ts';
import { accept, type Checked, formatList, refuse, show } from '../../core/scenario/problem.ts';
import {
  SITUATION_LIMITS,
  type Situation,
  type SituationAnswer,
  type SituationReport,
  type SituationResult,
} from '../../core/situation/situation.ts';
import type { CellMistake, Solver } from '../../core/situation/solver.ts';
import { parseCells, parseLines } from '../../core/situation/text.ts';
import { loaded } from '../loaded.ts';
import { known } from '../on-demand/known.ts';
import { loadEverything, loadPack } from '../on-demand/load.ts';
import { confirmClaim } from './confirm.ts';

export interface AskedSituation {
  readonly report: SituationReport;
  /** Answers one of the report's questions. */
  answer(id: string): Promise<SituationAnswer>;
}

const ARRIVAL =
  'The replicas are now in the situation that you set up. The board shows what each of them holds.';

export async function loadSolver(protocol: string): Promise<Checked<Solver>> {
  await loadPack(protocol);
  const pack = loaded.packs.find(({ definition }) => definition.id === protocol);
  if (pack?.situations) return accept((await pack.situations()).solver);
  await loadEverything();
  const ids = loaded.packs.flatMap(({ situations, definition }) => (situations ? definition.id : []));
  return refuse(`expected a protocol with situations (${formatList(ids)}), found ${show(protocol)}`);
}

/** `fallback` is the protocol of a text that names none. */
export async function parseSituation(text: string, fallback?: string): Promise<Checked<Situation>> {
  const lines = parseLines(text);
  if (!lines.ok) return lines;
  const protocol = lines.value.protocol ?? fallback;
  if (protocol === undefined) return refuse('expected a line that begins with "protocol:", found none');
  const solver = await loadSolver(protocol);
  return solver.ok ? parseCells(lines.value, protocol, solver.value) : solver;
}

export async function askSituation(
  situation: Situation,
  onProgress: (tried: number) => void = () => undefined,
): Promise<SituationResult<AskedSituation>> {
  const solver = await loadSolver(situation.protocol);
  if (!solver.ok) return solver;
  const problem = findProblem(situation, solver.value);
  if (problem !== null) return refuse(problem);
  const solution = solver.value.solve(situation, onProgress);
  if ('expected' in solution)
    return { ...refuse(formatMistake(solution, situation, solver.value)), place: solution.place };
  const { notes, facts } = solution;
  const reachable = await confirmClaim(situation, solution.reachable, ARRIVAL);
  const questions = reachable.answer === 'no' ? [] : solution.questions;
  return accept({
    report: { reachable, notes, facts, questions: questions.map(({ solve: _solve, ...asked }) => asked) },
    answer(id: string): Promise<SituationAnswer> {
      const question = questions.find((candidate) => candidate.id === id);
      invariant(question !== undefined, `expected a question about this situation, found ${id}`);
      return confirmClaim(situation, question.solve());
    },
  });
}

function findProblem({ protocol, rows, bugs }: Situation, { form }: Solver): string | null {
  if (rows.length < form.minReplicas || rows.length > SITUATION_LIMITS.replicas)
    return `expected ${form.minReplicas} to ${SITUATION_LIMITS.replicas} replicas, found ${rows.length}`;
  const offered = known.protocols[protocol]?.bugs ?? [];
  const unknown = bugs.find((bug) => !offered.includes(bug));
  if (unknown === undefined) return null;
  return `expected a planted bug (${formatList(offered)}), found ${show(unknown)}, at "bugs:"`;
}

function formatMistake(
  { expected, found, place }: CellMistake,
  { names }: Situation,
  { form }: Solver,
): string {
  const row = names?.[place.row] ?? `R${place.row}`;
  const column = form.columns[place.column ?? -1];
  const where = column ? `${row}, ${column.title}` : row;
  return `expected ${expected}, found ${show(found || undefined)}, at ${where}`;
}
