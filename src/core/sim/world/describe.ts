/** Finds words for the digests of values and states. It searches the whole run, so it is only for reasons. */
import type { Snapshot } from '../../kernel/application.ts';
import { requestDigest } from '../../kernel/crypto/signed.ts';
import type { Digest, Slot } from '../../kernel/ids.ts';
import { valuesOf } from '../../kernel/maps/int-map.ts';
import type { Request } from '../../kernel/message.ts';
import { requestWords } from '../properties/words.ts';
import { entryWithRoot, stateAfter } from './reference-log.ts';
import type { WorldConfig } from './trace-world.ts';
import type { WorldState } from './world-state.ts';

/** The requests in a value. Undefined unless it was decided, or is a client's last request. */
export function requestsIn(
  { valueDigest }: WorldConfig,
  { lastRequests, entries }: WorldState,
  digest: Digest,
): readonly Request[] | undefined {
  for (const { client, timestamp, operation } of valuesOf(lastRequests)) {
    const request: Request = { type: 'REQUEST', client, timestamp, operation, signature: '' };
    if (requestDigest(request) === digest || valueDigest?.([request]) === digest) return [request];
  }
  return valuesOf(entries)
    .flat()
    .find((entry) => entry.digest === digest)?.commands;
}

/** "c0's request 1 (25 USD to account 2)" */
export function describeValue(config: WorldConfig, state: WorldState, digest: Digest): string | undefined {
  const requests = config.assumed?.spec.values ? undefined : requestsIn(config, state, digest);
  if (requests === undefined) return undefined;
  const [first, ...others] = requests;
  if (first === undefined) return 'an empty block';
  return requestWords(config.application, first) + (others.length > 0 ? ` with ${others.length} more` : '');
}

/** Undefined unless a decided log gives this state, or a replica has it now. */
export function stateWithRoot(
  { application }: WorldConfig,
  state: WorldState,
  slot: Slot,
  root: Digest,
): Snapshot | undefined {
  const entry = entryWithRoot(state, slot, root);
  if (entry !== undefined) return stateAfter(application, entry);
  return state.snapshots.find((snapshot) => snapshot && application.root(snapshot) === root) ?? undefined;
}
