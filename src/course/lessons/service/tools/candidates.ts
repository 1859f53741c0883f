/** Lists the answers with `when:` that may explain a move with the fault tools or the liar's options. */
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { withoutLines } from '../answer-after.ts';
import type { Candidate } from '../picture-task.ts';
import type { ToolAnswer } from './task.ts';

/** @param chosen the replicas on which the learner has used a tool */
export function listCandidates(answers: readonly ToolAnswer[], chosen: readonly ReplicaId[]): Candidate[] {
  return answers.flatMap(({ index, item, lines, answer: { replica } }) => {
    if (item.when === undefined) return [];
    // `{it}` is the learner's only target, unless the condition says which replica it is.
    const isTarget = chosen.length === 1 && chosen[0] === replica;
    if (replica !== null && !isTarget && !/\bit\b/.test(item.when.text)) return [];
    return { index, item: withoutLines(item, (line) => lines.includes(line)) };
  });
}
