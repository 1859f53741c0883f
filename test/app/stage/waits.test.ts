/** What the ring says while a request is kept waiting. */
import { expect, it } from 'vitest';
import { saidBeside } from '../../support/app/ring-words.ts';
import { deliverAll, openLog } from '../../support/narration/log-runs.ts';

it('names the client that a liar ignores, and the time that the followers still give it', async () => {
  const log = await openLog('pbft-log', [{ do: 'behave', replica: 0, as: 'drop-client', client: 'c0' }]);
  const [ignored, , forwarded] = (await deliverAll(log, 3)).map(({ frame }) => frame);
  expect(saidBeside(ignored, { showsWaits: true })[0]).toContain('ignores c0');
  expect(saidBeside(forwarded, { showsWaits: true })[1]).toContain('400 ms left\nfor c0’s request');
  expect(saidBeside(forwarded).join()).not.toMatch(/ignores|left/);
});

it.each(['pbft-log', 'raft-log'])('says nothing of timers while all goes well in %s', async (id) => {
  const captions = await deliverAll(await openLog(id), 8);
  const working = captions.filter(({ frame }) => frame.replicas.some(({ glyph }) => glyph.leaders.length));
  expect(working.map(({ frame }) => saidBeside(frame, { showsWaits: true })).join()).not.toContain('left');
});
