/** Reads a question as a learner does. The packs' solvers get nothing else: no state, no trace and no key. */
import type { SeatView } from '../../model/round.ts';

export function readScreen(shown: SeatView, prompt: string, labels: readonly string[]) {
  const { input, facts, tables, replicas } = shown;
  const fact = (name: string) => facts.find((found) => found.name.startsWith(name));
  return {
    ...shown,
    prompt,
    labels,
    type: input.title,
    from: input.from,
    f: Math.floor((replicas - 1) / 3),
    fact,
    number: (name: string) => numberAfter('', fact(name)?.text),
    said: (word: string) => numberAfter(word, input.text),
    row: (label: string) =>
      tables.flatMap(({ rows }) => rows).find((row) => row.label === label)?.cells ?? [],
    /** The slot that the question names. */
    slot: numberAfter('slot ', [prompt, ...labels].join()),
  };
}

export type Screen = ReturnType<typeof readScreen>;

/** The action of the right choice, and what its label must hold. */
export type Solution = readonly [action: string, part?: string];

export function numberAfter(word: string, text = ''): number | undefined {
  const found = new RegExp(`${word}(\\d+)`).exec(text);
  return found ? Number(found[1]) : undefined;
}

/** The replicas whose cell passes the test, and one more, each once. */
export function countWith(cells, test, sender: number | null = null): number {
  return cells.filter((cell, id) => id === sender || test(cell)).length;
}
