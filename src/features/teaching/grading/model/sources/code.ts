/** Recognises students' code in a download. Only the command line can judge it. */
import { refuse } from '../../../../../core/scenario/problem.ts';
import { senderOfPath } from './sender.ts';
import type { Submission } from './submission.ts';

const IS_CODE = 'expected a submission of a challenge, found code, which needs grade --stage or grade --must';

/** Some editors add ".txt" to the name of a file that they save. */
export function isScript(path: string): boolean {
  return /\.m?[jt]s(\.txt)?$/i.test(path) && !/\.d\.m?ts$/i.test(path);
}

/** Recognises a protocol file under any other name, except for an editor's backup. */
export function isRenamedScript(path: string, text: string): boolean {
  return (
    !/(~|\.(bak|old|orig))$/i.test(path) &&
    /^\s*(\/[/*]|import\b|protocol ?\()/.test(text) &&
    /from ['"]quorumscope\/protocol['"]|^protocol ?\(/m.test(text)
  );
}

export function createCodeSubmission(source: string, text: string, isZipped: boolean): Submission {
  return { source, sender: senderOfPath(source), file: refuse(IS_CODE), code: { text, isZipped } };
}

/** True if there is code, and nothing that could be replayed. */
export function hasOnlyCode(found: readonly Submission[]): boolean {
  return found.some(({ code }) => code !== undefined) && !found.some(({ file }) => file.ok);
}

/** The workshop puts the id of a built-in stage into the name of the file that it saves. */
export function readStageId(path: string): string | undefined {
  return /stage-([1-8]|free)\b[^/\\]*$/.exec(path)?.[1];
}

/** Tells the teacher which command grades this code. */
export function formatCodeAdvice(found: readonly Submission[]): string {
  const paths = found.flatMap(({ source, code }) => (code === undefined ? [] : source));
  const stages = new Set(paths.flatMap((path) => readStageId(path) ?? []));
  const [stage, otherStage] = stages;
  const forStage =
    stage !== undefined && otherStage === undefined
      ? `Grade them on the command line: ${formatGradeCommand(`--stage ${stage}`)}.`
      : 'Choose their stage under Teach, Assign, to get the command that grades them.';
  const demands = '--must agreement,validity --solves log --assumes none --tolerates crashes';
  return (
    `These files are code, so nothing was graded here. ${forStage} For the students’ own protocols, ` +
    `say what they must guarantee, as in ${formatGradeCommand(demands)}.`
  );
}

function formatGradeCommand(flags: string): string {
  const gradebook = '--gradebook export.csv --out graded.csv';
  return `“npx --no-install quorumscope grade submissions.zip ${flags} ${gradebook}”`;
}
