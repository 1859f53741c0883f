/** Examples of PBFT's view change (OSDI'99, §4.4) worked out by hand (n = 4, f = 1, K = 4, L = 8). */
import { describe, expect, it } from 'vitest';
import { digestText } from '../../../core/kernel/crypto/hash.ts';
import { nullDigest } from '../messages.ts';
import { newProposals } from '../view-change/new-proposals.ts';
import { contextOf, inspect } from './support/host.ts';
import {
  type ChangeParts,
  certificate,
  checkpoint,
  checkpointProof,
  type NewViewParts,
  newView,
  prepare,
  proposal,
  viewChange,
} from './support/messages.ts';

const [A, B, C, Z] = ['A', 'B', 'C', 'Z'].map(digestText) as [string, string, string, string];
const ctx = contextOf(3);

describe('§4.4: O from V', () => {
  const changes = [
    viewChange(1, { view: 2, stableSlot: 8, prepared: [certificate(0, 9, A), certificate(1, 11, C)] }),
    viewChange(2, { view: 2, stableSlot: 8, prepared: [certificate(1, 9, B)] }),
    viewChange(3, { view: 2, stableSlot: 4, prepared: [certificate(0, 5, Z)] }),
  ];
  it('takes the certificate of the highest view, fills the gap with null, ignores what is stable', () => {
    const { minSlot, maxSlot, entries } = newProposals(changes, ctx);
    expect([minSlot, maxSlot]).toEqual([8, 11]);
    expect(entries.map(({ slot, digest }) => [slot, digest])).toEqual([
      [9, B],
      [10, nullDigest],
      [11, C],
    ]);
  });
  it('is the same whatever the order of V', () => {
    expect(newProposals([...changes].reverse(), ctx).entries).toEqual(newProposals(changes, ctx).entries);
  });
  it('is empty when nothing was prepared above the checkpoint', () => {
    const empty = [1, 2, 3].map((replica) => viewChange(replica, { view: 2, stableSlot: 8 }));
    expect(newProposals(empty, ctx)).toEqual({ minSlot: 8, maxSlot: 8, entries: [] });
  });
  it('makes the NEW-VIEW of exactly these proposals acceptable', () => {
    const proposals = newProposals(changes, ctx).entries.map(({ slot, digest }) => proposal(2, slot, digest));
    expect(inspect(newView({ view: 2, changes, proposals }), ctx)).toBeNull();
  });
});

describe('§4.4: a VIEW-CHANGE is refused when', () => {
  const good = certificate(0, 5, A);
  const [first, second] = good.prepares as [ReturnType<typeof prepare>, ReturnType<typeof prepare>];
  const at = (parts: ChangeParts): string | undefined => inspect(viewChange(2, parts), ctx)?.why;
  const withP = (part: object): string | undefined =>
    at({ view: 2, stableSlot: 4, prepared: [{ ...good, ...part }] });
  const forged = { ...second, signature: first.signature };

  it('nothing is wrong: it is not', () => {
    expect(at({ view: 2, stableSlot: 4, prepared: [good] })).toBeUndefined();
    expect(at({ view: 1 })).toBeUndefined();
  });
  it.each([
    ['P_m has one PREPARE', { prepares: [first] }, 'prepared-too-small'],
    ['two PREPAREs are of one signer', { prepares: [first, first] }, 'prepared-repeats-signer'],
    ['a PREPARE is of the primary', { prepares: [first, prepare(0, good.proposal)] }, 'prepared-by-primary'],
    [
      'a PREPARE names another digest',
      { prepares: [first, prepare(2, { ...good.proposal, digest: B })] },
      'prepared-mixed',
    ],
    [
      'a PREPARE names another slot',
      { prepares: [first, prepare(2, { ...good.proposal, slot: 6 })] },
      'prepared-mixed',
    ],
    ['the PRE-PREPARE is not of its primary', { proposal: proposal(0, 5, A, 3) }, 'prepared-wrong-primary'],
    ['a vote is forged', { prepares: [first, forged] }, 'prepared-forged'],
    [
      'the PRE-PREPARE is forged',
      { proposal: { ...good.proposal, signature: first.signature } },
      'prepared-forged',
    ],
  ])('%s', (_, part, why) => {
    expect(withP(part)).toBe(why);
  });
  it.each([
    ['the certificate is of the view wanted', [certificate(2, 5, A)], 'prepared-too-late'],
    ['its slot is h', [certificate(0, 4, A)], 'prepared-outside-window'],
    ['its slot is above h + L', [certificate(0, 13, A)], 'prepared-outside-window'],
    ['two P_m name one slot', [good, certificate(1, 5, B)], 'prepared-slot-twice'],
  ])('%s', (_, prepared, why) => {
    expect(at({ view: 2, stableSlot: 4, prepared })).toBe(why);
  });
  it.each([
    [
      'C has two signers',
      { stableSlot: 4, checkpoints: checkpointProof(4).slice(1) },
      'certificate-too-small',
    ],
    [
      'C has mixed digests',
      { stableSlot: 4, checkpoints: [...checkpointProof(4).slice(1), checkpoint(3, 4, Z)] },
      'certificate-mixed',
    ],
    [
      'C counts one signer twice',
      {
        stableSlot: 4,
        checkpoints: [...checkpointProof(4).slice(1), checkpoint(1, 4, digestText('state 4'))],
      },
      'certificate-repeats-signer',
    ],
    ['C proves another slot', { stableSlot: 4, checkpoints: checkpointProof(8) }, 'certificate-mixed'],
    ['h = 0 has a C', { stableSlot: 0, checkpoints: checkpointProof(4) }, 'checkpoint-unneeded'],
    [
      'no checkpoint is taken at h',
      { stableSlot: 5, checkpoints: checkpointProof(5) },
      'not-a-checkpoint-slot',
    ],
  ])('%s', (_, parts, why) => {
    expect(at(parts)).toBe(why);
  });
  it('one bad entry refuses it whole, whatever else it holds', () => {
    const bad = { ...certificate(0, 6, B), prepares: [] };
    expect(at({ view: 2, stableSlot: 4, prepared: [good, bad] })).toBe('prepared-too-small');
  });
  it('its signature is another replica’s', () => {
    expect(inspect({ ...viewChange(2), replica: 1 }, ctx)?.why).toBe('bad-signature');
  });
});

describe('§4.4: a NEW-VIEW is refused when', () => {
  const prepared = [certificate(0, 1, A)];
  const changes = [viewChange(1, { prepared }), viewChange(2), viewChange(3)];
  const proposals = [proposal(1, 1, A)];
  const at = (parts: NewViewParts): string | undefined =>
    inspect(newView({ changes, proposals, ...parts }), ctx)?.why;

  it('nothing is wrong: it is not', () => {
    expect(at({})).toBeUndefined();
  });
  it.each<[string, NewViewParts, string]>([
    ['V has two', { changes: changes.slice(0, 2) }, 'new-view-too-small'],
    [
      'V has one replica twice',
      { changes: [...changes.slice(0, 2), viewChange(2)] },
      'new-view-repeats-signer',
    ],
    [
      'a VIEW-CHANGE is for another view',
      { changes: [...changes.slice(0, 2), viewChange(3, { view: 5 })] },
      'new-view-mixed',
    ],
    [
      'a VIEW-CHANGE proves nothing',
      { changes: [...changes.slice(0, 2), viewChange(3, { stableSlot: 4, checkpoints: [] })] },
      'new-view-bad-change',
    ],
    ['O has one too many', { proposals: [...proposals, proposal(1, 2, B)] }, 'new-view-wrong-proposals'],
    ['O lacks one', { proposals: [] }, 'new-view-wrong-proposals'],
    ['O has another digest', { proposals: [proposal(1, 1, B)] }, 'new-view-wrong-proposal'],
    ['O has another slot', { proposals: [proposal(1, 2, A)] }, 'new-view-wrong-proposal'],
    ['O is for another view', { proposals: [proposal(5, 1, A)] }, 'new-view-wrong-proposal'],
    ['O is signed by another', { proposals: [proposal(1, 1, A, 2)] }, 'new-view-wrong-proposal'],
    ['its sender is not the primary', { signer: 2 }, 'new-view-not-primary'],
  ])('%s', (_, parts, why) => {
    expect(at(parts)).toBe(why);
  });
});
