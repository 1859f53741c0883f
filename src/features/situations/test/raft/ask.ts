/** Asks about Raft logs as the page does, with the real engine, or asks the solver alone. */

import { solver } from '../../protocols/raft/solver.ts';
import { askSituation } from '../../service/ask.ts';
import { confirmClaim } from '../../service/confirm.ts';

export const splitLog = (log) => log.match(/\S+/g)?.map((term) => (term === '-' ? '' : term)) ?? [];

/** Takes logs, or a text such as "1 2 t3 c1; 1 ? down", where t3 is a current term and c1 a commit index. */
export function situationOf(logs, bugs = []) {
  const lines = typeof logs === 'string' ? logs.split(';').map(splitLog) : logs;
  const words = lines.map((log) => [...log].map(String));
  const detail = (letter) => words.map((row) => row.find((word) => word[0] === letter)?.slice(1) ?? '');
  return {
    protocol: 'raft',
    rows: words.map((row) => row.filter((word) => !/^([tc].+|down)$/.test(word))),
    details: { term: detail('t'), commit: detail('c') },
    down: [...words.keys()].filter((row) => words[row].includes('down')),
    bugs,
  };
}

/** The claim of the solver, after the real replicas have played its script. */
export async function confirm(logs, claim, ...bugs) {
  return await confirmClaim(situationOf(logs, bugs), claim);
}

export async function ask(logs, ...bugs) {
  const asked = await askSituation(situationOf(logs, bugs));
  if (!asked.ok) throw new Error(asked.problem);
  return { ...asked.value.report, answer: asked.value.answer };
}

export function solve(logs, ...bugs) {
  return solver.solve(situationOf(logs, bugs), () => undefined);
}

/** Each entry with the solver's answer to "Can it still be lost?". */
export function losses(logs) {
  return solve(logs)
    .questions.filter(({ topic }) => topic === 'loss')
    .map(({ id, places: [{ row, column }], solve }) => ({
      id,
      column,
      term: logs[row][column],
      answer: solve().answer,
    }));
}
