/** Sums up the fate of an entry or a value, together with the conditions on which it depends. */
import type { Fate, FateAnswer } from '../model/situation.ts';

const WORDS = { safe: 'Safe', open: 'Open', doomed: 'Doomed' } as const;
const MEANINGS = {
  safe: 'it cannot be lost',
  open: 'it can still go either way',
  doomed: 'it can no longer win',
} as const;

export function summariseFate({ name, condition }: Fate): string {
  if (name === 'unknown') return 'We could not tell its fate.';
  return condition === undefined ? `${WORDS[name]}: ${MEANINGS[name]}.` : `${WORDS[name]} if ${condition}.`;
}

/** The answer of the kind that the user chose, or else the one that explains the headline. */
export function chooseAnswer(fate: Fate, chosen: string | undefined): FateAnswer | undefined {
  const liars = findAnswer(fate, 'liars');
  const usual = fate.name === 'doomed' ? 'commit' : liars?.answer === 'yes' ? 'liars' : 'loss';
  return findAnswer(fate, chosen) ?? findAnswer(fate, usual);
}

function findAnswer({ answers }: Fate, kind: string | undefined): FateAnswer | undefined {
  return answers.find((answer) => answer.kind === kind);
}
