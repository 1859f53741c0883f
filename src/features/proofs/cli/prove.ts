/** `prove`: lets a solver prove that the model of a protocol keeps agreement. */
import { join } from 'node:path';
import type { Arguments } from '../../../cli/arguments.ts';
import { badInput, type Cli, exit, formatWriteError } from '../../../cli/cli.ts';
import { type ProofResult, summarise } from '../../../core/proof/results.ts';
import { readNumber } from '../../../core/scenario/formats/numbers.ts';
import { listObligations, type Obligation } from '../model/obligations.ts';
import { type Question, readQuestion } from './question.ts';
import { formatJson, formatText, judge } from './report.ts';
import { DEFAULT_TIMEOUT_MS, startSolver } from './z3.ts';

const MAX_TIMEOUT_MS = 3_600_000;

export async function runProof(cli: Cli, given: Arguments): Promise<number> {
  const question = await readQuestion(given);
  if (!question.ok) return badInput(cli, question.problem);
  const timeout = given.value('--timeout-ms') ?? String(DEFAULT_TIMEOUT_MS);
  const timeoutMs = readNumber(timeout, { min: 1, max: MAX_TIMEOUT_MS, decimals: 0 });
  if (!timeoutMs.ok) return badInput(cli, `${timeoutMs.problem}, at --timeout-ms`);

  const { model, protocol, quorums } = question.value;
  if (model === null) return report(cli, given, question.value, { result: 'unknown', lemmas: [] });
  const obligations = listObligations(model, quorums);
  const folder = given.value('--smt');
  const problem = folder === null ? null : writeScripts(cli, join(folder, protocol), obligations);
  if (problem !== null) return badInput(cli, problem);
  if (folder !== null) cli.err(`Wrote ${obligations.length} SMT-LIB files to ${folder}.\n`);

  const showProgress = (done: number) =>
    cli.showStatus?.(() => `Checked ${done} of ${obligations.length} proof obligations.`);
  showProgress(0);
  const solver = await startSolver();
  if (solver === null) {
    const advice = 'Proving needs Z3, so run "npm install z3-solver" where you installed Quorumscope.';
    // Exit code 0 would tell a script that agreement is proved.
    return badInput(
      cli,
      folder === null ? advice : `Nothing is proved yet. ${advice} Or give the files to another solver.`,
    );
  }
  const open = await solver.solve(obligations, timeoutMs.value, showProgress).finally(solver.close);
  return report(cli, given, question.value, summarise(model, open, quorums));
}

function report(cli: Cli, given: Arguments, question: Question, answer: ProofResult): number {
  cli.out(given.has('--json') ? formatJson(question, answer) : formatText(question, answer, cli.program));
  return judge(question, answer) === 'proved' ? exit.asExpected : exit.notAsExpected;
}

/** Returns the problem, if a file cannot be written. */
function writeScripts(cli: Cli, prefix: string, obligations: readonly Obligation[]): string | null {
  for (const { lemma, step, script } of obligations) {
    const path = step === null ? `${prefix}.${lemma}.smt2` : `${prefix}.${lemma}.${step}.smt2`;
    const written = cli.writeText(path, script);
    if (!written.ok) return formatWriteError(written.problem, `--smt ${path}`);
  }
  return null;
}
