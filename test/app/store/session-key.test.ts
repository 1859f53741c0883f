import { expect, it } from 'vitest';
import { sessionKey } from '../../../src/app/store/state/teaching.ts';

it('a session is the same with notes, and another with another seed', () => {
  const session = { scenario: 'first-light', seed: 1, commands: [] };
  const noted = { version: 1, session: { ...session, notes: [{ cursor: 5, text: 'a', cue: true }] } };
  expect(sessionKey(noted)).toBe(sessionKey({ version: 1, session }));
  expect(sessionKey(noted)).not.toBe(sessionKey({ version: 1, session: { ...session, seed: 2 } }));
});
