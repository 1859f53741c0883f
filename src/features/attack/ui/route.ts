/**
 * `#/attack?protocol=raft&liars=1&seconds=10` takes the names of the flags of `quorumscope check`. Their
 * values depend on the protocol, so the service checks them, with the reader that the command line uses.
 */
import * as v from 'valibot';
import { defineRoute } from '../../../app/routes/route.ts';
import type { AttackForm } from '../types.ts';

const NAMES = 'protocol bug replicas liars requests goal timeouts crashes method budget seconds seed'.split(
  ' ',
);

// The page says that it ignores a key with another name.
const known = Object.fromEntries(NAMES.map((name) => [name, v.exactOptional(v.string())]));

export const route = defineRoute('/attack', v.objectWithRest(known, v.string()));

export type QuestionPart = 'protocol' | 'bug' | 'replicas' | 'liars' | 'requests' | 'goal';

/** The parameters after one part has changed. A question with one liar too many keeps one too many. */
export function askedWith(
  { asked, question, tolerated, protocols }: AttackForm,
  part: QuestionPart,
  value: string,
) {
  const tooMany = question.liars > tolerated ? protocols.find(({ id }) => id === value)?.tooMany : undefined;
  const changes = {
    protocol: { bug: undefined, replicas: undefined, liars: tooMany },
    // Too many liars would break the protocol with or without the rule.
    bug: question.liars > tolerated && value !== 'none' ? { liars: undefined } : {},
    replicas: { liars: undefined },
    liars: {},
    requests: {},
    goal: {},
  };
  return { ...asked, ...changes[part], [part]: value };
}
