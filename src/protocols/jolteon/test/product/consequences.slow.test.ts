/** What the captions say when views fail. */
import { expect, it } from 'vitest';
import { tellStory } from '../../../../../test/support/app/story.ts';

it('tells that a certificate which only one replica holds gives way', async () => {
  const { facts } = await tellStory('jolteon-first', 14, { 2: [{ do: 'drop-all', from: [1] }] });
  expect(facts.find(({ because }) => because?.case === 'gives-way')).toMatchObject({ who: [1] });
});

it('tells that the timeout has doubled', async () => {
  const { claims } = await tellStory('jolteon-first', 34, { 1: [{ do: 'drop-all', type: 'PROPOSE' }] });
  expect(claims).toContain('longer timeout');
});
