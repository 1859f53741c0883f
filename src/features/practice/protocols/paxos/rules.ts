/** The rules of Paxos that practice asks about, and common mistakes about them. */

import { type isPlanted, rules as table } from '../../../../protocols/paxos/rules.ts';
import type { TaughtRule } from '../../model/pack/practice.ts';
import type { PitfallSpec } from '../../model/pack/tables.ts';

/** The part of a rule that a bug drops, as its row words it. Practice adds what its questions turn on. */
function wordsOf(bug: Parameters<typeof isPlanted>[1]): string {
  return table.bugs[bug]?.drops ?? '';
}

export const rules = {
  promise: {
    title: 'Promise a higher ballot',
    says:
      'An acceptor promises a ballot if it is higher than every ballot that the acceptor has promised ' +
      'before.',
    cites: 'promise',
  },
  report: {
    title: 'Report what was accepted',
    says:
      'In its promise, an acceptor reports the highest ballot that it has accepted in each slot, and the ' +
      'value of that ballot.',
    cites: 'promise',
    source: 'Lamport 2001, §2.2, phase 1b, and §3',
  },
  'low-prepare': {
    title: 'Never lower a promise',
    says:
      'An acceptor never lowers its promise. It could safely answer a PREPARE with a lower ballot, but ' +
      'that would not help the proposer.',
    cites: 'promise',
    source: 'Lamport 2001, §2.2',
  },
  accept: {
    title: 'Accept a proposal',
    says:
      'An acceptor accepts a value unless it has promised a higher ballot. It does so even if it never ' +
      'received the PREPARE for that ballot.',
    cites: 'accept',
  },
  replace: {
    title: 'Replace an accepted value',
    says:
      'An acceptor accepts a new value even if it has accepted a different value before, unless it has ' +
      'promised a higher ballot.',
    cites: 'accept',
    runs: { cutAt: ['ACCEPT'] },
  },
  'keep-promise': {
    title: 'Keep the promise',
    says: wordsOf('promise-ignored'),
    cites: 'accept',
  },
  gather: {
    title: 'Wait for a majority',
    says:
      'A proposer becomes the leader once a majority has promised its current ballot. Each acceptor ' +
      'counts once, including the proposer itself.',
    cites: 'lead',
    leader: true,
  },
  adopt: {
    title: 'Adopt a reported value',
    says: `${wordsOf('reports-ignored')} It proposes that value in the same slot.`,
    cites: 'adopt',
    leader: 'proposal',
  },
  highest: {
    title: 'The highest ballot wins',
    says: `${wordsOf('lowest-ballot')} It does so separately for each slot.`,
    cites: 'adopt',
    asked: 'often',
    runs: { cutAt: ['ACCEPT'] },
    leader: 'proposal',
  },
  free: {
    title: 'Slots without a report',
    says:
      'If a majority has promised and nobody reports a value for a slot, the new leader may propose any' +
      ' value in that slot.',
    cites: 'propose',
    leader: 'proposal',
  },
  chosen: {
    title: 'A majority chooses',
    says: 'A value is chosen once a majority has accepted it in the same ballot. Each acceptor counts once.',
    cites: 'chosen',
    leader: true,
  },
} as const satisfies Readonly<Record<string, TaughtRule>>;

export const pitfalls = [
  {
    rule: 'highest',
    prompt: 'You now become the leader. Which values may you propose?',
    mistake: 'a leader may pick any reported value',
  },
  {
    rule: 'report',
    when: { 'held.ballot': '!= {state.promised}' },
    mistake: 'an acceptor reports a value with the ballot that it last promised',
  },
  {
    rule: 'gather',
    when: { count: '{needed - 1}', age: 'earlier' },
    unless: [{ 'state.promisers': '{from}' }],
    mistake: 'a promise for an earlier ballot still counts',
  },
] as const satisfies readonly PitfallSpec[];
