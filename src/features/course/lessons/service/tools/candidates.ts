/** Lists the answers with `when:` that may explain a move with the fault tools or the liar's options. */
import type { ReplicaId } from '../../../../../core/kernel/ids.ts';
import type { ScriptLine } from '../../../script/model/lines.ts';
import { withoutLines } from '../answer-after.ts';
import type { Candidate } from '../picture-task.ts';
import type { ToolAnswer } from './task.ts';

/** @param chosen the replicas on which the learner has used a tool */
export function listCandidates(answers: readonly ToolAnswer[], chosen: readonly ReplicaId[]): Candidate[] {
  return answers.flatMap(({ index, item, lines, answer: { replica } }) => {
    if (item.when === undefined) return [];
    // `{it}` is the learner's only target, unless the condition says which replica it is.
    const isTarget = chosen.length === 1 && chosen[0] === replica;
    const rest = withoutLines(item, (line) => lines.includes(line));
    const needsTarget = [rest.explain, ...rest.point, ...rest.run].some(namesIt) && !namesIt(item.when);
    return replica !== null && needsTarget && !isTarget ? [] : { index, item: rest };
  });
}

/** In prose, "it" is a name only within a blank. */
function namesIt({ key, text }: ScriptLine): boolean {
  return (key === 'explain' || key === 'point' ? /\{[^{}]*\bit\b/ : /\bit\b/).test(text);
}
