/** Turns what was typed into the panel of members into commands. */

import type { MemberRules } from '../../../core/kernel/cluster.ts';
import { canVote, type Members, membersWith } from '../../../core/kernel/members.ts';
import { limits } from '../../../core/scenario/limits.ts';
import type { ReplicaOperator } from '../../../core/scenario/types.ts';
import type { Intervention } from '../../../session/branches/intervention.ts';
import { sidesAgainst } from '../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { Problem } from '../../../session/open/call.ts';
import { collusionCommands } from '../../controls/faults/collusion.ts';
import { readTyped } from '../../widgets/fields/typed.ts';
import { badWeightWords, memberTexts } from './words.ts';

export function readWeights(texts: readonly string[]): readonly number[] | Problem {
  const weights: number[] = [];
  for (const [id, text] of texts.entries()) {
    const weight = readTyped(text, { min: 0, max: limits.weight, decimals: 0 });
    if (typeof weight === 'string') return { problem: badWeightWords(id, weight) };
    weights.push(weight);
  }
  const members = membersWith(weights);
  if (canVote(members)) return weights;
  return { problem: members.total === 0 ? memberTexts.noVotes : memberTexts.tooManyVotes };
}

/** Where members change one at a time, the new ones join before the old ones leave. */
export function changesTo(
  weights: readonly number[],
  from: Members,
  { weighted, joint }: MemberRules,
): readonly Intervention[] {
  const change = weights.flatMap((weight, replica) =>
    weight === from.weights[replica] ? [] : { replica, weight },
  );
  const steps =
    weighted || joint ? [change] : change.toSorted((a, b) => b.weight - a.weight).map((member) => [member]);
  return change.length === 0 ? [] : steps.map((set) => ({ do: 'members', set }));
}

/** By the label of its button: what can be done to all replicas of an operator now. */
export function actsOn(
  { replicas }: ReplicaOperator,
  frame: Frame,
): Readonly<Record<string, readonly Intervention[]>> {
  const down = replicas.filter((id) => frame.replicas[id]?.status === 'crashed');
  const up = replicas.filter((id) => !down.includes(id));
  return {
    'All lie': sidesAgainst(up, frame).b.length === 0 ? [] : collusionCommands(up, frame),
    'All crash': up.map((replica) => ({ do: 'crash', replica })),
    'All recover': down.map((replica) => ({ do: 'recover', replica })),
  };
}
