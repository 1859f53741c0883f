/**
 * What convicts a PBFT replica besides two votes for one (v, n): a COMMIT that the signer's later VIEW-CHANGE
 * omits, and a NEW-VIEW whose O does not follow from its V.
 */

import type { Digest, EvidenceRules, SignedStatement, Slot } from '../../kit/index.ts';
import type { NewView, ViewChange } from '../messages.ts';
import { nullDigest } from './reading.ts';

export const evidence: Omit<EvidenceRules, 'statements' | 'seal'> = {
  alone: ({ phase, message }) => (phase === 'NEW-VIEW' ? wrongProposals(message as NewView) : null),
  compared: { COMMIT: 'VIEW-CHANGE', 'VIEW-CHANGE': 'COMMIT' },
  together(first, second) {
    return first.phase === 'COMMIT' ? hides(second, first) : hides(first, second);
  },
  place: ({ view, slot }) => `in view ${view} at slot ${slot}`,
};

/**
 * A replica that sent COMMIT(v, n, d) was prepared. It must report that in every VIEW-CHANGE for a later view
 * until its stable checkpoint covers n.
 */
function hides(change: SignedStatement, commit: SignedStatement): string | null {
  const { view, stableSlot, prepared } = change.message as ViewChange;
  const { slot } = commit;
  if (view <= commit.view || slot <= stableSlot) return null;
  const accounts = prepared.some(({ proposal }) => proposal.slot === slot && proposal.view >= commit.view);
  if (accounts) return null;
  const where = `in view ${commit.view} at slot ${slot}`;
  return `sent a COMMIT ${where}, and then a VIEW-CHANGE to view ${view} without a certificate for that slot`;
}

/** V determines O, so any replica can compute O again (OSDI'99 §4.4). */
function wrongProposals({ view, changes, proposals }: NewView): string | null {
  const proposed = new Map(proposals.map(({ slot, digest }) => [slot, digest]));
  const due = dueProposals(changes, proposals.length + 1);
  const slots = [...new Set([...due.keys(), ...proposed.keys()])].sort((a, b) => a - b);
  for (const slot of slots) {
    const found = proposed.get(slot);
    if (found !== undefined && due.get(slot)?.has(found) === true) continue;
    return `sent a NEW-VIEW for view ${view} whose O does not follow from its V at slot ${slot}`;
  }
  return null;
}

/**
 * The digests that V allows for each slot: more than one only if certificates contradict each other.
 * @param count only this many slots, because a liar's V may claim any slot
 */
function dueProposals(changes: readonly ViewChange[], count: number): ReadonlyMap<Slot, ReadonlySet<Digest>> {
  const low = changes.reduce((max, { stableSlot }) => Math.max(max, stableSlot), 0);
  const claims = changes.flatMap(({ prepared }) => prepared.map(({ proposal }) => proposal));
  const high = claims.reduce((max, { slot }) => Math.max(max, slot), low);
  const due = new Map<Slot, ReadonlySet<Digest>>();
  for (let slot = low + 1; slot <= Math.min(high, low + count); slot++) {
    const here = claims.filter((claim) => claim.slot === slot);
    const newest = here.reduce((max, claim) => Math.max(max, claim.view), -1);
    const digests = here.filter((claim) => claim.view === newest).map(({ digest }) => digest);
    due.set(slot, new Set(digests.length === 0 ? [nullDigest] : digests));
  }
  return due;
}
