/** Judges a text at a stage of the workshop. */
import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { fromRoot } from '../../scripts/run.mjs';
import { compileProtocol, evaluateModule } from '../../src/cli/custom/load.ts';
import { accept } from '../../src/core/scenario/problem.ts';
import { judgementSchema } from '../../src/features/workshop/model/judgement.ts';
import { parseStage } from '../../src/features/workshop/model/parse-stage.ts';
import { judgeStage } from '../../src/features/workshop/service/judge.ts';

export function readStage(id) {
  return parseStage(readFileSync(fromRoot(`src/features/workshop/stages/${id}.stage.txt`), 'utf8')).value;
}

/** The lines of each model-written solution, by names such as "6-right-2". */
export function readSolutions() {
  const solutions = new Map<string, string[]>();
  for (const entry of readFileSync(fromRoot('src/features/workshop/test/solutions.txt'), 'utf8')
    .split(/^=== /m)
    .slice(1)) {
    const [head, ...changes] = entry.split(/^@ /m);
    const [name, base] = head.trim().split(' from ');
    const lines = [...(solutions.get(base) ?? [])];
    for (const change of changes.reverse()) {
      const [place, ...added] = change.split('\n').slice(0, -1);
      lines.splice(...place.split(' ').map(Number), ...added);
    }
    solutions.set(name, lines);
  }
  return solutions;
}

export async function judge(stage: string, code: string, search = false, onProgress = () => {}) {
  const compiled = await compileProtocol({ readText: () => accept(code) }, 'protocol.ts');
  if (!compiled.ok) throw new Error(compiled.problem);
  const judged = await judgeStage(evaluateModule(compiled.value.code), { stage, search }, onProgress);
  return {
    ...v.parse(judgementSchema, judged),
    failed: judged.checks.find(({ status }) => status === 'failed'),
  };
}

/** The stage with only these stored attacks, besides the run without faults. */
export function withAttacks(stage: string, ...titles: string[]): string {
  return stage.replace(/## Attack: (.*)[^#]*/g, (all, title) =>
    ['No faults', ...titles].includes(title) ? all : '',
  );
}

export const documentedStage = /````text\n(.*?)````/s.exec(
  readFileSync(fromRoot('src/features/workshop/docs/reference/stages.md'), 'utf8'),
)[1];

/** Saves the time of the attacks after the first that succeeds. `by` says what broke the code. */
export async function judgeToFirstFailure(stage: string, code: string, maxRuns = Infinity) {
  const findFailed = ({ checks }) => checks?.find(({ status }) => status === 'failed');
  const judged = await judge(stage, code, true, (progress) => {
    if (findFailed(progress)?.verdict) throw { ...progress, status: 'failed' };
    if (progress.runs > maxRuns) throw { ...progress, status: 'passed' };
  }).catch((thrown) => (thrown.checks ? thrown : Promise.reject(thrown)));
  const [{ status, summary, runs }, { verdict = null, title, replay } = {}] = [judged, findFailed(judged)];
  const by = { failed: `${verdict}: ${title}${runs ? `, run ${runs}` : ''}`, mistake: summary }[status];
  return { status, verdict, by, replay };
}

export function withTimersTimes(code: string, factor: number): string {
  return factor === 1 ? code : code.replace(/setTimer\((.*?)\);/g, `setTimer(${factor} * ($1));`);
}
