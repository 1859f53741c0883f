/** The network as it is, and in a local view, where cuts and delays are not known. */
import { expect, it } from 'vitest';
import { NetworkTab } from '../../../src/app/inspector/network/network-tab.tsx';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { markup, runInfo, textOf } from '../../support/app/render.ts';

it('what is true is told', async () => {
  const text = textOf(await markup(<NetworkTab />));
  expect(text).toContain('no link');
  expect(text).toContain('unless its link');
});

it('regions are named with those who are in them', async () => {
  const delay = { min: 45, max: 45 };
  const regions = [
    { name: 'Frankfurt', replicas: [0, 1], clients: [0], to: { Tokyo: delay } },
    { name: 'Tokyo', replicas: [2, 3], clients: [], to: {} },
  ];
  const text = textOf(await markup(<NetworkTab />, { info: await runInfo({ regions }) }));
  expect(text).toContain('Frankfurt: R0, R1, c0; Tokyo: R2, R3.');
});

it('from a seat nothing is said of links: cut, slow and silent look alike there', async () => {
  const text = textOf(await markup(<NetworkTab />, { frame: { ...scriptedFrame(16), viewer: 2 } }));
  expect(text).toContain('R2 cannot know');
  expect(text).not.toMatch(/cut\.|unless its link/);
});
