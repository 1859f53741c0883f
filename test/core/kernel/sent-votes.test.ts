/** A protocol's judge sees the votes of one event one after the other. */
import { expect, it } from 'vitest';
import { sentVoteProperties } from '../../../src/core/kernel/verdicts/sent-votes.ts';

it('hides the later votes of an event from the judge of an earlier one', () => {
  const seen = [];
  const read = (message) => [{ signer: 0, phase: message.type, view: 0, slot: 1, digest: 'aa', message }];
  const judge = (_vote, { heard }) => {
    seen.push(heard.get(1).map(({ phase }) => phase));
    return null;
  };
  const [property] = sentVoteProperties('toy', read, { order: ['Votes come in order.', judge] });
  const sent = ['FIRST', 'SECOND'].map((type) => ({ from: 0, to: 1, message: { type } }));
  const effects = sent.map(({ message }) => ({ kind: 'broadcast', message }));
  const world = { isCorrect: () => true, membersAt: () => null };
  property.observe({ kind: 'replica', index: 0, at: 0, replica: 0, sent, effects }, world);
  expect(seen).toEqual([['FIRST'], ['FIRST', 'SECOND']]);
});
