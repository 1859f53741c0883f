/**
 * A seed draws the scenario that it drew in the second release. That release wrote released/edition-2.json,
 * so the file is never rewritten. trace-hashes.slow.test.ts compares the runs that the file holds.
 */
import { expect, it } from 'vitest';
import { known } from '../../src/assembly/known.ts';
import { canonicalText } from '../../src/core/kernel/crypto/canonical.ts';
import { digestText } from '../../src/core/kernel/crypto/hash.ts';
import type { KnownProtocol } from '../../src/core/scenario/types.ts';
import { drawScenario } from '../../src/explore/swarm/draw/draw.ts';
import { drawMembersScenario } from '../../src/explore/swarm/draw/draw-members.ts';
import released from './released/edition-2.json' with { type: 'json' };

it.each(Object.entries(released.seeds).filter(([id]) => id in known.protocols))(
  'the seeds of %s draw the scenarios that they drew',
  (protocol, digest) => {
    const rules = known.protocols[protocol] as KnownProtocol;
    const drawn = Array.from({ length: 50 }, (_, seed) => [
      ...[false, true].flatMap((liars) => [
        drawScenario(seed, { protocol, liars }, rules),
        ...(rules.cluster.members ? [drawMembersScenario(seed, { protocol, liars }, rules)] : []),
      ]),
      drawScenario(seed, { protocol, liars: false, colluders: true }, rules),
    ]);
    expect(digestText(canonicalText(drawn.flat())).slice(0, 16)).toBe(digest);
  },
);
