/** What the page must know of a protocol that has inputs in place of requests. */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { decisionVerb } from '../../core/kernel/spec.ts';

export interface InputTask {
  /** The names of the values 0, 1, … */
  readonly values: readonly string[];
  readonly did: 'decided' | 'delivered';
  /** Who broadcasts. Null in one decision, where every replica has an input. */
  readonly sender: ReplicaId | null;
}

/** Undefined if the protocol takes requests. */
export function taskOf({ spec }: Pick<Manifest, 'spec'>): InputTask | undefined {
  if (!spec?.values) return undefined;
  const { values, solves, sender } = spec;
  const did = decisionVerb(spec) === 'decide' ? 'decided' : 'delivered';
  return { values, did, sender: solves === 'decision' ? null : sender };
}

/** Empty if the protocol has no views: it has inputs, and no word for a view. */
export function viewWordFor({ viewWord, spec }: Pick<Manifest, 'viewWord' | 'spec'>): string | undefined {
  return viewWord ?? (spec?.values ? '' : undefined);
}

/** A message's mark has room for one letter. */
export function initialOf(name: string): string {
  return name.slice(0, 1).toUpperCase();
}

/** A silent liar says only what commands make up, so what it holds means nothing. */
export function isMouthpiece(
  task: InputTask | undefined,
  replica: { readonly behaviour: string } | undefined,
): boolean {
  return task !== undefined && (replica?.behaviour === 'silent' || replica?.behaviour === 'scripted');
}
