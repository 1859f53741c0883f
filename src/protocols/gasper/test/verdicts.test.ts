/** Gasper's own verdicts, on hand-made traces. */
import { expect, it } from 'vitest';
import { epochsCompared, gasperProperties } from '../verdicts.ts';

const world = { hasLied: () => false, isSigned: ({ message }) => !message.isForged };
const read = ({ votes }) => votes.map((vote) => ({ phase: 'ATTEST', signer: vote.replica, message: vote }));
const epochLength = 4;

/** R0 receives each message at this time, and has these effects each time. */
function judge(name: string, messages: readonly object[], at: number, effects: readonly object[]): string {
  const all = gasperProperties({ replicas: 4, options: { own: { slot: 1 } } }, read);
  const property = all.find(({ id }) => id === name);
  for (const message of messages) {
    const input = { kind: 'message', envelope: { message } };
    property.observe({ kind: 'replica', replica: 0, at, input, effects }, world);
  }
  return property.verdict().verdict;
}

it('a link needs valid votes that agree in their whole digests', () => {
  const sourceBlock = 'a'.repeat(64);
  const vote = (replica: number) => ({ replica, source: 1, sourceBlock, target: 2, targetBlock: 'b' });
  const finalAfter = (...more: readonly object[]) => {
    const block = { type: 'BLOCK', votes: [vote(0), vote(1), ...more] };
    return judge('gasper/final-link', [block], 0, [{ kind: 'commit', digest: sourceBlock }]);
  };
  expect(finalAfter({ ...vote(3), sourceBlock: '0'.padStart(64, 'a') }, vote(2))).toBe('holds');
  expect(finalAfter({ ...vote(2), isForged: true })).toBe('violated');
});

it('past epochsCompared, a validator need not remember the surrounded vote', () => {
  const inner = { type: 'ATTEST', replica: 3, source: 1, target: 2 };
  const votes = [inner, { ...inner, source: 0, target: 3 }];
  const after = (epochs: number) => judge('gasper/slashed', votes, (inner.target + epochs) * epochLength, []);
  expect([after(epochsCompared), after(epochsCompared + 1)]).toEqual(['violated', 'holds']);
});
