/** What PBFT's signed statements prove: the kinds of evidence beyond two votes, each with its near miss. */
import { describe, expect, it } from 'vitest';
import { digestText } from '../../../core/kernel/crypto/hash.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { EvidenceRules } from '../../../core/kernel/verdicts/evidence.ts';
import { pbft } from '../index.ts';
import { nullDigest } from '../messages.ts';
import { contextOf } from './support/host.ts';
import { certificate, checkpoint, commit, newView, proposal, viewChange } from './support/messages.ts';

const evidence = pbft.evidence as EvidenceRules;
const digest = digestText('A');
const other = digestText('B');

describe('statements', () => {
  it('are read out of everything that carries them, each with a signature that holds', () => {
    const change = viewChange(2, { stableSlot: 4, prepared: [certificate(0, 5, digest)] });
    const message = newView({ changes: [viewChange(1), change, viewChange(3)] });
    const statements = evidence.statements(message);
    expect(statements.map(({ phase, signer }) => `${phase} R${signer}`)).toEqual([
      'NEW-VIEW R1',
      'VIEW-CHANGE R1',
      'VIEW-CHANGE R2',
      'CHECKPOINT R0',
      'CHECKPOINT R1',
      'CHECKPOINT R2',
      'PRE-PREPARE R0',
      'PREPARE R1',
      'PREPARE R2',
      'VIEW-CHANGE R3',
    ]);
    const { verify } = contextOf(0);
    for (const statement of statements) {
      const { digest: signed, signature } = evidence.seal(statement);
      expect(verify(statement.signer, signed, signature)).toBe(true);
    }
  });

  it('are none in anything malformed', () => {
    for (const hostile of [{}, { type: 'COMMIT' }, { type: 'NEW-VIEW', changes: 7 }, { type: 3 }]) {
      expect(evidence.statements(hostile as unknown as Message)).toEqual([]);
    }
  });
});

describe.each([
  ['a request', digest],
  ['the null request', nullDigest],
])('a COMMIT for %s against a later VIEW-CHANGE', (_, digest) => {
  const said = commit(2, { view: 1, slot: 5, digest });
  const against = (change: Message) => {
    const [statement] = evidence.statements(said);
    const [two] = evidence.statements(change);
    if (!statement || !two) throw new Error('two statements expected');
    const known = [() => null, () => false] as const;
    expect(evidence.together(two, statement, ...known)).toBe(evidence.together(statement, two, ...known));
    return evidence.together(statement, two, ...known);
  };

  it('convicts who leaves the certificate out', () => {
    expect(against(viewChange(2, { view: 2 }))).toMatch(/COMMIT.*slot 5.*VIEW-CHANGE.*view 2/);
    expect(against(viewChange(2, { view: 2, prepared: [certificate(0, 5, digest)] }))).not.toBeNull();
    expect(against(viewChange(2, { view: 2, prepared: [certificate(1, 6, digest)] }))).not.toBeNull();
  });

  it('is nothing when the certificate is there, of this view or a later one', () => {
    expect(against(viewChange(2, { view: 2, prepared: [certificate(1, 5, digest)] }))).toBeNull();
    expect(against(viewChange(2, { view: 3, prepared: [certificate(2, 5, other)] }))).toBeNull();
  });

  it('is nothing when the slot is stable, or the VIEW-CHANGE came before', () => {
    expect(against(viewChange(2, { view: 2, stableSlot: 5 }))).toBeNull();
    expect(against(viewChange(2, { view: 1 }))).toBeNull();
  });
});

describe('a NEW-VIEW against its own V', () => {
  const findOffence = (...parts: Parameters<typeof newView>) => {
    const [statement] = evidence.statements(newView(...parts));
    return statement && evidence.alone(statement);
  };
  const changes = [
    viewChange(1, {
      view: 3,
      stableSlot: 8,
      prepared: [certificate(0, 9, digest), certificate(1, 11, other)],
    }),
    viewChange(2, { view: 3, stableSlot: 8, prepared: [certificate(1, 9, other)] }),
    viewChange(3, { view: 3, stableSlot: 4, prepared: [certificate(0, 5, digest)] }),
  ];
  const due = [proposal(3, 9, other), proposal(3, 10, nullDigest), proposal(3, 11, other)];

  it('is nothing when O follows: highest view, null for a gap, nothing below the checkpoint', () => {
    expect(findOffence({ view: 3, changes, proposals: due })).toBeNull();
  });

  it.each([
    ['one missing', due.slice(0, 2), 11],
    ['one too many', [...due, proposal(3, 12, digest)], 12],
    ['an older certificate', [proposal(3, 9, digest), ...due.slice(1)], 9],
    ['a request in a gap', [due[0], proposal(3, 10, digest), due[2]], 10],
  ])('convicts %s', (_what, proposals, slot) => {
    const found = findOffence({ view: 3, changes, proposals: proposals as typeof due });
    expect(found).toMatch(new RegExp(`NEW-VIEW.*view 3.*slot ${slot}`));
  });

  it('allows either value when two certificates of one view contradict each other', () => {
    const torn = [
      viewChange(1, { prepared: [certificate(0, 1, digest)] }),
      viewChange(2, { prepared: [certificate(0, 1, other)] }),
      viewChange(3),
    ];
    for (const value of [digest, other]) {
      expect(findOffence({ changes: torn, proposals: [proposal(1, 1, value)] })).toBeNull();
    }
  });
});

it('two CHECKPOINTs of one slot are two votes for one thing', () => {
  const [statement] = evidence.statements(checkpoint(1, 4, digest));
  const [two] = evidence.statements(checkpoint(1, 4, other));
  expect([statement?.view, statement?.slot, statement?.digest]).toEqual([0, 4, digest]);
  expect(two?.digest).toBe(other);
});
