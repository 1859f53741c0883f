/** Replicas share a sentence only if it is true of each of them. */
import { describe, expect, it } from 'vitest';
import { protocols } from '../../../src/assembly/protocols.ts';
import { rankFacts } from '../../../src/session/narration/rank.ts';

describe('two replicas share a sentence', () => {
  const manifest = {
    ...protocols.pbft,
    id: 'own',
    narration: {
      wait: { kind: 'timeout', says: '{who} {times|time} out{sends}.', why: 'The {timer} has run out.' },
    },
  };
  const vote = { type: 'VOTE', view: 1, slot: 1, digest: 'a' };
  const because = { self: 0, view: 1, digest: 'a', timer: 'request' };
  const first = { kind: 'timeout', event: 0, who: [0], code: 'own/wait', message: vote, because };

  it.each([
    ['if only the replica differs', { because: { ...because, self: 1 } }, [[0, 1]]],
    ['unless they send other values', { message: { ...vote, digest: 'b' } }, [[0], [1]]],
    ['unless they send in other views', { message: { ...vote, view: 2 } }, [[0], [1]]],
    ['unless their rules concern other views', { because: { ...because, view: 2 } }, [[0], [1]]],
    ['unless their rules concern other values', { because: { ...because, digest: 'b' } }, [[0], [1]]],
    ['unless they are other cases of the rule', { because: { ...because, case: 'late' } }, [[0], [1]]],
    ['unless their causes differ', { because: { ...because, timer: 'view' } }, [[0], [1]]],
  ])('%s', (_, change, groups) => {
    const second = { ...first, event: 1, who: [1], ...change };
    expect(rankFacts([first, second], manifest, []).map(({ who }) => who)).toEqual(groups);
  });
});
