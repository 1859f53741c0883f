/** A translated file's text has its language, and the page's own words stay English (WCAG 3.1.2). */

import type { ReactElement } from 'react';
import { expect, it } from 'vitest';
import { good } from '../../../../test/support/app/course.ts';
import { markup } from '../../../../test/support/app/render.ts';
import { CHALLENGE, COURSE, findWrongLanguages, LESSON } from '../../../../test/support/translated.ts';
import { createEngine } from '../../../engine/engine.ts';
import { parseLanguage } from '../../teaching/editor/model/places.ts';
import { asCourse, readCustom } from '../../teaching/sites/model/material.ts';
import { readChallenge } from '../challenges/model/challenge.ts';
import { Offers } from '../challenges/ui/act-menu.tsx';
import { challengeCalls } from '../challenges/ui/calls.ts';
import { Head } from '../challenges/ui/head.tsx';
import { Narration } from '../challenges/ui/task.tsx';
import { lessonCalls } from '../lessons/ui/calls.ts';
import { InboxPair } from '../lessons/ui/pair/inbox-pair.tsx';
import { PointFigure } from '../lessons/ui/point/point-figure.tsx';
import { Prose } from '../lessons/ui/prose.tsx';
import { Question } from '../lessons/ui/question.tsx';
import { StepText } from '../lessons/ui/step-text.tsx';
import { readCourse } from '../path/model/course.ts';
import { parseOutline } from '../path/model/path.ts';

const engine = createEngine();

async function expectLanguages(component: ReactElement): Promise<void> {
  const html = await markup(component);
  expect(html).toMatch(/\p{sc=Han}/u);
  expect(findWrongLanguages(html)).toEqual([]);
}

it.each(['asking', 'running', 'marked'])('a lesson that is %s', async (phase) => {
  const step = good(await lessonCalls(engine).lessonStep(LESSON, {}, 1));
  const place = {
    outline: parseOutline({ id: 'own', text: LESSON }),
    step: 1,
    cue: { step: 1 },
    ref: { lesson: 'own' },
  };
  const chosen = phase === 'asking' ? null : step.answers[1];
  const open = { place, step, steps: [step], beat: 1, line: 0, chosen, ran: chosen };
  await expectLanguages(
    <StepText open={open} isMarked={phase === 'marked'} reading={{ readOn: null }}>
      <Question open={open} onCue={() => {}} />
    </StepText>,
  );
});

it.each([
  ['at its start', [], undefined],
  ['with a hint', [], { hint: 0 }],
  ['with a sentence of the file', ['隔离'], undefined],
  ['with a sentence of the engine', ['欺骗'], undefined],
  ['that is solved', ['欺骗', '停止'], undefined],
])('a challenge %s', async (_, turns, aside) => {
  const challenge = readChallenge({ id: 'own', text: CHALLENGE });
  const standing = good(await challengeCalls(engine).playChallenge(CHALLENGE, undefined, turns));
  const game = { challenge, standing, turns, aside, hints: 0 };
  await expectLanguages(
    <Head game={game} scores={null}>
      <Narration game={game} naming={{ isAsked: false }} />
      <Offers offers={standing.offers} language={challenge.language} onTurn={() => {}} />
    </Head>,
  );
});

it('a refused action has a translated name and an English tooltip', async () => {
  const offer = { turn: '', replica: 0, label: '停止', choice: 'R1', refused: 'No move is left.' };
  await expectLanguages(<Offers offers={[offer]} language="zh" onTurn={() => {}} />);
});

it('a bold term keeps its language inside the element that has its English definition', async () => {
  await expectLanguages(<Prose text="票" terms={[{ word: '票', at: 0, title: 'vote' }]} language="zh" />);
});

const SCENE = `# 课
language: zh
## 步骤
scenario: first-light
let: before = number of who is up
do: crash R2, R3
until: 150 ms pass`;

it.each([
  '在线: {who is up} < {quorum}',
  '在线: {number of who is up} 个 < 需要: {quorum} 个',
  '之前: {before} 个 becomes 现在: {number of who is up} 个',
  '在线: {who is up} avoids 离线: {who is down}',
])('a recorded reason and the point "%s"', async (relation) => {
  const text = `${SCENE}\npoint: why R0 waits\npoint: ${relation}\npoint: so 等待\nsay: 说明`;
  const { shot } = good(await lessonCalls(engine).lessonStep(text, {}, 1));
  await expectLanguages(<PointFigure point={shot.point} />);
});

it.each(['步骤', 'previous run', 'previous run | 左 | 右'])('the labels of "beside: %s"', async (line) => {
  const text = `${SCENE}\nsay: 说明\n## 比较\nscenario: first-light\nview: R1\nbeside: ${line}\nsay: 说明`;
  const { compared, title, ownTitle, language } = good(await lessonCalls(engine).lessonStep(text, {}, 2)).shot
    .beside;
  const html = await markup(<InboxPair compared={compared} labels={[title, ownTitle]} language={language} />);
  expect(findWrongLanguages(html)).toEqual([]);
});

it.each([
  ['a translated course', COURSE, 'zh'],
  ['an English course with translated items', COURSE.replace('language: zh\n', ''), undefined],
  ['the package of one lesson', asCourse(readCustom(LESSON, []).material), 'zh'],
])('the first page of %s', (_, text, language) => {
  expect(readCourse(text).language).toBe(language);
  expect(parseLanguage(text)).toBe(language);
});
