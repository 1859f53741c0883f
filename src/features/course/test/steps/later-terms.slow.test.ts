/** A picture does not use a term before its lesson has introduced it. */
import { createElement } from 'react';
import { expect, it } from 'vitest';
import { coursePage, good, placeOf } from '../../../../../test/support/app/course.ts';
import { markup } from '../../../../../test/support/app/render.ts';
import { newStorage } from '../../../../../test/support/app/storage.ts';
import { GraphView } from '../../../../app/board/graph/graph-view.tsx';
import { SlotsView } from '../../../../app/board/slots/slots-view.tsx';
import { treeForBeat } from '../../../../app/board/tree/use-beat-tree.ts';
import { listLaterTerms } from '../../lessons/ui/later-terms.ts';
import { openStep } from '../../lessons/ui/lesson-actions.ts';
import { path } from '../../path/ui/built-in.ts';

const ROOM = { width: 892, height: 572, font: 22 };

/** The board at the end of a beat, and the focus that the page gives it. */
async function openBeat(lesson: string, id: number, beat: number) {
  newStorage();
  const outline = path.find((other) => other.id === lesson);
  const step = outline.steps.findIndex((other) => other.id === id) + 1;
  const page = coursePage();
  const open = good(await openStep(page, { ...placeOf(outline, step), cue: { step, beat } }));
  const { board } = await page.engine.frame(open.clip.to);
  return { board, focus: { ...open.clip.focus, laterTerms: listLaterTerms(open) } };
}

it('counts confirmations only from the beat that explains them', async () => {
  const hasCount = async (id: number, beat: number) => {
    const { board, focus } = await openBeat('longest-chain', id, beat);
    const tree = treeForBeat(board, focus);
    return tree.progress !== undefined || tree.brackets.some(({ isSecret }) => !isSecret);
  };
  expect([await hasCount(2, 1), await hasCount(3, 1), await hasCount(3, 2)]).toEqual([false, false, true]);
});

it.each([
  ['how-deep', 9, false],
  ['how-deep', 10, true],
  ['grows-not-final', 2, false],
  ['grows-not-final', 3, true],
])('step %s/%i counts towards finality: %s', async (lesson, id, hasCount) => {
  const { board, focus } = await openBeat(lesson, id, 1);
  expect(treeForBeat(board, focus).progress !== undefined).toBe(hasCount);
});

it('draws epochs and their links only once the lesson has them', async () => {
  const { board, focus } = await openBeat('grows-not-final', 2, 2);
  const opening = await openBeat('grows-not-final', 9, 1);
  const view = createElement(SlotsView, { board, epochs: board.epochs, room: ROOM });
  const partsOf = (html: string) => [html.includes('class="epoch '), html.includes('4 of 4')];
  expect(partsOf(await markup(view, { focus: opening.focus }))).toEqual([false, false]);
  expect(partsOf(await markup(view, { focus }))).toEqual([true, true]);
});

it('calls nothing final or tentative before the lesson has checkpoints', async () => {
  const { board, focus } = await openBeat('grows-not-final', 2, 2);
  const opening = await openBeat('grows-not-final', 9, 1);
  const view = createElement(SlotsView, { board, epochs: board.epochs, room: ROOM });
  const hasTerm = (html: string) => />[^<]*(final|tentative)[^<]*<\/text>/.test(html);
  expect(hasTerm(await markup(view, { focus: opening.focus }))).toBe(false);
  expect(hasTerm(await markup(view, { focus }))).toBe(true);
});

it.each([
  [9, 2],
  [10, 3],
])('step %i on Mysticeti has %i tags, because certificates come last', async (id, count) => {
  const { board, focus } = await openBeat('votes-that-nobody-sends', id, 1);
  const html = await markup(createElement(GraphView, { board, room: ROOM }), { focus });
  expect(html.match(/class="graph-tag"/g)).toHaveLength(count);
});
