/** The captions tell what follows from a fault, and recall it only while it explains something. */
import { expect, it } from 'vitest';
import { tellStory } from '../../support/app/story.ts';

const crashLeader = { do: 'crash', replica: 0 };
const expire = (replica: number) => ({ do: 'expire', replica, timer: 'request' });
const loseCommits = (to: number[]) => ({ do: 'drop-all', type: 'COMMIT', view: 0, to });

it('follows a payment that one replica has decided into the next view', async () => {
  const { claims, captions } = await tellStory('first-light', 14, {
    2: [loseCommits([0, 1, 3])],
    4: [crashLeader],
  });
  expect(claims).toEqual(expect.arrayContaining(['left behind', 'already decided', 'kept value']));
  const takeover = captions.findIndex(({ facts }) => facts[0]?.kind === 'takeover');
  const later = captions.slice(takeover).flatMap(({ facts }) => facts.map(({ kind }) => kind));
  expect(later).not.toContain('missed');
});

it('does not call the others a quorum while two of them are left behind', async () => {
  const { claims } = await tellStory('first-light', 4, { 2: [loseCommits([1, 3])], 3: [crashLeader] });
  expect(claims).toContain('left behind');
  expect(claims).not.toContain('quorum of the others');
});

it.each([
  [1, true],
  [3, false],
])('leaves a replica out of the quorum only if its vote was not counted (%i)', async (presses, isLeftOut) => {
  const { claims } = await tellStory('first-light', 4, { [presses]: [{ do: 'crash', replica: 1 }] });
  expect(claims.includes('quorum of the others')).toBe(isLeftOut);
  expect(claims.includes('vote before a crash')).toBe(!isLeftOut);
});

it.each([
  [[2], true],
  [[2, 3], false],
])('says whether the forced timeouts of %j are too few', async (replicas, areTooFew) => {
  const { claims } = await tellStory('first-light', 5, { 2: replicas.map(expire) });
  expect(claims).toContain('forced timeout');
  expect(claims.includes('nobody follows')).toBe(areTooFew);
  expect(claims.includes('nobody has followed')).toBe(areTooFew);
});

it('says that a timeout has doubled', async () => {
  const faults = [{ do: 'drop-all', type: 'NEW-VIEW' }, loseCommits([1, 2, 3]), crashLeader];
  const { claims } = await tellStory('first-light', 14, { 1: faults });
  expect(claims).toContain('longer timeout');
});
