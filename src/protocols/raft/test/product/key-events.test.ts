/** The caption tells the events that Raft exists for, and the stage gets their reasons. */
import { expect, it } from 'vitest';
import { narrated } from '../../../../../test/support/app/narrated.ts';
import { findSource } from '../../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../../assembly/known.ts';

it('Figure 8 tells the refused vote, and how an old entry on a majority is overwritten', async () => {
  const { captions } = await narrated(findSource('raft-figure-8', known), 70);
  const keys = captions.flatMap(({ facts }) => facts.filter(({ isKey }) => isKey).map(({ code }) => code));
  expect([...new Set(keys)]).toEqual([
    'log-behind',
    'raft/old-term',
    'raft/deposed',
    'raft/store',
    'raft/committed',
  ]);
});

it('a commit during joint consensus counts the old members and the new ones', async () => {
  const { captions, engine } = await narrated(findSource('raft-joint-consensus', known), 12);
  const joint = captions.find(({ facts }) => facts[0]?.because?.case === 'joint');
  const { parts } = (await engine.frame(joint.to)).narration.reason;
  expect(parts).toMatchObject([
    { voters: [0, 1, 2], needed: 2, weights: [1, 1, 1, 0, 0] },
    { voters: [2, 3], needed: 2, weights: [0, 0, 1, 1, 1] },
    { relation: '=' },
  ]);
});
