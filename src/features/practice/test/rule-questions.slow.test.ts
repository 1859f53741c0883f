/** Questions about a changed rule cannot be guessed, and their keys agree with the proofs. */

import { describe, expect, it } from 'vitest';
import { loadProof } from '../../../assembly/on-demand/proof.ts';
import { packs } from '../../../assembly/protocols.ts';
import { findResult } from '../../../core/proof/results.ts';
import { served as withProof } from '../../proofs/protocols/served.ts';
import { served as withSituations } from '../../situations/protocols/served.ts';
import { served } from '../protocols/served.ts';
import { loadExam } from '../service/protocols.ts';
import { drawQuiz } from '../service/quiz.ts';
import { outcomeTexts, STILL_PROVED } from '../text/questions.ts';

const { harmless, stall } = outcomeTexts(true);
const examined = await Promise.all(
  packs
    .filter((pack) => served.includes(pack.definition.id))
    .map(async (pack) => ({ pack, id: pack.definition.id, ...(await loadExam(pack.definition.id)) })),
);

async function draw(protocol: string, seed: number, count: number) {
  return (await drawQuiz({ protocol, seed, count, kind: 'rule' })).value.questions;
}

function answerOf({ choices, key }): string {
  return choices[key].text;
}

function bestGuess(answers: readonly unknown[]): number {
  const counts = [...new Set(answers)].map((guess) => answers.filter((answer) => answer === guess).length);
  return Math.max(...counts) / answers.length;
}

describe.each(examined)('$id', ({ id, pack, changes }) => {
  // A mixed quiz of the default length has three such questions.
  const drawMany = async () =>
    (await Promise.all(Array.from({ length: 100 }, (_, seed) => draw(id, seed, 3)))).flat();

  it('favours no position', async () => {
    expect(bestGuess((await drawMany()).map(({ key }) => key))).toBeLessThan(1 / 3);
  });

  it.runIf(withSituations.includes(id))('has all four outcomes, and favours none', async () => {
    const answers = (await drawMany()).map(answerOf);
    expect(new Set(answers).size).toBe(4);
    expect(bestGuess(answers)).toBeLessThan(0.35);
  });

  it('tells the story of each run that it links to', async () => {
    const linked = (await draw(id, 1, 200)).flatMap(({ reasons }) => reasons).filter(({ run }) => run);
    expect(linked.length).toBeGreaterThan(3);
    for (const { text, run } of linked)
      expect(text).toContain(pack.plantedBugs.find((bug) => bug.id === run).story.at(-1));
  });

  it.runIf(withProof.includes(id))(
    'cites the proof just where it holds, and never calls such a change unsafe',
    async () => {
      const proof = await loadProof(id);
      const questions = await draw(id, 1, 200);
      const proved = questions.filter(
        ({ topic }) => findResult(proof, [changes[topic].bug ?? topic])?.result === 'proved',
      );
      expect(proved).not.toEqual([]);
      expect(questions.filter(({ reasons }) => reasons.some(({ text }) => text === STILL_PROVED))).toEqual(
        proved,
      );
      for (const question of proved) expect([harmless, stall], question.topic).toContain(answerOf(question));
    },
  );
});
