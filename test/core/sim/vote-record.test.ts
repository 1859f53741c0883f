/** The record of signed votes forgets none, and its copies do not disturb each other. */
import { expect, it } from 'vitest';
import { hearVotes, votersFor } from '../../../src/core/kernel/verdicts/sent-votes.ts';
import { limits } from '../../../src/core/sim/limits.ts';
import { VoteRecord } from '../../../src/core/sim/world/vote-record.ts';
import { worldOfFour } from '../../support/replicas/four-world.ts';

function vote(signer: number, slot: number, digest = 'a') {
  return { signer, phase: 'VOTE', view: 0, slot, digest, message: { type: 'VOTE' }, dueAt: [5] };
}

it('past slotsWithMessages, still knows who voted for what', () => {
  const record = new VoteRecord(2);
  record.hear(vote(1, 1, 'b'));
  for (let slot = 1; slot <= limits.slotsWithMessages + 1; slot++) {
    for (const signer of [0, 1]) {
      record.addCast(vote(signer, slot));
      record.hear(vote(signer, slot));
    }
  }
  expect([1, 2].map((slot) => record.heard.get(slot)[0].dueAt)).toEqual([[], [5]]);
  expect(['a', 'b'].map((digest) => votersFor(record.heard, vote(0, 1, digest)))).toEqual([[0, 1], [1]]);
  expect(['a', 'b'].map((digest) => record.wasCast(vote(1, 1, digest)))).toEqual([true, false]);
  expect(record.hear(vote(0, 1))).toBe(false);
  expect(record.addCast(vote(0, 1, 'c'))).toBe('a');
});

it('a copy goes on by itself', () => {
  const record = new VoteRecord(2);
  record.addCast(vote(0, 1));
  const copy = record.fork();
  record.hear(vote(0, 1));
  copy.addCast(vote(1, 1));
  expect(copy.heard.has(1)).toBe(false);
  expect(record.wasCast(vote(1, 1))).toBe(false);
});

it('counts the valid votes in a liar’s certificate, for each way to read them', () => {
  const world = { ...worldOfFour(new Set([2, 3])), isSigned: ({ digest }) => digest !== 'forged' };
  const votes = [vote(2, 1), vote(2, 1, 'forged'), vote(3, 1), vote(3, 1, 'forged')];
  const event = { kind: 'command', index: 0, sent: [{ from: 3, to: 0, message: { votes } }] };
  const signers = (read) => hearVotes(event, world, read, new Map()).votes.map(({ signer }) => signer);
  const readAll = (message) => message.votes;
  const readFirst = (message) => message.votes.slice(0, 1);
  expect([readAll, readFirst, readAll].map(signers)).toEqual([[2, 3], [2], [2, 3]]);
});
