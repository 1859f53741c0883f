/** Values that a lesson can measure at the end of its window: cluster size, replica states, time. */
import { unreachable } from '../../../core/kernel/assert.ts';
import type { Measure } from '../model/conditions.ts';
import type { Value } from './value.ts';
import { activeView, glyphAt, otherRoot, replicaIds, rootAt, stateAt, type Window } from './window.ts';

type Size = 'replicas' | 'faults' | 'quorum' | 'weak-quorum' | 'checkpoint-interval';
type OfWorld = Measure & {
  readonly measure: Size | 'view' | 'executed' | 'stable' | 'differs' | 'root' | 'other-root' | 'balance';
};

export function measureWorld(given: OfWorld, window: Window): Value {
  const { run, to } = window;
  switch (given.measure) {
    case 'view':
      return Math.max(0, ...replicaIds(run).map((id) => activeView(run, id, to) ?? 0));
    case 'executed':
      return glyphAt(run, given.replica, to)?.executedSlot ?? null;
    case 'stable':
      return glyphAt(run, given.replica, to)?.stableSlot ?? null;
    case 'differs': {
      const { root, slot } = otherRoot(run, given.replica, to);
      return root === null ? 0 : slot;
    }
    case 'root':
      return digits(rootAt(run, given.replica, to));
    case 'other-root':
      return digits(otherRoot(run, given.replica, to).root);
    case 'balance':
      return balance(window, given);
    default:
      return size(given.measure, window);
  }
}

function size(what: Size, { run }: Window): number {
  const { plan, manifest } = run.assembly;
  const { replicas, faults, options } = plan;
  switch (what) {
    case 'replicas':
      return replicas;
    case 'faults':
      return faults;
    case 'quorum':
      return manifest.cluster.quorum(replicas, faults);
    case 'weak-quorum':
      return manifest.cluster.replies(faults);
    case 'checkpoint-interval':
      return options.checkpointInterval;
    default:
      return unreachable(what);
  }
}

function balance(
  { run, to }: Window,
  { replica, account, asset }: Measure & { readonly measure: 'balance' },
): Value {
  const state = stateAt(run, replica, to);
  if (state === null) return null;
  const { tables } = run.assembly.application.describe(state.application);
  const accounts = tables.find(({ name }) => name === 'account');
  const found = accounts?.records.find(({ id }) => id === String(account));
  return found?.values[accounts?.columns.indexOf(asset) ?? -1]?.replaceAll(',', '') ?? null;
}

function digits(root: string | null): string | null {
  return root === null ? null : root.slice(0, 4);
}
