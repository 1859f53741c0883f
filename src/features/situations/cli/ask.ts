/** `ask FILE`: says whether a state of the replicas can happen, and what can follow from it. */

import type { Arguments } from '../../../cli/arguments.ts';
import { badInput, type Cli, createProgress, exit, warn } from '../../../cli/cli.ts';
import { describeOtherKind } from '../../../cli/file-kinds.ts';
import { accept, type Checked, refuse } from '../../../core/scenario/problem.ts';
import { formatCount } from '../../../core/text/names.ts';
import { readSituationLink, writeSituationHash } from '../model/link.ts';
import { findProtocol } from '../model/reader/lines.ts';
import { SITUATION_LIMITS } from '../model/situation.ts';
import { askSituation, loadSolver, readPartOfSituation, readSituation } from '../service/ask.ts';
import { collectAnswers } from './answers.ts';
import { formatAnswers } from './text.ts';

const MAX_BYTES = 4 * SITUATION_LIMITS.characters;

export async function answerFile(cli: Cli, given: Arguments): Promise<number> {
  const [file = ''] = given.positionals;
  const isLink = readSituationLink(file) !== null;
  const text = isLink ? accept(file) : readFile(cli, file);
  if (!text.ok) return badInput(cli, text.problem);
  const fail = (problem: string): number => badInput(cli, `${problem}, in ${isLink ? 'the link' : file}`);
  const reading = await readSituation(text.value);
  if (!reading.ok) {
    const other = await describeOtherKind(text.value, [], cli.loadFileKinds);
    if (other !== null) return fail(`expected a situation, ${other}`);
    const code = fail(reading.problem);
    const sandbox = `#/${findProtocol(text.value)}`;
    if (reading.isHistory)
      cli.err(`To play these events in the sandbox, add ${sandbox} to the page’s address.\n`);
    else await offerUnderstood(cli, text.value);
    return code;
  }
  const { situation, warnings = [] } = reading.value;
  const solver = await loadSolver(situation.protocol);
  if (!solver.ok) return fail(solver.problem);
  const progress = createProgress(cli);
  cli.showStatus?.(() => 'Looking for a run that reaches this state…');
  const asked = await askSituation(situation, (tried) =>
    progress(() => `Tried ${formatCount(tried, 'plan')} so far. Press Ctrl+C to stop.`),
  );
  if (!asked.ok) return fail(asked.problem);
  for (const warning of warnings) warn(cli, warning);
  const answers = await collectAnswers(reading.value, solver.value, asked.value, (answered, all) =>
    cli.showStatus?.(() => `Answered ${answered} of ${formatCount(all, 'question')}.`),
  );
  cli.out(`${given.has('--json') ? JSON.stringify(answers) : formatAnswers(answers)}\n`);
  return exit.asExpected;
}

async function offerUnderstood(cli: Cli, text: string): Promise<void> {
  const part = await readPartOfSituation(text);
  if (!part?.situation.rows.length) return;
  const offer =
    'For the table of what we understood, give this link to ask, or add it to the page’s address:';
  cli.err(`${offer}\n${writeSituationHash(part.situation)}\n`);
}

function readFile(cli: Cli, file: string): Checked<string> {
  const text = cli.readText(file, MAX_BYTES);
  if (text.ok) return text;
  if (text.problem.startsWith('expected')) return refuse(`${text.problem} of ${file}`);
  return refuse(`expected a file with a situation, ${text.problem}, at ${file}`);
}
