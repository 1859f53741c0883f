/** Short explanations of technical terms, shown where a text first uses them (term.tsx). */
import type { Cluster } from './quorums.ts';

/** Terms as they appear in texts, singular or plural. The last two depend on the cluster. */
const MEANINGS: readonly (readonly [RegExp, string | ((cluster: Cluster) => string)])[] = [
  [/^views?$/, 'The time in which one replica leads. If that one fails, the next view has another leader.'],
  [/^slots?$/, 'A place in the one order that all replicas follow: slot 1 comes first, then slot 2.'],
  [/^polka$/, 'A quorum of PREVOTEs for one value in one round.'],
  [/^notarised$/, 'Said of a block for which a quorum has voted. It is not final yet.'],
  [/^checkpoints?$/, 'A state that a quorum has signed. The log before it can be deleted.'],
  [/^quorums?$/, quorumMeaning],
  [/^f$/, faultsMeaning],
];

function quorumMeaning({ replicas, members, cluster: { model, quorum } }: Cluster): string {
  const both = model === 'crash' ? 'a replica' : 'an honest one';
  const here = `${members?.quorum ?? quorum} of ${members?.total ?? replicas}`;
  return `Enough equal votes to go on: here ${here}. Two such groups always share ${both}.`;
}

function faultsMeaning({ replicas, members, cluster: { model, tolerated, byWork } }: Cluster): string {
  if (byWork) return 'A limit for faulty replicas. It does not apply to miners, who count by their work.';
  const fail = model === 'crash' ? 'crash' : 'fail or lie';
  if (members)
    return `How many votes the members may have that ${fail}: here ${members.faults} of ${members.total}.`;
  return `How many replicas may ${fail} without harm: here ${tolerated} of ${replicas}.`;
}

export interface Used {
  readonly word: string;
  readonly meaning: string;
}

/** Splits a text at the first use of each explained term. */
export function cutAtTerms(text: string, cluster: Cluster | null): readonly (string | Used)[] {
  const said = new Set<string>();
  // The letter f counts as a term only in "f = 1" and "f + 1".
  const terms = /\b(views?|slots?|polka|notarised|checkpoints?|quorums?|f(?= [=+]))\b/;
  return text.split(terms).map((word, index) => {
    const meaning = index % 2 === 0 ? undefined : MEANINGS.find(([form]) => form.test(word))?.[1];
    const told = typeof meaning === 'function' ? cluster && meaning(cluster) : meaning;
    if (told == null || said.has(told)) return word;
    said.add(told);
    return { word, meaning: told };
  });
}
