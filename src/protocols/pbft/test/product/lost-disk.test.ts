/** When a replica of PBFT that lost its disk counts as correct again. */
import { describe, expect, it } from 'vitest';
import { protocols } from '../../../../assembly/protocols.ts';
import type { Message } from '../../../../core/kernel/message.ts';
import { prepare, proposal, viewChange } from '../support/messages.ts';

const said = (type: string, more: object) => ({ type, ...more }) as Message;

describe('PBFT', () => {
  const rule = protocols['pbft']?.lostDisk;
  const forgotten = { slot: 8, view: 2 };
  it.each([
    [
      'a checkpoint below what it may have voted in',
      { stable: 7, view: 2, decidedView: 2, decided: 0 },
      false,
    ],
    [
      'a checkpoint that covers its votes, in an earlier view',
      { stable: 8, view: 1, decidedView: 2, decided: 0 },
      false,
    ],
    ['both', { stable: 8, view: 2, decidedView: 0, decided: 0 }, true],
  ])('%s', (_, regained, isOver) => {
    expect(rule?.isOver(forgotten, regained)).toBe(isOver);
  });
  it('is bound to a view by its own votes and VIEW-CHANGEs only', () => {
    const own = prepare(1, proposal(3, 1, 'aa'));
    expect(rule?.viewOf(own, 1)).toBe(3);
    expect(rule?.viewOf(own, 2)).toBe(0);
    expect(rule?.viewOf(viewChange(1, { view: 4 }), 1)).toBe(4);
    expect(rule?.viewOf(said('COMMIT-CERTIFICATE', { view: 9, replica: 1 }), 1)).toBe(0);
  });
});
