/** What the ring says of Raft's replicas: a split vote can be read from it, and a deaf leader is marked. */
import { expect, it } from 'vitest';
import { saidBeside } from '../../../../test/support/app/ring-words.ts';
import { good, opened } from '../../../../test/support/pages.ts';
import { runningTimer } from '../../../app/stage/timers.ts';

it('a split vote shows two candidates, their votes and their voters', async () => {
  const { engine } = await opened('raft-split-vote');
  const { frame } = good(await engine.move(0, { kind: 'time', target: 700_000 }));
  const said = saidBeside(frame);
  const candidates = frame.replicas.filter(({ id }) => said[id]?.[0] === 'candidate, term 1');
  expect(candidates.map(({ id }) => said[id]?.[1])).toEqual(['2 of 3 votes', '2 of 3 votes']);
  const votes = said.flat().filter((line) => line.startsWith('voted'));
  expect(votes.sort()).toEqual(candidates.map(({ id }) => `voted for R${id}`));
  expect(new Set(frame.replicas.map((replica) => runningTimer(replica)?.word))).toEqual(
    new Set(['election']),
  );
});

it('a leader has no timer, and the broken promise concerns it when it hears nobody', async () => {
  const { engine } = await opened('raft-first');
  let { frame } = good(await engine.move(0, { kind: 'message', type: 'APPEND-ENTRIES' }));
  const leader = frame.replicas.find(({ glyph }) => glyph?.role === 'leader');
  if (leader === undefined) throw new Error('expected a leader');
  expect(runningTimer(leader)).toBeNull();
  for (const { id } of frame.replicas.filter((replica) => replica !== leader))
    frame = good(await engine.intervene(frame.cursor, { do: 'cut', from: id, to: leader.id })).frame;
  const end = good(await engine.move(frame.cursor, { kind: 'time', target: 60_000_000 })).frame;
  expect(end.broken?.replicas).toEqual([leader.id]);
  expect(saidBeside(end)[leader.id]).toContain('hears nobody');
});
