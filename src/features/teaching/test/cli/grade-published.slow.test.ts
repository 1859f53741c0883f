/** A submission that follows the published solution of its challenge gets a remark, and keeps its points. */
import { expect, it } from 'vitest';
import { challenges, handInOf } from '../../../../../test/support/challenges.ts';
import { gradeFiles } from '../../../../../test/support/grading.ts';
import { beginGame } from '../../../course/challenges/service/begin.ts';
import { runRehearsal } from '../../../course/challenges/service/play-solution.ts';
import { PUBLISHED } from '../../grading/model/remarks.ts';

async function gradeMoves(id: string, moves?: string[]) {
  const challenge = challenges.find((candidate) => candidate.id === id);
  const lines = moves?.map((text) => ({ key: 'move', text, line: 1, lines: [] })) ?? challenge.solution.lines;
  const game = await runRehearsal(await beginGame(challenge), { lines });
  const [row] = (await gradeFiles({ a: handInOf(game, { name: 'Ada' }) }, 'a', '--csv')).rows;
  return [row.points, row.remarks];
}

it.each(['stop-progress', 'break-with-one', 'harbour-bank', 'pay-twice'])(
  'the solution of %s',
  async (id) => {
    expect(await gradeMoves(id)).toEqual(['1', PUBLISHED]);
  },
);

it('another solution gets no remark', async () => {
  expect(await gradeMoves('stop-progress', ['R2: Crash', 'R3: Crash'])).toEqual(['1', '']);
});
