/** `grade --stage`: judges the students' files as the workshop does, each in a process of its own. */

import { join } from 'node:path';
import { limits as fileLimits } from '../../../../../assembly/custom/limits.ts';
import type { Arguments } from '../../../../../cli/arguments.ts';
import { formatTable, wrapLine } from '../../../../../cli/attack-table.ts';
import type { Cli } from '../../../../../cli/cli.ts';
import { compileProtocol, evaluateModule } from '../../../../../cli/custom/load.ts';
import { serveProcess } from '../../../../../cli/custom/trial-process.ts';
import { guardProcess } from '../../../../../cli/custom/try.ts';
import { normaliseId } from '../../../../../core/scenario/ids.ts';
import { accept, type Checked, refuse, show } from '../../../../../core/scenario/problem.ts';
import { explanationWords } from '../../../../../explore/explain/text/explanation.ts';
import type { StageJudgement } from '../../../../workshop/model/judgement.ts';
import { parseStage, stageForStudents } from '../../../../workshop/model/parse-stage.ts';
import type { WorkshopStage } from '../../../../workshop/model/stage.ts';
import { encodeStageLink } from '../../../../workshop/model/stage-link.ts';
import { onOneLine } from '../../model/reports.ts';
import { type ProtocolRow, toRow } from './protocol-rows.ts';

const FOLDER = 'src/features/workshop/stages';

export interface NamedStage extends WorkshopStage {
  readonly isBuiltIn: boolean;
}

/** @param name the id of a built-in stage, or the path of a stage's file */
export function loadStage(cli: Cli, name: string): Checked<NamedStage> {
  const folder = join(cli.root ?? '.', FOLDER);
  // A file of this name comes before an id in another spelling.
  const id = cli.readBytes(name, 0).cause === 'missing' ? normaliseId(name) : name;
  const builtIn = cli.listFolder(folder)?.find((file) => file === `${id}.stage.txt`);
  const text = cli.readText(builtIn ? join(folder, builtIn) : name, fileLimits.bytes);
  if (!text.ok)
    return refuse(`expected a stage from 1 to 8, free, or a stage file, ${text.problem}, at ${show(name)}`);
  const stage = parseStage(text.value);
  return stage.ok
    ? accept({ ...stage.value, isBuiltIn: builtIn !== undefined })
    : refuse(`${stage.problem} of ${name}`);
}

export function listBuiltInStages(cli: Cli): readonly NamedStage[] {
  return (cli.listFolder(join(cli.root ?? '.', FOLDER)) ?? []).flatMap((file) => {
    const stage = loadStage(cli, file.replace('.stage.txt', ''));
    return stage.ok ? stage.value : [];
  });
}

/** A student may have taken code from this stage, or from the solution of any built-in one. */
export function listStageCode(cli: Cli, own: WorkshopStage): readonly string[] {
  const stages = [own, ...listBuiltInStages(cli)];
  return [...own.hints, ...stages.flatMap(({ start, solution }) => [start, solution ?? ''])];
}

/** The part of a file's own process. As on the page, the file can import nothing but the kit. */
export async function serveStage(given: Arguments): Promise<void> {
  const { judgeStage } = await import('../../../../workshop/service/judge.ts');
  guardProcess(Number(given.value('--memory')));
  await serveProcess(
    (files, file) => {
      const readText: Cli['readText'] = (path, max) =>
        path === file
          ? files.readText(path, max)
          : refuse('found a second file, which a stage does not allow');
      return compileProtocol({ readText }, file);
    },
    async (code, { stage, onAlive }) =>
      accept(await judgeStage(evaluateModule(code), { stage, search: true }, onAlive)),
  );
}

/** The link holds the student's code. The workshop judges it again, and so plays the same attack. */
export function toStageRow(
  stage: NamedStage,
  code: string,
  file: string,
  judged: Checked<StageJudgement>,
): ProtocolRow {
  if (!judged.ok) return toRow(file, judged);
  const { status, summary, line, checks } = judged.value;
  if (status !== 'passed' && status !== 'failed')
    return toRow(file, refuse(line === null ? summary : `Line ${line}: ${summary}`));
  const failed = checks.find((check) => check.status === 'failed');
  const { table, trail = [], fatal = null } = failed?.replay ?? {};
  const link =
    failed && encodeStageLink({ stage: stage.isBuiltIn ? stage.id : stageForStudents(stage), code });
  const traced = [
    ...(trail.length > 1 ? [explanationWords.trail] : []),
    ...trail.map(({ text }, at) => (fatal && at === trail.length - 1 ? `Line ${fatal.line}: ${text}` : text)),
    ...(fatal?.isCause === false ? [explanationWords.showed] : []),
  ];
  const drawn = table ? ['', ...formatTable(table), ''] : [];
  const told = [...wrapLine(summary), ...drawn, ...traced.flatMap((text) => wrapLine(text))];
  return {
    file,
    status,
    passed: status === 'passed',
    verdict: failed?.verdict ?? null,
    states: `stage ${stage.id}`,
    link: link ? `#/workshop?file=${link}` : null,
    because: onOneLine(fatal?.isTypo ? `${summary} Line ${fatal.line}: ${fatal.text}` : summary),
    report: `${told.map(removeControls).join('\n')}\n`,
  };
}

/** The student's code wrote parts of the line. Its indentation stays, because the table needs it. */
function removeControls(line: string): string {
  return line.replace(/[^ ].*/s, onOneLine);
}
