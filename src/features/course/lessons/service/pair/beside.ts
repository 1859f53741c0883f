/** The line `beside:`, which shows another run together with the one that plays. */
import { withBoard } from '../../../../../session/board/board-of.ts';
import { Branches } from '../../../../../session/open/branches.ts';
import { runInfo } from '../../../../../session/open/run-info-of.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { expectedError } from '../../../script/model/mistake.ts';
import { type Beside, fillBlanks, type ScriptState } from '../../../script/service/script-state.ts';
import { checkLength } from '../../model/lesson.ts';
import type { Comparison } from '../../model/pair.ts';
import type { RunBeside } from '../../model/played.ts';
import { compareInboxes } from './inboxes.ts';
import { nameTogether } from './shared-names.ts';
import { readTimedRun } from './timed-run.ts';

type EarlierStep = NonNullable<Beside['step']> & { readonly title: string };

/** A title comes first, so a step may be called "none", or have a "|" in its title. */
export async function readBeside(
  line: ScriptLine,
  scene: ScriptState,
  earlier: readonly EarlierStep[],
  ownTitle: string,
): Promise<Beside | null> {
  const find = (name: string): EarlierStep | null => earlier.findLast(({ title }) => title === name) ?? null;
  const [name = '', ...written] = find(line.text)
    ? [line.text]
    : line.text.split('|').map((part) => part.trim());
  const step = find(name);
  if (step === null && line.text === 'none') return null;
  if (step === null && name !== 'previous run')
    throw expectedError(`the title of an earlier step, 'previous run' or 'none'`, line.text, line.line);
  if (step === null && !scene.replaced)
    throw expectedError(`a second "scenario:" before 'previous run'`, undefined, line.line);
  const { language } = scene;
  if (written.length === 0)
    return step
      ? { step, labels: [name, ownTitle], language }
      : { step, labels: ['The previous run', 'This run'] };
  const [other, own] = written;
  if (!other || !own || written.length > 2)
    throw expectedError(`two labels, as in '${name} | that run | this run'`, line.text, line.line);
  const fill = async (text: string): Promise<string> =>
    checkLength(await fillBlanks(scene, { ...line, text }), line);
  return { step, labels: [await fill(other), await fill(own)], language };
}

/** @param from the cursor from which the run of the scene plays */
export function runBeside(
  scene: ScriptState,
  { step, labels: [title, ownTitle], language }: Beside,
  from: number,
): RunBeside {
  const other = step?.scene ?? scene.replaced ?? scene;
  const { run, cursor } = other;
  const branches = new Branches();
  branches.startOver(run, []);
  return {
    title,
    ownTitle,
    ...(language && { language }),
    compared: compare(other, scene, from),
    caption: step?.shot.caption ?? '',
    focus: step?.shot.focus ?? null,
    info: runInfo(run, branches),
    frame: withBoard(run, run.frame(cursor)),
  };
}

function compare(other: ScriptState, own: ScriptState, from: number): Comparison | null {
  const { viewer, show, card } = own;
  if (card) return null;
  const runs = nameTogether(other, own);
  if (viewer !== null)
    return viewer < other.run.assembly.plan.replicas ? compareInboxes(runs, viewer, from) : null;
  return show === 'diagram' ? { kind: 'time', runs: [readTimedRun(runs[0]), readTimedRun(runs[1])] } : null;
}
