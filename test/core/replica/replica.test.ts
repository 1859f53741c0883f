/** The guard against an endless step must not stop a long replay. */
import { expect, it } from 'vitest';
import type { Input } from '../../../src/core/kernel/input.ts';
import type { Manifest } from '../../../src/core/kernel/protocol.ts';
import { createReplica } from '../../../src/core/replica/replica.ts';
import { toyManifest, toyParts, toyPlan, toyScenario } from '../../support/toy/toy-run.ts';

const slots = 70_000;

/** Any input makes it execute all slots. */
function step(state: object, input: Input) {
  const slot = input.kind === 'applied' ? input.slot + 1 : 1;
  return { state, effects: slot > slots ? [] : [{ kind: 'execute', slot, commands: [] }] };
}

it('a restart may execute as many slots as the disk has records, and another input may not', () => {
  const parts = toyParts(toyPlan(toyScenario()));
  const manifest = { ...toyManifest, protocol: { init: () => ({}), step } } as unknown as Manifest;
  const replica = createReplica({ ...parts, ...parts.plan, manifest, self: 0, bugs: new Set() });
  const stable = Object.fromEntries(Array.from({ length: slots }, (_, index) => [`block/${index}`, true]));
  expect(replica.step(replica.init(null), { kind: 'recover', stable }, 0).applied).toHaveLength(slots);
  // Its one effect allows one input beyond the 65,536.
  expect(() => replica.step(replica.init(null), { kind: 'start' }, 0)).toThrow(/65537/);
});
