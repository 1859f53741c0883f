/** The tests for the bounds of the kit's certified chain. */
import { blocksPerView } from '../../../src/protocols/kit/certified/blocks.ts';
import { blockDigest, genesisDigest, maxPayload } from '../../../src/protocols/kit/certified/messages.ts';
import type { CertifiedState } from '../../../src/protocols/kit/certified/state.ts';
import { viewsAhead } from '../../../src/protocols/kit/certified/steps.ts';
import { oneSource } from '../../../src/protocols/kit/chain/orphans.ts';
import { blocksOf } from '../../../src/protocols/kit/index.ts';
import { type BoundTest, payload, range, say, silent, sixClients } from './bound.ts';
import { fullBlock, laggard } from './shared.ts';

const empty = { type: 'PROPOSE', view: 1, parent: genesisDigest, payload: [], justify: [], timeouts: [] };

export const certifiedBounds: readonly BoundTest<CertifiedState>[] = [
  {
    title: 'a leader fills its view at R3, and has another block certified',
    covers: ['kit/blocksPerView', 'kit/too-many-blocks'],
    limit: blocksPerView,
    flood: 40,
    refusal: 'too-many-blocks',
    memory: { size: ({ tree }) => blocksOf(tree, 1).length, max: blocksPerView + 1 },
    setup: (count) => ({
      protocol: { options: { own: { leaders: '0,1' } } },
      workload: sixClients,
      commands: [
        silent(0),
        ...range(count - 1).map((index) => say(15, 0, [3], { ...empty, payload: payload(index) })),
        say(16, 0, [1, 2, 3], empty),
        say(16, 0, [1], { type: 'VOTE', view: 1, digest: blockDigest(empty) }),
      ],
    }),
  },
  {
    title: 'a liar gives up on a view far ahead',
    covers: ['kit/viewsAhead', 'kit/future-view'],
    limit: viewsAhead,
    refusal: 'future-view',
    memory: { size: ({ tree }) => tree.views.length, max: 20 },
    setup: (count) => ({
      commands: [silent(3), say(0, 3, [0, 1, 2], { type: 'TIMEOUT', view: 1 + count, high: 0, justify: [] })],
    }),
  },
  { ...laggard(['kit/oneSource'], oneSource.views, { unit: 'view' }), flood: 80 },
  fullBlock('kit/maxPayload', maxPayload),
];
