/** What the captions say about a replica that acts alone. */
import { expect, it } from 'vitest';
import { narrateMixedFaults } from '../../../../../test/support/app/mixed-faults.ts';
import { tellStory } from '../../../../../test/support/app/story.ts';
import { findInventions } from '../../../../../test/support/narration.ts';

it('tells that one replica locks alone, and that another one times out alone', async () => {
  const { claims } = await tellStory('tendermint-first', 7, {
    1: [
      { do: 'drop-all', type: 'PREVOTE', from: [3] },
      { do: 'drop-all', type: 'PROPOSAL', to: [2] },
    ],
  });
  expect(claims).toEqual(expect.arrayContaining(['lone lock', 'too few to end a view']));
});

it('does not tell the payments of a lie again after the next Deliver', async () => {
  const { run, captions } = await narrateMixedFaults('tendermint', 10);
  expect(run.session.interventions).toContainEqual(expect.objectContaining({ do: 'submit', joins: true }));
  expect(findInventions(run, captions)).toEqual([]);
});

it('tells why a round never ends if all but one replica lose its PREVOTEs', async () => {
  const rule = { do: 'drop-all', type: 'PREVOTE', to: [0, 1, 2] };
  const { claims } = await tellStory('tendermint-first', 5, { 1: [rule] });
  expect(claims).toContain('lost repair');
});
