/** Finds the glossary's words in a text (term.tsx), each in the sense that it has in the open run. */
import type { Cluster } from './quorums.ts';
import { EXPLAINED } from './term-forms.ts';

export interface Used {
  readonly word: string;
  /** Its title in the glossary, or `f`. */
  readonly title: string;
}

/** The part of a run's information that decides what a word means. */
export interface TermContext extends Cluster {
  readonly protocol: { readonly id: string };
  readonly ledgerModules?: readonly string[];
}

/** The words by which a caption may name a term. */
export function formsOf(title: string): readonly string[] {
  return [title, ...EXPLAINED.flatMap((term) => (term.title === title ? term.forms : []))];
}

/** Splits a text at the first use of each explained term. A later "view 2" stays in one piece. */
export function cutAtTerms(text: string, run: TermContext | null): readonly (string | Used)[] {
  if (run === null) return [text];
  const titles = mapTitles(run);
  const longestFirst = [...titles.keys()].sort((a, b) => b.length - a.length);
  // The letter f counts as a term only in "f = 1" and "f + 1".
  const terms = new RegExp(`\\b(${longestFirst.join('|')}|f(?=\\s[=+]))\\b`, 'g');
  const said = new Set<string>();
  const parts: (string | Used)[] = [];
  let end = 0;
  for (const { 0: word, index } of text.matchAll(terms)) {
    const title = titles.get(word) ?? 'f';
    if (said.has(title)) continue;
    said.add(title);
    parts.push(text.slice(end, index), { word, title });
    end = index + word.length;
  }
  return [...parts, text.slice(end)];
}

/** What a term of a caption means in this run, with the run's own numbers where it has any. */
export async function explainInRun(title: string, run: TermContext | null): Promise<string> {
  if (run !== null && title === 'f') return faultsMeaning(run);
  if (run !== null && title === 'quorum') return quorumMeaning(run);
  return lookUpTerm(title, run);
}

/** The glossary is large, so it loads when the pointer or the keyboard first reaches a term. */
export async function lookUpTerm(title: string, run: TermContext | null): Promise<string> {
  const glossary = await import('./glossary.ts').catch(() => null);
  const senses = glossary?.SENSES.get(title) ?? [];
  const owners = run === null ? [] : listOwners(run);
  const sense = senses.find(({ owner }) => owner !== null && owners.includes(owner)) ?? senses[0];
  return sense?.says ?? 'No definition of this term is available.';
}

/** The title behind each word that this run explains. */
function mapTitles(run: TermContext): ReadonlyMap<string, string> {
  const owners = listOwners(run);
  const terms = EXPLAINED.filter(({ owner }) => owner === null || owners.includes(owner));
  return new Map(terms.flatMap(({ title, forms }) => forms.map((form) => [form, title] as const)));
}

function listOwners({ protocol, ledgerModules = [] }: TermContext): readonly string[] {
  return [protocol.id, ...ledgerModules];
}

function quorumMeaning({ replicas, members, inForce, cluster }: Cluster): string {
  const { model, quorum, thresholds } = cluster;
  if (thresholds)
    return 'The votes that a step needs. This run sets its own numbers, which the algorithm shows.';
  const both = model === 'crash' ? 'a replica' : 'an honest replica';
  const here = inForce ?? `${members?.quorum ?? quorum} of ${members?.total ?? replicas}`;
  return `Here a quorum needs ${here} votes. Any two quorums share ${both}.`;
}

function faultsMeaning({ replicas, members, cluster: { model, tolerated, byWork } }: Cluster): string {
  if (byWork) return 'A limit for faulty replicas. It does not apply to miners, who count by their work.';
  const fail = model === 'crash' ? 'crash' : 'fail or lie';
  if (members)
    return `How many votes the members may have that ${fail}: here ${members.faults} of ${members.total}.`;
  return `How many replicas may ${fail} with both guarantees intact: here ${tolerated} of ${replicas}.`;
}
