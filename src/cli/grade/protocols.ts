/** Grades protocol files: each is tried in a process of its own, with the same budget and the same seed. */
import { isAbsolute, resolve } from 'node:path';
import { known } from '../../assembly/known.ts';
import { accept, type Checked, refuse } from '../../core/scenario/problem.ts';
import { limits as searchLimits } from '../../explore/attack/limits.ts';
import type { Arguments } from '../arguments.ts';
import { parseSearchFlags } from '../check.ts';
import { type Cli, createProgress } from '../cli.ts';
import type { Command } from '../command.ts';
import { demandFlags, readDemands } from '../custom/demand-flags.ts';
import { startTrial } from '../custom/trial-process.ts';
import { readSwarm } from '../custom/try.ts';
import { limits } from '../limits.ts';
import { coresFlag, readCores, usualMemory } from '../threads/threads.ts';
import { type ProtocolRow, toRow } from './protocol-rows.ts';
import { loadStage, toStageRow } from './stage.ts';
import { type ProtocolSubmission, readSubmissions } from './submissions.ts';

const usual: Readonly<Record<string, number>> = {
  '--budget': searchLimits.usualBudget,
  '--seconds': limits.gradedSeconds,
  '--memory': limits.gradedMb,
};

export const protocolFlags: Command['flags'] = {
  '--stage': {
    value: 'STAGE',
    help: 'judges protocol files as the workshop does: 1 to 8, free, or a stage file',
  },
  ...demandFlags,
  '--budget': { value: 'RUNS', help: `the runs for each protocol file; ${usual['--budget']} without it` },
  '--runs': { value: 'N', help: 'the random runs of the swarm, as for try' },
  '--seed': { value: 'N', help: 'the chance of the search' },
  '--seconds': {
    value: 'N',
    help: `the processor time for each file and core; ${usual['--seconds']} without it`,
  },
  '--memory': {
    value: 'MB',
    help: `the most memory for each protocol file; ${usual['--memory']} without it`,
  },
  '--cores': coresFlag,
};

/** Refuses only the grader's own mistakes. */
export async function gradeProtocols(cli: Cli, given: Arguments): Promise<Checked<readonly ProtocolRow[]>> {
  const value = (flag: string) => given.value(flag) ?? usual[flag]?.toString() ?? null;
  const question = parseSearchFlags({ value }, { protocol: Object.keys(known.protocols)[0] ?? '' });
  if (!question.ok) return question;
  const cores = readCores(cli, given);
  if (!cores.ok) return cores;
  for (const read of [readDemands(given), readSwarm(given)]) if (!read.ok) return read;
  const stage = given.has('--stage') ? loadStage(cli, given.value('--stage') ?? '') : null;
  if (stage?.ok === false) return stage;
  const missing = given.positionals.find((path) => !cli.listFolder(path) && isMissing(cli, path));
  if (missing !== undefined) return refuse(`expected a protocol file or a folder, found none, at ${missing}`);
  const { memory } = question.value;
  const found = readSubmissions(cli, given.positionals, given.has('--gradescope'));
  const submissions = withoutStageFile(found, given.value('--stage'));
  const lanes = Math.max(
    1,
    Math.min(cores.value, submissions.length, Math.floor((2 * usualMemory()) / memory)),
  );
  const coresEach = Math.floor(cores.value / lanes);
  const seconds = coresEach * (question.value.seconds + limits.graceSeconds);
  const flags = Object.keys(protocolFlags).flatMap((flag) => {
    const text = flag === '--cores' ? coresEach : value(flag);
    // The search would read --seconds as real time.
    return text === null || flag === '--seconds' || (stage && flag === '--budget') ? [] : `${flag}=${text}`;
  });
  const rows: ProtocolRow[] = [];
  const waiting = submissions.entries();
  const progress = createProgress(cli);
  async function work(): Promise<void> {
    for (const [at, submission] of waiting) {
      rows[at] = await (stage?.ok
        ? gradeSubmission(
            submission,
            { command: 'grade', flags, seconds },
            toStageRow.bind(null, cli, stage.value),
          )
        : gradeSubmission(submission, { command: 'try', flags, seconds }, toRow));
      progress(() => `${Object.keys(rows).length} of ${submissions.length} files`);
    }
  }
  await Promise.all(Array.from({ length: lanes }, work));
  return accept(rows);
}

/**
 * The teacher's file may lie among the students'. Alone it keeps its row, because no rows would be a pass.
 */
function withoutStageFile(
  found: readonly ProtocolSubmission[],
  stage: string | null,
): readonly ProtocolSubmission[] {
  const others = found.filter(({ file }) => !stage?.endsWith('.txt') || resolve(file) !== resolve(stage));
  return others.length > 0 ? others : found;
}

function isMissing(cli: Cli, path: string): boolean {
  return cli.readBytes(path, 0).cause === 'missing';
}

async function gradeSubmission<Result>(
  { file, problem }: ProtocolSubmission,
  { command, flags, seconds }: { command: string; flags: readonly string[]; seconds: number },
  createRow: (file: string, result: Checked<Result>) => ProtocolRow,
) {
  if (problem !== undefined) return toRow(file, refuse(problem));
  // A name such as "--help.ts" must not read as a flag.
  const args = [isAbsolute(file) || !file.startsWith('-') ? file : `./${file}`, ...flags];
  const task = { command, file, args, maxSeconds: seconds };
  const trial = await startTrial<Result>({ err() {} }, task, null).result;
  try {
    return createRow(file, trial);
  } catch {
    return toRow(file, refuse('expected a result of its process, found something else'));
  }
}
