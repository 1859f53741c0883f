/** The guide from the first press to the last, on the real engine: what it concludes is what happened. */
import { expect, it } from 'vitest';
import { CHAPTERS, guideLabel, guideWords } from '../../src/course/guide/text/guide.ts';
import { withOneFewer } from '../../src/course/guide/ui/camps.ts';
import { openChapter, press, stepBack, type Walk } from '../../src/course/guide/ui/walk.ts';
import { GUIDED } from '../../src/course/path/model/path.ts';
import { coursePage, expectShort, good } from '../support/app/course.ts';
import { goldenWords } from '../support/golden-words.ts';

const says = goldenWords();
const ref = { lesson: GUIDED.id };

async function walked(replicas: number) {
  const page = coursePage();
  let walk = good(await openChapter(page, { ...ref, replicas }, 1));
  const steps = [walk];
  while (walk.act !== null && steps.length < 50) {
    walk = await press(page, walk);
    steps.push(walk);
  }
  const saying = (kind: Walk['said']['kind']) => steps.find(({ said }) => said.kind === kind);
  return { steps, saying, frame: page.store.getState().frame };
}

const votersOf = (step: Walk | undefined) => step?.split?.camps.map(({ voters }) => voters.join(''));

it('leads from the first payment over silent replicas to the liars', async () => {
  const { steps, saying, frame } = await walked(4);
  for (const { chapter, said, act } of steps) {
    const { caption, asks = '' } = guideWords(said);
    says(`${chapter} | ${caption.join(' ')} | ${asks} | ${act && guideLabel(act)}`);
  }
  expect(votersOf(saying('too-few-votes'))).toEqual(['023', '01']);
  expect(votersOf(saying('one-fewer'))).toEqual(['02', '01']);
  expect(votersOf(saying('disagreement'))).toEqual(['012', '013']);
  expect(frame?.broken).toMatchObject({ property: 'agreement', replicas: [3, 2] });
});

it.each([
  [4, 2, 2],
  [5, 2, 3],
  [6, 2, 2],
  [7, 3, 3],
])('with %i replicas, %i crashes stop the payments and %i liars fork them', async (replicas, down, liars) => {
  const { steps, saying } = await walked(replicas);
  expect(saying('crashes-over')?.said).toMatchObject({ down });
  expect(steps.at(-1)?.said).toMatchObject({ kind: 'disagreement', liars });
  expect([...new Set(steps.map(({ chapter }) => chapter))]).toEqual(CHAPTERS.map((_, at) => at + 1));
  // One replica less makes a difference only if it tolerates fewer faults.
  expect(saying('one-fewer') !== undefined).toBe(replicas % 3 === 1);
  for (const { said } of steps) expectShort(guideWords(said).caption);
});

it('opens at a chapter, and goes back over the act that began it', async () => {
  const page = coursePage();
  const third = good(await openChapter(page, ref, 3));
  expect(third.said).toMatchObject({ kind: 'lie-begins', liars: [0] });
  const before = good(await stepBack(page, third));
  expect([before.chapter, before.said.kind]).toEqual([2, 'crashes-over']);
  expect((await press(page, before)).said).toEqual(third.said);
  expect(page.store.getState().speed).toBe(1);
  expect(await openChapter(page, { ...ref, replicas: 64 }, 1)).toHaveProperty('problem');
});

it('finds no honest replica in both groups of one replica fewer, whatever f is', () => {
  for (const faults of [1, 2, 3, 5]) {
    const camps = ['A', 'B'].map((letter) => ({ letter, digest: letter, name: letter, voters: [] }));
    const needed = 2 * faults + 1;
    const split = { replicas: 3 * faults + 1, slot: 1, camps, needed, vote: 'VOTE', liars: [] };
    const { camps: two, ...fewer } = withOneFewer(split, faults);
    const [one, other] = two.map(({ voters }) => voters);
    expect([one?.length, other?.length]).toEqual([fewer.needed, fewer.needed]);
    expect(one?.filter((id) => other?.includes(id))).toEqual(fewer.liars);
    expect(new Set([...(one ?? []), ...(other ?? [])]).size).toBe(fewer.replicas);
  }
});
