/** A lesson can name the log of any protocol that keeps one. */
import { expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { logIds } from '../../../../../test/support/runs/budget.ts';
import { oneTransfer } from '../../../../core/scenario/planted.ts';

function play(id, lines, more = {}) {
  const scenario = JSON.stringify({ version: 1, id: 'log', protocol: { id, replicas: 4 }, ...more });
  return playLessonText(['# T', '## S', `scenario: ${scenario}`, ...lines, 'say: A.'].join('\n'));
}

it.each(logIds)('%s has an empty log, and then one with the payment', async (id) => {
  const lines = [
    'check: log of R1 = nothing',
    'until: balance of account 1 at R1 = 75',
    'check: log of R1 = "A" or log of R1 = "no-op (term 1), A (term 1)"',
  ];
  expect(await play(id, lines, { workload: oneTransfer })).toHaveLength(1);
});

it('an entry keeps its term under a later leader, and an empty slot has none', async () => {
  const lines = [
    'until: balance of account 1 at R1 = 75',
    'do: time out R1',
    'until: term of slot 3 at R1 = 2',
    'check: term of slot 2 at R1 = 1 and term of slot 4 at R1 = nothing',
  ];
  expect(await play('raft', lines, { workload: oneTransfer })).toHaveLength(1);
});

it('a protocol with inputs has no log', async () => {
  await expect(play('generals', ['check: log of R1 = nothing'])).rejects.toThrow('a log');
});
