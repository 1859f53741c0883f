/** Grades protocol files: each is tried in a process of its own, with the same budget and the same seed. */
import { limits as fileLimits } from '../../../../../assembly/custom/limits.ts';
import { createProtocolError } from '../../../../../assembly/custom/watch.ts';
import { known } from '../../../../../assembly/known.ts';
import type { Arguments } from '../../../../../cli/arguments.ts';
import { parseSearchFlags } from '../../../../../cli/check.ts';
import { type Cli, createProgress, warn } from '../../../../../cli/cli.ts';
import { demandFlags, readDemands } from '../../../../../cli/custom/demand-flags.ts';
import { startTrial, type TrialTask } from '../../../../../cli/custom/trial-process.ts';
import { readSwarm } from '../../../../../cli/custom/try.ts';
import { quoteArgument } from '../../../../../cli/custom/with-file.ts';
import { limits } from '../../../../../cli/limits.ts';
import { readCores, usualMemory } from '../../../../../cli/threads/threads.ts';
import { accept, type Checked, refuse } from '../../../../../core/scenario/problem.ts';
import { limits as searchLimits } from '../../../../../explore/attack/limits.ts';
import { UNPLAYED } from '../../../../course/challenges/model/grade.ts';
import type { Titled } from '../../model/assignment.ts';
import { readStageId } from '../../model/sources/code.ts';
import type { Submission } from '../../model/sources/submission.ts';
import { isMissingPath } from '../inputs.ts';
import type { Judge, Judged } from '../judge.ts';
import { findConflict, findContradiction } from './contradictions.ts';
import { computeFingerprints, type GivenCode, isSameCode } from './fingerprints.ts';
import { blameFlags, toProtocolRow } from './protocol.ts';
import { type ProtocolRow, toRow, unzipPath } from './protocol-rows.ts';
import { listBuiltInStages, listStageCode, loadStage, type NamedStage, toStageRow } from './stage.ts';
import { collectModules, selectProtocols } from './submissions.ts';

const usual: Readonly<Record<string, number>> = {
  '--budget': searchLimits.usualBudget,
  '--seconds': limits.gradedSeconds,
  '--memory': limits.gradedMb,
};

/** A stage fixes what these flags would choose. */
export const searchFlagNames: readonly string[] = [
  ...Object.keys(demandFlags),
  '--replicas',
  '--liars',
  '--budget',
  '--runs',
  '--seed',
];

type Trials = ReadonlyMap<Submission, ProtocolRow>;

interface Settings {
  readonly task: Titled;
  readonly stage: NamedStage | null;
  readonly cores: number;
  readonly memory: number;
  readonly seconds: number;
  /** The flags that each file's process gets. */
  readonly flags: readonly string[];
}

/** Refuses only the grader's own mistakes. */
export function createCodeJudge(cli: Cli, given: Arguments): Checked<Judge> {
  const settings = readSettings(cli, given);
  if (!settings.ok) return settings;
  const missing = given.positionals.find((path) => isMissingPath(cli, path));
  if (missing !== undefined) return refuse(`expected a protocol file or a folder, found none, at ${missing}`);
  const hasClass = ['--class', '--gradebook'].some(given.has);
  const layout = given.has('--gradescope') ? 'one student' : hasClass ? 'class' : 'entries';
  return accept({
    findAssignment: () => ({ challenges: [settings.value.task], isSet: true }),
    select: (found) => accept(selectProtocols(found, given.positionals, layout)),
    judgeAll: (submissions) => judgeAll(cli, submissions, settings.value),
  });
}

function readSettings(cli: Cli, given: Arguments): Checked<Settings> {
  const value = (flag: string) => given.value(flag) ?? usual[flag]?.toString() ?? null;
  // No file is loaded yet, so the flags are checked against the protocol that allows the most sizes.
  const [smallest] = Object.entries(known.protocols).sort(
    ([, a], [, b]) => a.cluster.least - b.cluster.least,
  );
  const question = parseSearchFlags({ value }, { protocol: smallest?.[0] ?? '' });
  if (!question.ok) return question;
  const cores = readCores(cli, given);
  if (!cores.ok) return cores;
  const swarm = readSwarm(given);
  if (!swarm.ok) return swarm;
  const demands = readDemands(given);
  if (!demands.ok) return demands;
  const contradiction = findContradiction(demands.value ?? {});
  if (contradiction !== null) return refuse(contradiction);
  // A file that may declare its own terms can make the task easy.
  const open = Object.keys(demandFlags).find((flag) => !given.has(flag));
  if (given.has('--must') && open !== undefined)
    return refuse(`expected a demand, or "any" to let each student choose, found nothing, at ${open}`);
  const conflict = findConflict(demands.value ?? {}, given);
  if (conflict !== null) warn(cli, `Correct code may fail with these flags: ${conflict}.`);
  const loaded = given.has('--stage') ? loadStage(cli, given.value('--stage') ?? '') : accept(null);
  if (!loaded.ok) return loaded;
  const stage = loaded.value;
  // The search would read --seconds as real time, so that flag is not passed on.
  const names = [...(stage ? ['--stage'] : searchFlagNames), '--memory'];
  const flags = names.flatMap((flag) => (value(flag) === null ? [] : `${flag}=${value(flag)}`));
  const task = stage
    ? { id: `stage-${stage.id}`, title: stage.title }
    : { id: 'protocol', title: 'Protocol' };
  const { memory, seconds } = question.value;
  return accept({ task, stage, cores: cores.value, memory, seconds, flags });
}

async function judgeAll(
  cli: Cli,
  all: readonly Submission[],
  settings: Settings,
): Promise<readonly Judged[]> {
  const { task, stage } = settings;
  const tried = await runTrials(cli, all, settings);
  const trials = await excuseBrokenStage(cli, tried, settings);
  const texts = [...trials.keys()].map((item) => Object.values(collectModules(item, all, cli)).join('\n'));
  const digests = computeFingerprints(texts, readGivenCode(cli, stage));
  const fingerprints = new Map([...trials.keys()].map((item, at) => [item, digests[at]]));
  const solutions = listBuiltInStages(cli).flatMap(({ solution }) => solution ?? []);
  return all.map((item) => {
    const trial = trials.get(item);
    const base = { ...item, challenge: undefined, task };
    if (trial === undefined) return { ...base, grade: refuse(item.ignored ?? '') };
    const { status, passed, because } = trial;
    if (status === 'not judged') return { ...base, trial, grade: refuse(because) };
    // Without a stage, a failing file may be the teacher's unchanged starting code.
    const course = stage || passed ? (fingerprints.get(item) ?? '') : '';
    const isPublished = passed && solutions.some((solution) => isSameCode(solution, item.code?.text ?? ''));
    return { ...base, trial, isPublished, grade: accept({ ...UNPLAYED, solved: passed, because, course }) };
  });
}

/** If no student passes a teacher's stage, its own solution has to show that it can be passed. */
async function excuseBrokenStage(
  cli: Cli,
  trials: Trials,
  { stage, flags, cores, seconds }: Settings,
): Promise<Trials> {
  if (stage === null || stage.isBuiltIn || stage.solution === null) return trials;
  const statuses = [...trials.values()].map(({ status }) => status);
  if (statuses.includes('passed') || !statuses.includes('failed')) return trials;
  const file = 'solution.ts';
  const task = {
    file,
    args: flags,
    modules: { [file]: stage.solution },
    stage: stage.text,
    maxSeconds: cores * (seconds + limits.graceSeconds),
  };
  const { passed, isAtLimit, because } = await runTrial(
    cli,
    task,
    toStageRow.bind(null, stage, stage.solution),
  );
  if (passed || isAtLimit) return trials;
  const reason = because.replace(/\.$/, '');
  const outcome = blameFlags(
    `expected a stage that its own solution passes, found that it fails (${reason}), at --stage`,
  );
  return new Map(
    [...trials].map(([item, row]) => [
      item,
      row.status === 'failed' ? toProtocolRow(row.file, outcome) : row,
    ]),
  );
}

/** Either the student or the teacher may have taken the wrong stage, so such a failure needs a look. */
function excuseOtherStage(row: ProtocolRow, stage: NamedStage | null): ProtocolRow {
  const id = readStageId(row.file);
  if (row.status !== 'failed' || !stage?.isBuiltIn || id === undefined || id === stage.id) return row;
  const because = `expected code for stage ${stage.id}, found a file of stage ${id}, which fails it`;
  return {
    ...row,
    status: 'not judged',
    isForOtherStage: true,
    because,
    report: `${because}\n${row.report}`,
  };
}

function readGivenCode(cli: Cli, stage: NamedStage | null): GivenCode {
  if (stage !== null) return { texts: listStageCode(cli, stage), isComplete: stage.solution !== null };
  const template = cli.readText(cli.custom?.template ?? '', fileLimits.bytes);
  return { texts: template.ok ? [template.value] : [], isComplete: false };
}

/** Runs as many processes at once as the cores and the memory allow. */
async function runTrials(
  cli: Cli,
  all: readonly Submission[],
  { stage, cores, memory, seconds, flags }: Settings,
): Promise<Trials> {
  const selected = all.filter(({ ignored }) => ignored === undefined);
  const lanes = Math.max(1, Math.min(cores, selected.length, Math.floor((2 * usualMemory()) / memory)));
  const coresEach = Math.floor(cores / lanes);
  async function judge(item: Submission): Promise<ProtocolRow> {
    const { source: file, code } = item;
    if (code === undefined)
      return toRow(file, item.file.ok ? refuse('expected code, found none') : item.file);
    const task = {
      file,
      args: [...flags, `--cores=${coresEach}`],
      modules: collectModules(item, all, cli),
      stage: stage?.text,
      maxSeconds: coresEach * (seconds + limits.graceSeconds),
    };
    if (stage !== null) return runTrial(cli, task, toStageRow.bind(null, stage, code.text));
    return withCommand(await runTrial(cli, task, toProtocolRow), cli, flags);
  }
  const trials = new Map<Submission, ProtocolRow>();
  const waiting = selected.values();
  const progress = createProgress(cli);
  async function work(): Promise<void> {
    for (const item of waiting) {
      trials.set(item, excuseOtherStage(await judge(item), stage));
      if (selected.length > 1) progress(() => `${trials.size} of ${selected.length} files`);
    }
  }
  if (selected.length > 1) cli.err(`Judging ${selected.length} files, ${lanes} at a time.\n`);
  else cli.showStatus?.(() => 'Judging the file…');
  await Promise.all(Array.from({ length: lanes }, work));
  return trials;
}

/** The file behaves as it did in the attack only with the same demands and the same size. */
function withCommand(row: ProtocolRow, { program }: Cli, flags: readonly string[]): ProtocolRow {
  if (row.link === null) return row;
  const names = [...Object.keys(demandFlags), '--replicas', '--liars'];
  const demands = flags.filter((flag) => names.some((name) => flag.startsWith(`${name}=`)));
  const words = ['run', '--with', unzipPath(row.file), ...demands, row.link];
  return { ...row, command: [program, ...words.map(quoteArgument)].join(' ') };
}

/** Throws a mistake if the fences cannot be set up, which ends the whole command. */
async function runTrial<Result>(
  cli: Cli,
  task: TrialTask,
  createRow: (file: string, result: Checked<Result>) => ProtocolRow,
): Promise<ProtocolRow> {
  // A student chooses the file's name, so it stays off the command line, where it could read as a flag.
  const fenced = { ...task, command: 'grade', args: ['FILE', ...task.args], isFenced: true };
  const result = await startTrial<Result>({ ...cli, err() {} }, fenced, null).result;
  if (!result.ok && result.lacksFence) throw createProtocolError(result.problem);
  try {
    const row = createRow(task.file, result);
    return result.isAtLimit ? { ...row, isAtLimit: true } : row;
  } catch {
    return toRow(task.file, refuse('expected a result of its process, found something else'));
  }
}
