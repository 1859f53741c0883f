/** The narrator reads the words of a user's protocol, which nothing has checked. */
import { expect, it } from 'vitest';
import { narrationOf } from '../../../src/session/narration/replica-facts.ts';

it.each([undefined, null, 'votes'])('passes over the row %j', (row) => {
  const manifest = { id: 'own', narration: { vote: row } };
  expect(narrationOf(manifest, 'own/vote')).toBeUndefined();
  expect(narrationOf(manifest, 'old-view')).toBeUndefined();
});
