/** `prove`: lets a solver prove that the model of a protocol keeps agreement. */
import { join } from 'node:path';
import type { Arguments } from '../../../cli/arguments.ts';
import { badInput, type Cli, exit, formatWriteError } from '../../../cli/cli.ts';
import type { Command } from '../../../cli/command.ts';
import { optionFlag } from '../../../cli/option-flag.ts';
import { type ProofResult, summarise } from '../../../core/proof/results.ts';
import { readNumber } from '../../../core/scenario/formats/numbers.ts';
import { listObligations, type Obligation } from '../model/obligations.ts';
import { type Question, readQuestion } from './question.ts';
import { formatJson, formatText, judge } from './report.ts';
import { DEFAULT_TIMEOUT_MS, startSolver } from './z3.ts';

const MAX_TIMEOUT_MS = 3_600_000;

export const prove: Command = {
  name: 'prove',
  summary: 'Prove that the model of a protocol keeps agreement.',
  help:
    'The model covers one slot. The proof needs the solver Z3, which "npm install z3-solver" ' + 'installs.',
  example: 'prove --protocol pbft',
  exitCodes: {
    0: 'Agreement is proved.',
    1: 'Agreement is not proved: the proof failed, does not cover the question, or the solver gave up.',
    2: 'The input is invalid, a file cannot be written, or Z3 is not installed.',
  },
  flags: {
    '--protocol': {
      value: 'P',
      isRequired: true,
      isId: true,
      isPositional: true,
      help: 'The id of a protocol that has a model.',
    },
    '--bug': {
      value: 'LIST',
      isId: true,
      help: 'Plant these bugs, separated by commas. Each removes a rule from the model.',
    },
    '--option': optionFlag,
    '--replicas': {
      value: 'N',
      help: 'Number of replicas. The answer then lists the conditions on the thresholds.',
      default: 'any number, or with --option the fewest that tolerate a fault',
    },
    '--smt': {
      value: 'DIR',
      help: 'Write each proof obligation to this folder as an SMT-LIB file, for another solver.',
    },
    '--timeout-ms': {
      value: 'N',
      help: 'Time limit for each obligation, in milliseconds.',
      default: DEFAULT_TIMEOUT_MS,
    },
    '--json': {
      help:
        'Print JSON with the keys protocol, bugs, result, lemmas and outside. For one cluster, it also has ' +
        'replicas, faults, thresholds and conditions.',
    },
  },
  run: runProof,
};

async function runProof(cli: Cli, given: Arguments): Promise<number> {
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

  const solver = await startSolver();
  if (solver === null) {
    const advice = 'Proving needs Z3, so run "npm install z3-solver" where you installed Quorumscope.';
    // Exit code 0 would tell a script that agreement is proved.
    return badInput(
      cli,
      folder === null ? advice : `Nothing is proved yet. ${advice} Or give the files to another solver.`,
    );
  }
  const open = await solver.solve(obligations, timeoutMs.value).finally(solver.close);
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
