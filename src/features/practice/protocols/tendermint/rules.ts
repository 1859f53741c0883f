/** The rules of Tendermint that practice asks about, and common mistakes about them. */

import { type isPlanted, rules as table } from '../../../../protocols/tendermint/rules.ts';
import type { TaughtRule } from '../../model/pack/practice.ts';
import type { PitfallSpec } from '../../model/pack/tables.ts';

/** The part of a rule that a bug drops, as its row words it. Practice adds what its questions turn on. */
function wordsOf(bug: Parameters<typeof isPlanted>[1]): string {
  return table.bugs[bug]?.drops ?? '';
}

export const rules = {
  prevote: {
    title: 'Prevote the proposal',
    says:
      'A replica prevotes for a valid proposal if it is not locked, or if it is locked on the same ' +
      'value.',
    cites: 'prevote',
  },
  'lock-holds': {
    title: 'Respect the lock',
    says:
      'A replica that is locked on a different value prevotes nil, unless the proposal refers to a ' +
      'polka that is at least as recent as the lock.',
    cites: 'prevote-nil',
    asked: 'often',
    // The first leader lets the others lock but not decide, and hides its value from the next leader.
    runs: {
      cutAt: [null],
      replicas: [4],
      own: [{ timeoutProposeMs: 60, timeoutVotesMs: 20, timeoutDeltaMs: 50 }],
      network: {
        delayMs: { min: 3, max: 12 },
        lossRate: 0,
        links: [
          { from: 'c0', to: 1, cut: true },
          { from: ['c1', 'c2'], to: 0, cut: true },
        ],
      },
      lies: [
        {
          as: 'tell',
          replica: 0,
          lies: [
            { type: 'PROPOSAL', nothing: [1], versions: [] },
            { type: 'PRECOMMIT', versions: [{ to: [1, 2, 3], edits: { digest: 'nil' } }] },
            { type: 'RELAY', times: 30, nothing: [1, 2, 3], versions: [] },
          ],
        },
      ],
    },
  },
  'check-polka': {
    title: 'Check the claimed polka',
    says:
      'If a proposal names a valid round, a replica waits until it has seen that round’s polka for the ' +
      'value. The polka overrides a lock from the same round or an earlier round.',
    cites: 'prevote',
  },
  lock: {
    title: 'Lock after a polka',
    says:
      'In the prevote step, a replica locks and precommits a value once it has the proposal and a ' +
      'quorum of PREVOTEs for it. Such a quorum is called a polka.',
    cites: 'lock',
  },
  'late-polka': {
    title: 'A polka that comes late',
    says:
      `${wordsOf('late-polka-ignored')} ` +
      'The replica does not lock on it, and precommits only once in each round.',
    cites: 'valid',
  },
  nil: {
    title: 'A quorum for nil',
    says:
      'A replica precommits nil once it has a quorum of PREVOTEs for nil, or when timeoutPrevote runs ' +
      'out.',
    cites: 'precommit-nil',
    source: 'Buchman, Kwon and Milosevic 2018, lines 44–46 and 61–64 of Algorithm 1',
  },
  decide: {
    title: 'A quorum decides',
    says:
      `${wordsOf('current-round-only')} ` +
      'They must be for one value in one round, and the replica must have its proposal.',
    cites: 'decide',
  },
  timeout: {
    title: 'One step for each timeout',
    says:
      'After timeoutPropose, a replica prevotes nil. After timeoutPrevote, it precommits nil. After ' +
      'timeoutPrecommit, it starts the next round.',
    cites: 'timeout',
  },
  skip: {
    title: 'Follow f + 1 others',
    says:
      'A replica moves to a later round as soon as f + 1 replicas have sent it messages from that round. ' +
      'Otherwise it stays in its round until timeoutPrecommit runs out.',
    cites: 'skip',
  },
  'valid-value': {
    title: 'Propose the valid value',
    says: wordsOf('new-value-always'),
    cites: 'propose',
    leader: 'proposal',
  },
  free: {
    title: 'Propose a new value',
    says: 'A leader that has no valid value may propose any request.',
    cites: 'propose',
    leader: 'proposal',
  },
} as const satisfies Readonly<Record<string, TaughtRule>>;

export const pitfalls = [
  {
    rule: 'check-polka',
    when: { sent: false },
    mistake: 'a replica can answer a proposal without seeing the polka that it names',
  },
  {
    rule: 'late-polka',
    when: { hasEnough: true, proposed: '{digest}' },
    mistake: 'a polka always leads to a PRECOMMIT',
  },
  {
    rule: 'valid-value',
    when: { lock: false, wanted: '!= {valid}' },
    prompt: 'You now become the leader. Which values may you propose?',
    mistake: 'a leader without a lock is free',
  },
  {
    rule: 'decide',
    when: { hasEnough: true, age: 'earlier', proposed: '{digest}' },
    mistake: 'PRECOMMITs from an earlier round no longer count',
  },
  {
    rule: 'decide',
    when: { hasEnough: true, proposed: false },
    mistake: 'a replica can decide as soon as a value is safe, even without the proposal',
  },
  {
    rule: 'timeout',
    when: { step: 'propose', lock: true },
    mistake: 'a locked replica prevotes for its lock when no proposal arrives',
  },
  { rule: 'lock-holds', mistake: 'a locked replica answers a rival proposal with a PREVOTE for its lock' },
] as const satisfies readonly PitfallSpec[];
