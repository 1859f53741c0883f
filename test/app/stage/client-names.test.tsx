/** A long list of clients shows their names, and counts those who share the last figure. */
import { expect, it } from 'vitest';
import { Clients, clientLines } from '../../../src/app/stage/glyphs/client.tsx';
import { stageLayout } from '../../../src/app/widgets/geometry/geometry.ts';
import { markup } from '../../support/app/render.ts';
import { sandbox } from '../../support/app/sandbox.ts';

it('writes no id on a figure', async () => {
  const page = await sandbox('pbft-log');
  for (let payments = 0; payments < 4; payments++) await page.act([{ do: 'pay' }]);
  await page.play(1);
  const { frame } = page.now();
  const layout = stageLayout(4, frame.clients.length, 390, 300);
  const html = await markup(
    <svg aria-hidden="true">
      <Clients frame={frame} layout={layout} selected={null} isQuiet />
    </svg>,
  );
  const faces = [...html.matchAll(/<text y="4">(.*?)</g)].map(([, face]) => face);
  expect(faces).toEqual(['Ali', 'Tom', '+3']);
});

it('names the client that waits, if there is no room for those that are done', async () => {
  const page = await sandbox('pbft-log');
  await page.play();
  await page.act([{ do: 'pay' }]);
  await page.act([{ do: 'pay' }]);
  await page.play();
  await page.act([{ do: 'pay' }]);
  await page.play(1);
  const { frame } = page.now();
  const tones = (rows) => clientLines(frame, rows).map(({ tone }) => tone);
  expect([tones(3), tones(1)]).toEqual([
    ['plain', 'muted'],
    ['muted', 'plain'],
  ]);
});
