/** Collects all answers about a situation, and checks what each of them must carry. */
import { expect } from 'vitest';
import { solver } from '../../protocols/paxos/solver.ts';
import { confirmClaim } from '../../service/confirm.ts';

/** The solver's claims by keys such as `reachable`, `lose-X`, `commit-X` and `new-value`. */
export function listClaims(situation) {
  const { reachable, questions } = solver.solve(situation, () => undefined);
  const claims = { reachable };
  for (const { id, label, solve, fate } of questions) {
    claims[id] = solve();
    for (const [kind, question] of Object.entries(fate ?? {})) claims[`${kind}-${label}`] = question.solve();
  }
  for (const [id, { answer, groups, filled, script }] of Object.entries(claims)) {
    const where = `${id} in ${describeSituation(situation)}`;
    if (answer === 'no' && id !== 'reachable')
      expect(
        groups?.map(({ rows }) => rows.length > 0),
        where,
      ).toEqual([true, true]);
    if (script) expect(filled !== undefined, where).toBe(situation.rows.flat().includes('?'));
  }
  return claims;
}

/** The answer after the real replicas have played the claim's run. */
export async function confirm(situation, claim): Promise<string> {
  return (await confirmClaim(situation, claim)).answer;
}

export function describeSituation({ rows, down = [], bugs }): string {
  const lines = rows.map((row, id) => `${row.join(' ')}${down.includes(id) ? ' down' : ''}`);
  return `${lines.join('; ')} ${bugs}`;
}
