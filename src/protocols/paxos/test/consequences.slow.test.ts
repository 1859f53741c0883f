/** The captions tell that a ballot is refused. */
import { expect, it } from 'vitest';
import { tellStory } from '../../../../test/support/app/story.ts';

it('tells that an old leader is refused on its return', async () => {
  const { facts } = await tellStory('paxos-first', 16, {
    4: [{ do: 'partition', groups: [[0], [1, 2]] }],
    13: [{ do: 'heal' }],
  });
  expect(facts.find(({ code }) => code === 'below-promise')).toMatchObject({ who: [1, 2], others: [0] });
});

it('tells that the lower of two rival ballots gets no promise', async () => {
  const { facts } = await tellStory('paxos-first', 4, {
    1: [
      { do: 'delay-all', from: [1], byMs: 5 },
      { do: 'expire', replica: 1, timer: 'election' },
      { do: 'expire', replica: 2, timer: 'election' },
    ],
  });
  expect(facts.find(({ code }) => code === 'not-higher')).toMatchObject({ others: [1] });
});
