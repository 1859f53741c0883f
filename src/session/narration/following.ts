/** Decides which facts concern the replica or the payment that the user follows. */
import { isDigest } from '../../core/kernel/form.ts';
import type { ClientId } from '../../core/kernel/ids.ts';
import type { Fact, FactKind, Followed } from '../frames/narration.ts';
import { isSameRequest } from '../frames/requests.ts';
import type { PageRun } from '../run/page-run.ts';

/** They are told whatever the user follows. */
const TROUBLES: readonly FactKind[] = ['violation', 'replies', 'command', 'equivocation', 'lie', 'stable'];

export function isTrouble({ kind, weight }: Fact): boolean {
  return TROUBLES.includes(kind) && weight !== 'routine' && weight !== 'minor';
}

export function concerns(fact: Fact, followed: Followed, run: PageRun): boolean {
  const { kind, weight, who } = fact;
  if (weight === 'routine' || weight === 'minor' || kind === 'spared') return false;
  if ('client' in followed) return concernsPayment(fact, followed.client, followed.timestamp, run);
  if (kind === 'supply' && fact.others?.includes(followed.replica)) return true;
  // A new checkpoint matters most to a replica that misses it.
  return who.includes(followed.replica) || (kind === 'checkpoint' && weight === 'essential');
}

/** A payment is recognised by its request, so it is also found in a later slot and in another block. */
function concernsPayment(fact: Fact, client: ClientId, timestamp: number, run: PageRun): boolean {
  const { kind, who, event, values = [], message, because = {}, request } = fact;
  if (request !== undefined) return isSameRequest(request, { client, timestamp });
  if (kind === 'answer' || kind === 'request')
    return (
      who.includes(client) && run.recording.pictureAt(event + 1).clients.get(client)?.timestamp === timestamp
    );
  const { names } = run.recording.log.values;
  return [...values, message?.digest, ...Object.values(because)]
    .filter(isDigest)
    .flatMap((digest) => names.find(digest, event + 1)?.requests ?? [])
    .some((carried) => isSameRequest(carried, { client, timestamp }));
}

/**
 * Puts a fault or a new leader first, and then what concerns the subject. The order within each group stays.
 */
export function withFollowedFirst(
  ranked: readonly Fact[],
  followed: Followed,
  run: PageRun,
): readonly Fact[] {
  const placeOf = (fact: Fact): number => {
    if (isTrouble(fact) || fact.kind === 'takeover') return 0;
    if (!concerns(fact, followed, run)) return 3;
    // What a replica does alone says more about it than what it does with the others.
    return 'replica' in followed && fact.who.length === 1 ? 1 : 2;
  };
  return ranked.toSorted((a, b) => placeOf(a) - placeOf(b));
}
