/** `run --save`: writes a session file that repeats the run without flags or other files. */
import { EDITION } from '../../core/scenario/edition.ts';
import { limits } from '../../core/scenario/limits.ts';
import { type Checked, refuse } from '../../core/scenario/problem.ts';
import type { SessionFile } from '../../core/scenario/types.ts';
import { printFile } from '../../core/scenario/validate.ts';
import { createCase, toScenario } from '../../explore/minimise/candidates/case.ts';
import { type Cli, formatWriteError } from '../cli.ts';
import type { Runnable } from '../load.ts';

export function saveRun(cli: Cli, run: Runnable, path: string): Checked<null> {
  const text = printFile(toSession(run));
  const most = limits.scenarioCharacters;
  if (text.length > most)
    return refuse(`expected a session of at most ${most} characters, found ${text.length}, at --save`);
  const written = cli.writeText(path, text);
  return written.ok ? written : refuse(formatWriteError(written.problem, `--save ${path}`));
}

function toSession({ scenario, rows, isChanged, edition = EDITION }: Runnable): SessionFile {
  const complete = toScenario(createCase(scenario, rows));
  // The expected commits and view are those of the unchanged scenario.
  const expect = isChanged ? { verdicts: scenario.expect.verdicts } : scenario.expect;
  return { version: 1, session: { scenario: { ...complete, expect }, commands: [], edition } };
}
