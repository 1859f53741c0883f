/**
 * States as lecture notes and exams print them. The texts are model-written, and their meanings
 * model-labelled. Each is read as it was meant, or refused with its line.
 */
import { describe, expect, it } from 'vitest';
import { parseSituation, readSituation } from '../../service/ask.ts';
import texts from './exam-texts.json';

it.each(texts.filter(({ means }) => means))('reads $id', async ({ protocol, text, means }) => {
  const meant = await parseSituation(means.join('\n'), protocol);
  expect(meant.ok).toBe(true);
  expect(await parseSituation(text, protocol)).toEqual(meant);
});

it.each(texts.filter(({ means }) => !means))('refuses $id', async ({ protocol, text, refusedAt }) => {
  expect((await parseSituation(text, protocol)).problem).toMatch(new RegExp(`, at line ${refusedAt}$`));
});

describe('words that do not go into the table', () => {
  it.each([
    ['raft', 'Question 3\nS1: 1\nS2: 1\nS3: 1', 'Question 3'],
    ['raft', 'S1 (backup): 1\nS2: 1\nS3: 1', 'backup'],
    ['raft', 'S1: 1 // was slow\nS2: 1\nS3: 1', 'was slow'],
    ['pbft', 'Replicas:\nR0: lies\nR1:\nR2:\nR3:', 'Replicas:'],
    ['pbft', 'R0: Byzantine, sends two values\nR1:\nR2:\nR3:', 'sends two values'],
  ])('are named: %s, %j', async (protocol, text, words) => {
    const { situation, remarks } = (await readSituation(text, protocol)).value;
    expect(situation.rows).toHaveLength(protocol === 'raft' ? 3 : 4);
    expect(remarks).toEqual([expect.stringContaining(words)]);
  });

  it('a current term is no server', async () => {
    const { value } = await parseSituation('S1: 1 2\nS2: 1\nS3: 1\nCurrent term: 3', 'raft');
    expect(value).toMatchObject({ rows: [['1', '2'], ['1'], ['1']], details: { term: ['3', '3', '3'] } });
  });

  it('a named primary leads', async () => {
    const text = 'R0: pre-prepared A\nR1:\nR2:\nR3: faulty primary';
    expect((await parseSituation(text, 'pbft')).value.details.leads).toEqual(['', '', '', '0']);
    expect((await parseSituation(`${text} of view 3`, 'pbft')).value.rows[3][0]).toBe('lies');
  });
});
