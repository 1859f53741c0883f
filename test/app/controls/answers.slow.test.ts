/** What the page answers to single faults. fault-table.slow.test.ts crosses them with all protocols. */

import { describe, expect, it } from 'vitest';
import { collusionCommands } from '../../../src/app/controls/faults/collusion.ts';
import { createStride } from '../../../src/app/store/playback/playback-controller.ts';
import { firstScenarios, sandbox } from '../../support/app/sandbox.ts';

const bothWays = (from: number, to: number) => [
  { do: 'cut', from, to },
  { do: 'cut', from: to, to: from },
];

describe.each(firstScenarios)('a fault at the start of %s', (id) => {
  it('holds back the first message of R0, through Undo, Redo and a link', async () => {
    const page = await sandbox(id);
    const sentBy = (replica: number): number =>
      page.now().frame.inFlight.filter(({ from, idle }) => from === replica && !idle).length;
    const opening = { cursor: page.now().frame.cursor, sent: sentBy(0) };
    await page.act(page.menu(0, 'silent'));
    const { frame, info } = page.now();
    expect([sentBy(0), page.caption().words.slice(0, 2)]).toEqual([0, 'R0']);
    await page.press(page.engine.undo());
    expect({ cursor: page.now().frame.cursor, sent: sentBy(0) }).toEqual(opening);
    await page.press(page.engine.redo());
    expect([page.now().frame.cursor, sentBy(0)]).toEqual([frame.cursor, 0]);
    await page.press(page.engine.open({ kind: 'json', value: info.session }, 'inline', frame.cursor));
    expect(sentBy(0)).toBe(0);
    await page.press(page.engine.undo());
    expect({ cursor: page.now().frame.cursor, sent: sentBy(0) }).toEqual(opening);
  });
});

it.each([
  [
    [1, 2, 3],
    ['R0 is cut off', '6 links'],
  ],
  [
    [1, 2],
    ['4 links', 'R0 ↔ R1', 'R0 ↔ R2'],
  ],
])('the caption tells a whole stroke across the links from R0 to %j', async (others, named) => {
  const page = await sandbox('first-light');
  await page.act(others.flatMap((other) => bothWays(0, other)));
  for (const words of named) expect(page.caption().words).toContain(words);
});

it('two liars of four fork the first scenario, with a second payment that the caption names', async () => {
  const page = await sandbox('first-light');
  await page.choose(0, 'conspiracy');
  expect(page.caption().words).toMatch(/R0 and R1 .* second payment/);
  await page.play();
  expect(page.now().frame.broken).toMatchObject({ property: 'agreement', slot: 1 });
});

it('the caption sends the reader to a violated step of the proof, which raises no alarm', async () => {
  const page = await sandbox('first-light');
  await page.act(collusionCommands([0, 1], page.now().frame));
  await page.play();
  const { frame } = page.now();
  expect([frame.broken, frame.violated]).toEqual([undefined, 'certificates']);
  expect(page.caption().words).toMatch(/proof.*Verdicts/);
});

it.each(['crash', 'pause'])('Play at full speed also says why the run rests after a %s', async (fault) => {
  const page = await sandbox('first-light');
  await page.act(page.menu(0, fault));
  const stride = createStride(page.engine);
  for (let before = -1; page.now().frame.cursor > before;) {
    before = page.now().frame.cursor;
    await page.press(stride(before, page.now().info.length));
  }
  expect([page.caption().said.kind, page.now().frame.clients[0]?.accepted]).toEqual(['rests', 1]);
  expect(page.now().frame.at).toBeLessThan(5_000_000);
});
