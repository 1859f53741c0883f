/** What must hold for every practice question, whatever its protocol. */
import { deepStrictEqual, ok } from 'node:assert';
import type { PracticeDecision } from '../../model/round.ts';
import { readScreen } from './screen.ts';

export function unwrap(checked) {
  ok(checked.ok, checked.problem);
  return checked.value;
}

/** The pack's solver sees only the screen, and must come to the key. */
export async function checkQuestion(protocol: string, question: PracticeDecision): Promise<void> {
  const { solve } = await import(`../${protocol}/solve.ts`);
  const { shown, prompt, choices, key } = question;
  const labels = choices.map(({ text }) => text);
  const where = JSON.stringify({ ...question, session: null });
  const [action, part = ''] = solve(readScreen({ ...shown, earlier: [], timers: [] }, prompt, labels));
  ok(choices[key].action === action && labels[key].includes(part), `${action} ${part}: ${where}`);
  ok(!prompt.includes('no-op'), where);
  ok(labels.length > 1 && new Set(labels).size === labels.length, where);
  deepStrictEqual(
    choices.filter(({ breaks }) => !breaks?.source),
    [choices[key]],
  );
  ok(!/undefined|NaN|[0-9a-f]{64}/.test(where), where);
}

/** The pack's second solver reads only the tables and the prompt. */
export async function checkStateQuestion(protocol: string, question): Promise<void> {
  const { solvers } = await import(`../${protocol}/solve-state.ts`);
  const { topic, tables, prompt, choices, key, reasons } = question;
  const where = JSON.stringify({ ...question, reasons: reasons.map(({ text }) => text) });
  ok(new Set(choices.map(({ text }) => text)).size === 4 && !/undefined|NaN/.test(where), where);
  ok(choices.some(({ mistake }) => mistake) && !choices[key].mistake, where);
  const answers = tables.map(({ rows, columns }, index) => {
    const cells = rows.map((row) => row.cells.map(({ text }) => text));
    // A state can occur exactly if the key has a run that leads to it.
    return topic === 'reachable' ? 'run' in reasons[index] : solvers[topic](cells, prompt, columns);
  });
  const expected = tables.length === 1 ? answers[0] : ['1', '2'].filter((_, index) => answers[index]);
  const named = choices[key].text.replace('Both', '1 2').match(/\d+|\b[ABC]\b|new/g) ?? [];
  deepStrictEqual(named, expected.map(String), where);
}

/** All lists with this many of the members. */
export function listSubsets(members, size: number) {
  if (size === 0) return [[]];
  return members.flatMap((first, at) =>
    listSubsets(members.slice(at + 1), size - 1).map((rest) => [first, ...rest]),
  );
}
