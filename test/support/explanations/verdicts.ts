/** Compares the reasons of verdicts with the trace. */

import type { ClientId, ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { Manifest } from '../../../src/core/kernel/protocol.ts';
import type { Verdict } from '../../../src/core/kernel/verdicts/property.ts';
import { nameOfValue } from '../../../src/core/kernel/verdicts/values.ts';
import type { Claims } from './oracle.ts';
import type { Witness } from './witness.ts';
import type { World } from './world.ts';

export interface Seen {
  readonly world: World;
  readonly manifest: Manifest;
  readonly witnesses: readonly Witness[];
  /** By replica and slot: the value that it executed there last, in any process. */
  readonly decided: readonly ReadonlyMap<number, readonly (string | null)[]>[];
}

/** The form of an explanation, its data, and what must be true of it. */
export type Judged = readonly [form: string, data: unknown, claims: Claims];

/** @param waitsOf what a replica waits for to answer a client, in words */
export function judgeVerdict(
  { property, verdict, because, replicas, template, event }: Verdict,
  { world, manifest, witnesses, decided }: Seen,
  waitsOf: (replica: ReplicaId, client: ClientId) => string | null,
): Claims {
  const isWhole = { 'no blank stays': !/[{}]|undefined|NaN|Rnull/.test(because) };
  const names = manifest.spec?.values;
  if (property === 'agreement' && verdict === 'violated' && names) {
    const { value, other } = template?.because ?? {};
    const did = (id: ReplicaId, name: unknown) =>
      decided[id]?.get(1)?.some((digest) => nameOfValue(names, digest) === name) === true;
    return {
      ...isWhole,
      'both decided these values': value !== other && did(replicas[0], value) && did(replicas[1], other),
    };
  }
  if (property === 'agreement' && verdict === 'violated') {
    const { first, second, slot, value, other } = template?.because ?? {};
    const hasExecuted = (id: unknown, digest: unknown) =>
      decided[Number(id)]
        ?.get(Number(slot))
        ?.some((candidate) => candidate === digest || candidate === null) === true;
    return {
      ...isWhole,
      'both executed these values':
        value !== other && hasExecuted(first, value) && hasExecuted(second, other),
    };
  }
  // The reason of a violation describes an earlier moment.
  if (event !== null) return isWhole;
  if (property === 'catch-up') {
    const slot = Number(/slot (\d+)/.exec(because)?.[1]);
    return {
      ...isWhole,
      'they are behind': replicas.every((id) => (witnesses[id]?.executed ?? 0) < slot),
      // A liar's snapshot can bring a replica to a slot that nobody has executed.
      'another one has reached the slot': witnesses.some(({ executed }) => executed >= slot),
    };
  }
  if (property !== 'progress') return isWhole;
  const [, client = '', timestamp] = /(c\d+)\D+(\d+)/.exec(because) ?? [];
  return {
    ...isWhole,
    'the request waits': world.asking.get(client as ClientId)?.timestamp === Number(timestamp),
    'the marked replica waits for that': replicas.every((id) =>
      because.includes(waitsOf(id, client as ClientId) ?? '\n'),
    ),
  };
}
