/** In real runs, a bubble has room for its picture between the seats and the payments. */
import { expect, it } from 'vitest';
import { createLetterLookup } from '../../../src/app/format/values.ts';
import { computeFences, computeSides } from '../../../src/app/stage/links/sides.ts';
import { fateMarks } from '../../../src/app/stage/messages/fates.ts';
import { arrangeBubble } from '../../../src/app/stage/reason/arrange.ts';
import { seatBoxes } from '../../../src/app/stage/reason/surroundings.ts';
import { withoutRepetition } from '../../../src/app/stage/reason/use-reason.ts';
import { gapTo, intersects } from '../../../src/app/widgets/geometry/boxes.ts';
import { pointAt } from '../../../src/app/widgets/geometry/curve.ts';
import { partitionOff } from '../../../src/session/frames/fault-tools.ts';
import { layOutWithList } from '../../support/app/payments.ts';
import { placeMarks } from '../../support/app/place-marks.ts';
import { sandbox } from '../../support/app/sandbox.ts';

const STAGES = [
  [700, 363],
  [650, 300],
];

it.each(['fork-two-colluders', 'lie-hidden-certificate'])('%s', async (id) => {
  const page = await sandbox(id);
  const cramped = [];
  for (let press = 0; press < 12; press++) {
    const isOver = (await page.play(1)) === 0;
    const { frame } = page.now();
    const { reason } = frame.narration;
    const shown = reason && !reason.isRoutine ? [withoutRepetition(reason), reason.quorums ?? []].flat() : [];
    for (const size of shown.length > 0 ? STAGES : []) {
      const layout = layOutWithList(frame, ...size);
      const telling = { frame, slot: 1, letters: createLetterLookup(frame), keepsVotes: true };
      const scene = { frame, layout, taken: seatBoxes(telling, layout, false), focus: null, time: frame.at };
      for (const one of shown) {
        const link = one.quorums ? 'Show the two quorums' : reason.quorums && 'Back';
        if (arrangeBubble(one, scene, link) === null)
          cramped.push(`${press} ${one.parts[0].form} in ${size}`);
      }
    }
    if (isOver) break;
  }
  expect(cramped).toEqual([]);
});

it('a bubble that opens by itself stays off a partition, its losses, the messages and the clients', async () => {
  const page = await sandbox('tendermint-first');
  await page.play(3);
  const split = { commands: [partitionOff([2, 3], page.now().frame)] };
  await page.press(page.engine.applyFault(page.now().frame.cursor, split));
  const { frame } = page.now();
  const layout = layOutWithList(frame, 1000, 363);
  const telling = { frame, slot: 1, letters: createLetterLookup(frame), keepsVotes: true };
  const scene = { frame, layout, taken: seatBoxes(telling, layout, false), focus: null, time: frame.at };
  const { box } = arrangeBubble(withoutRepetition(frame.narration.reason), scene);
  const [fence] = computeFences(computeSides(frame, layout), layout);
  const still = { styles: new Map(), letters: new Map(), selected: null };
  const places = [
    ...[0, 0.3, 0.5, 0.7, 1].map((share) => pointAt(fence, share)),
    ...fateMarks(scene, Number.POSITIVE_INFINITY),
    ...placeMarks({ ...scene, ...still }),
  ];
  expect(places.filter((at) => gapTo(box, at) === 0)).toEqual([]);
  expect(intersects(box, layout.clientLabel)).toBe(false);
});
