/** The bubble of a reason: what it draws, where it stands, and when it is shown. */
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { byFocus, uncoveredMarks } from '../../../src/app/stage/messages/in-focus.ts';
import { arrangeBubble } from '../../../src/app/stage/reason/arrange.ts';
import { FORBIDDEN, placeBubble } from '../../../src/app/stage/reason/place.ts';
import { selectReasonSource, withoutRepetition } from '../../../src/app/stage/reason/use-reason.ts';
import { initialState } from '../../../src/app/store/state/state.ts';
import { boxAround, gapTo, intersects } from '../../../src/app/widgets/geometry/boxes.ts';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { markKey } from '../../../src/session/frames/step-focus.ts';
import { textOf } from '../../support/app/render.ts';
import { PARTS, reasonWith } from '../../support/reasons.ts';

const LAPTOP = [700, 363];
const PHONE = [372, 274, 0, true];

function sceneOf(count, size = LAPTOP, changes = {}) {
  const replicas = Array.from({ length: count }, (_, id) => ({
    id,
    status: 'up',
    behaviour: 'honest',
    glyph: null,
  }));
  const frame = { replicas, clients: [{ id: 'c0' }], inFlight: [], fates: [], cuts: [], contested: [] };
  const layout = stageLayout(count, 1, ...size);
  return { frame, layout, taken: [], focus: null, time: 0, stepped: false, ...changes };
}

function drawn(reason) {
  return renderToStaticMarkup(
    <g>{arrangeBubble(reason, sceneOf(4, LAPTOP, { isAsked: true })).content.node}</g>,
  );
}

function countOf(markup, className) {
  return markup.split(className).length - 1;
}

describe('the picture', () => {
  it('shows both sides of a comparison in the colours of their values', () => {
    const markup = drawn(reasonWith([PARTS.comparison]));
    expect(textOf(markup)).toMatch(/B.*round 1.*≠.*A.*round 0.*R1 prevotes B/);
    expect(markup).toMatch(/valueB.*lucide-lock.*valueA/);
  });

  it('strikes through the before of a change, and nothing else', () => {
    expect(drawn(reasonWith([PARTS.change]))).toMatch(/reason-past.*>A<.*reason-strike.*>B</);
    expect(countOf(drawn(reasonWith([PARTS.change])), 'reason-strike')).toBe(1);
  });

  it('leaves the seats of missing votes empty, and makes a bar of many or weighted votes', () => {
    const failed = drawn(reasonWith([PARTS.failedCount]));
    expect([countOf(failed, 'is-heard'), countOf(failed, 'is-none')]).toEqual([1, 2]);
    expect(drawn(reasonWith([PARTS.largeCount]))).toMatch(/quorum-bar.*43 of 43/);
    expect(drawn(reasonWith([PARTS.weightedCount]))).toMatch(/quorum-bar.*weight 6 of 7/);
  });

  it('folds many reports, and never the chosen one', () => {
    const markup = drawn(reasonWith([PARTS.manyReports]));
    expect(countOf(markup, 'reason-chosen')).toBe(1);
    expect(textOf(markup)).toMatch(/R10 A.*9 other reports/);
  });

  it('names the cause of a missing message only if it is known', () => {
    expect(textOf(drawn(reasonWith([PARTS.wait])))).toMatch(/R1 .*dropped.*R2 crashed/);
    expect(textOf(drawn(reasonWith([PARTS.localWait])))).toMatch(/R1 and R2 not received/);
  });

  it('shows what a replica waits for below what it has done', () => {
    const wait = reasonWith([PARTS.localWait]);
    expect(drawn(reasonWith([PARTS.change], { wait }))).toMatch(/reason-strike.*vote-seat is-none/);
  });

  it('leaves the outcome to the caption, and the votes for a lock to the seats', () => {
    const reason = withoutRepetition(reasonWith([PARTS.largeCount, PARTS.change]));
    expect(reason).toMatchObject({ parts: [PARTS.change], outcome: '' });
  });

  it('shows just the sentence of a step without a recorded reason', () => {
    expect(textOf(drawn(reasonWith([], { outcome: 'R1 stores it.' })))).toBe('R1 stores it.');
  });
});

describe('the place', () => {
  const stages = [4, 7, 16].flatMap((count) => [
    [count, LAPTOP],
    [count, PHONE],
  ]);

  it.each(stages)('with %i replicas in %j, every form is whole and covers no replica', (count, size) => {
    const scene = sceneOf(count, size);
    const { replicas, level, width, height } = scene.layout;
    for (const [index, [name, part]] of Object.entries(PARTS).entries()) {
      const { box, content } = arrangeBubble(reasonWith([part], { replica: index % count }), scene);
      expect(renderToStaticMarkup(<g>{content.node}</g>), name).toContain('reason-rule');
      expect(Math.min(...replicas.map((at) => gapTo(box, at))), name).toBeGreaterThan(level.glyph / 2);
      expect(Math.min(box.left, box.top, width - box.right, height - box.bottom), name).toBeGreaterThan(0);
    }
  });

  it.each(stages)('with %i replicas in %j, two quorums are whole beside their link', (count, size) => {
    const all = Array.from({ length: count }, (_, id) => id);
    const quorum = count - Math.floor((count - 1) / 3);
    const shared = all.slice(count - quorum, quorum);
    const part = {
      form: 'quorums',
      first: {
        label: 'PREPARE votes in view 0',
        value: PARTS.change.after.value,
        members: all.slice(0, quorum),
      },
      second: { label: 'Reports for slot 1', members: all.slice(-quorum) },
      shared,
      liars: shared.slice(0, 1),
    };
    const reason = reasonWith([part], { outcome: 'R2 is in both, so the new leader hears of A' });
    const { content, tip } = arrangeBubble(reason, sceneOf(count, size), 'Back');
    expect(renderToStaticMarkup(<g>{content.node}</g>)).toMatch(/is-first.*reason-shared.*is-second/);
    expect(tip).toBeNull();
  });

  it('shortens a chain before it leaves out the test', () => {
    const log = [2, 3, 4].map((epoch) => ({ value: null, note: `${epoch}` }));
    const left = { label: 'Its new block', value: null, note: 'epoch 5' };
    const right = { label: 'Longest notarised chain', log, note: 'length 3' };
    const reason = reasonWith([{ form: 'comparison', left, relation: 'extends', right }], { replica: 4 });
    const { content } = arrangeBubble(reason, sceneOf(7, [590, 362]));
    const text = textOf(renderToStaticMarkup(<g>{content.node}</g>));
    expect(text).toMatch(/extends.*chain 4 length 3/);
  });

  it('shows an outcome without its test only after a click', () => {
    const taken = [{ left: 0, top: 40, right: 700, bottom: 363 }];
    const arrange = (isAsked) =>
      arrangeBubble(reasonWith([PARTS.reports]), sceneOf(4, LAPTOP, { taken, isAsked }));
    expect([arrange(false), arrange(true)]).toEqual([null, expect.anything()]);
  });

  it('points at its replica', () => {
    const scene = sceneOf(4);
    for (const [replica, { x, y }] of scene.layout.replicas.entries()) {
      const { tip } = arrangeBubble(reasonWith([PARTS.change], { replica }), scene);
      expect(Math.hypot(tip.x - x, tip.y - y)).toBeCloseTo(scene.layout.level.glyph / 2 + 3);
    }
  });

  it.each([
    [4, PHONE],
    [16, LAPTOP],
    [64, LAPTOP],
  ])('with %i replicas in %j, it is the same for every replica', (count, size) => {
    const boxOf = (replica) =>
      arrangeBubble(reasonWith([PARTS.change], { replica }), sceneOf(count, size)).box;
    expect(boxOf(3)).toEqual(boxOf(0));
  });

  it('moves aside for a message, and gives up before it covers a button', () => {
    const speaker = { x: 200, y: 100 };
    const room = { left: 0, top: 0, right: 400, bottom: 200 };
    const place = (obstacles) =>
      placeBubble([{ width: 120, height: 120 }], {
        room,
        replicas: [speaker],
        reach: 30,
        speaker,
        fixedAt: null,
        obstacles,
      });
    const { box } = place([]);
    const message = boxAround({ x: box.left + 60, y: box.top + 60 }, 10);
    expect(intersects(place([{ box: message, cost: 20 }]).box, message)).toBe(false);
    expect(place([{ box: room, cost: FORBIDDEN }])).toBeNull();
  });

  it('keeps clear of the label of a replica that a lesson points at', () => {
    const scene = sceneOf(4, LAPTOP, { focus: { marks: { [markKey.endpoint(0)]: true } } });
    const { box } = arrangeBubble(reasonWith([PARTS.change], { replica: 0 }), scene);
    expect(intersects(box, scene.layout.labels[0])).toBe(false);
  });
});

describe('the rest of the stage', () => {
  const bubble = { box: boxAround({ x: 0, y: 0 }, 50), replica: 1, alike: [2] };

  it('leaves out covered messages, and the names of unrelated ones', () => {
    const ends = [
      [1, 0],
      [2, 0],
      [0, 1],
      [0, 3],
    ];
    const inFlight = ends.map(([from, to]) => ({ id: `${from}>${to}`, from, to }));
    const marks = inFlight.map(({ id }, index) => ({ id, name: 'VOTE', size: 12, x: 100 * index, y: 0 }));
    expect(uncoveredMarks(marks, bubble)).toEqual(marks.slice(1));
    expect(byFocus(marks, { frame: { inFlight }, bubble }).pale).toMatchObject([{ id: '0>3', name: null }]);
  });
});

describe('whose reason is shown', () => {
  const frame = { cursor: 5, narration: { facts: [], reason: reasonWith([]) } };
  const focusOn = (replica) => ({ cursor: 5, marks: { [markKey.endpoint(replica)]: true } });
  const clicked = { reasonChoice: { frame, replica: 3 } };

  it.each([
    ['after a move', {}, 'delivery'],
    ['after a routine move', { frame: { cursor: 5, narration: { reason: { isRoutine: true } } } }, null],
    ['after a click', clicked, 3],
    ['after a click and another move', { reasonChoice: { frame: { cursor: 4 }, replica: 3 } }, 'delivery'],
    ['after it was closed', { reasonChoice: { frame, replica: null } }, null],
    ['during a move', { mode: 'moving' }, null],
    ['during a clip', { landed: { cursor: 2 } }, null],
    ['while the run plays on', { mode: 'playing' }, null],
    ['with a fault tool', { ...clicked, activeTool: { tool: 'drop' } }, null],
    ['in a beat about its replica', { focus: focusOn(1) }, 'delivery'],
    ['in a beat about nothing', { focus: { cursor: 5, marks: {} } }, 'delivery'],
    ['in a beat about another replica', { focus: focusOn(2) }, null],
    ['after a click in that beat', { ...clicked, focus: focusOn(2) }, 3],
    ['while a question is open', { ...clicked, focus: focusOn(1), isAsking: true }, null],
  ])('%s', (_, changes, source) => {
    expect(
      selectReasonSource({ ...initialState({}), frame, landed: frame, mode: 'paused', ...changes }),
    ).toBe(source);
  });
});
