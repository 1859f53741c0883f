/** A cluster of one replica has nobody to ask for a state. */
import { expect, it } from 'vitest';
import { payments, play } from '../../../../../test/support/bounds/bound.ts';

it('a single replica with a damaged disk sends no FETCH', async () => {
  const commands = [
    { atMs: 1000, do: 'corrupt', replica: 0, account: 1, delta: 1000, disk: true },
    { atMs: 1100, do: 'crash', replica: 0 },
    { atMs: 1110, do: 'recover', replica: 0 },
  ] as const;
  const kinds: string[] = [];
  await play(
    'pbft',
    { protocol: { replicas: 1 }, workload: payments(4), commands },
    {
      onEvent(event) {
        if (event.kind === 'replica') kinds.push(...event.effects.map(({ kind }) => kind));
      },
    },
  );
  expect(kinds).toContain('stable');
  expect(kinds).not.toContain('restore');
  expect(kinds).not.toContain('send');
});
