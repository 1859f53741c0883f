/** The votes that a replica holds while it changes views, in the protocol's own words. */
import { expect, it } from 'vitest';
import { VoteGrid } from '../../../src/app/inspector/replica/vote-grid.tsx';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { markup, textOf } from '../../support/app/render.ts';
import { sandbox } from '../../support/app/sandbox.ts';

it('names the votes and the view as the protocol does', async () => {
  const frame = scriptedFrame(16);
  const ring = {
    label: 'VOTE',
    hue: 'change',
    segments: [],
    proposer: null,
    count: 1,
    threshold: 2,
  } as const;
  const replicas = frame.replicas.map((replica) => ({
    ...replica,
    glyph: replica.glyph && { ...replica.glyph, viewWord: 'term', change: { target: 3, ring } },
  }));
  const text = textOf(await markup(<VoteGrid frame={{ ...frame, replicas }} replica={0} />));
  expect(text).toMatch(/term 3.*1 of 2 VOTEs/);
  expect(text).not.toContain('VIEW-CHANGE');
});

it('names the value of a slot by its letter, even without a rival', async () => {
  const page = await sandbox('pbft-log');
  await page.play(3);
  const { frame } = page.now();
  const html = await markup(<VoteGrid frame={frame} replica={0} />, { frame });
  expect([...html.matchAll(/class="value-chip"[^>]*>(\w+)</g)].map(([, letter]) => letter)).toEqual(['A']);
});
