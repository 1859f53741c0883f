/** What the tab "Inside" shows of Raft's chart. */
import { expect, it } from 'vitest';
import { good } from '../../../../../test/support/pages.ts';
import { createEngine } from '../../../../engine/engine.ts';

it('names no condition for the start, which only sets the election timer', async () => {
  const engine = createEngine();
  const { frame } = good(await engine.open({ kind: 'catalogue', id: 'raft-first' }, 'inline'));
  const { charts } = good(await engine.inside(frame.cursor, 0, null));
  expect(charts).toMatchObject([{ active: 'follower.open', entered: null }]);
});
