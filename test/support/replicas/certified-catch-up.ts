/** The tests of catching up that every certified chain must pass. */
import { expect, it } from 'vitest';
import type { Effect } from '../../../src/core/kernel/effect.ts';
import type { Manifest } from '../../../src/core/kernel/protocol.ts';
import { blockDigest, type Propose } from '../../../src/protocols/kit/certified/messages.ts';
import { viewsAhead } from '../../../src/protocols/kit/certified/steps.ts';
import { oneSource } from '../../../src/protocols/kit/chain/orphans.ts';
import type { CertifiedState } from '../../../src/protocols/kit/index.ts';
import { payments, play, range } from '../bounds/bound.ts';
import { blockOn, chainOf, listCommitted, open, qcOf, startReplica, timeoutsOf } from './certified.ts';
import { broadcasts } from './lone-replica.ts';

const answer = (proposal: Propose) => ({ type: 'BLOCK', proposal, votes: qcOf(proposal) });
const chainTo = (view: number) => chainOf(...range(view).map((index) => index + 1));
const askedOfAll = (effects: readonly Effect[]) =>
  broadcasts(effects).flatMap((message) => (message.type === 'FETCH-BLOCK' ? message.digest : []));

/** @param alone the replica that commits the first payment alone if it is cut off at `cutMs` */
export function itCatchesUp(manifest: Manifest<CertifiedState>, alone: number, cutMs: number): void {
  it('busy replicas get the commit of an idle one, although their views keep ending', async () => {
    const commands = [
      { atMs: cutMs, do: 'partition', groups: [[alone], range(4).filter((id) => id !== alone)] },
      { atMs: cutMs + 840, do: 'crash', replica: 3 },
      { atMs: 1_000, do: 'heal' },
    ];
    const { report } = await play(manifest.id, { workload: payments(1), commands });
    expect(report.clients.accepted).toBe(1);
    expect(report.simulatedMs).toBeLessThan(6_000);
  });

  it('a replica reports a commit whose proof is beside the chain, if views go by in vain', () => {
    const replica = startReplica(manifest);
    const chain = chainTo(3);
    replica.hear(0, ...chain.map(answer), answer(blockOn(chain[1], 5)));
    for (let view = 7; view <= 40; view++) open(replica, view);
    const effects = replica.hear(0, { type: 'TC', view: 40, timeouts: timeoutsOf(40, 0, 0, 0), justify: [] });
    expect(broadcasts(effects).map(({ type }) => type)).toContain('STATUS');
  });

  it.each([oneSource.views, oneSource.views + 1])(
    'a liar soon stops being the only source of %i blocks',
    (gap) => {
      const replica = startReplica(manifest);
      let waits = 0;
      for (const block of chainTo(gap).slice(1).reverse()) {
        if (askedOfAll(replica.hear(0, answer(block))).includes(block.parent)) continue;
        waits++;
        expect(askedOfAll(replica.fire('status'))).toEqual([block.parent]);
      }
      expect(waits).toBe(gap > oneSource.views ? 0 : oneSource.overdue);
    },
  );

  it('a stalled replica asks all for a block whose certificate came in a refused proposal', () => {
    const replica = startReplica(manifest);
    const [first, hidden, early] = chainOf(1, 2, 1_001);
    replica.hear(0, early);
    for (let view = 4; view <= 40; view++) open(replica, view);
    const effects = replica.hear(0, { type: 'TC', view: 40, timeouts: timeoutsOf(40, 0, 0, 0), justify: [] });
    expect(askedOfAll(effects)).toEqual([blockDigest(hidden)]);
    expect(askedOfAll(replica.hear(0, answer(hidden)))).toEqual([blockDigest(first)]);
  });

  it('new gaps do not crowd out an old one', () => {
    const replica = startReplica(manifest);
    const chain = chainTo(12);
    replica.hear(0, ...chain.filter(({ view }) => view % 2 === 0).map(answer));
    const missing = chain.filter(({ view }) => view % 2 === 1);
    expect(askedOfAll(replica.fire('status'))).toEqual(missing.map(blockDigest));
  });

  it.each([viewsAhead + 2, 900_000_000])('a replica follows certificates to view %i', (view) => {
    const replica = startReplica(manifest);
    const chain = chainOf(1, view, view + 1, view + 2);
    expect(listCommitted(replica.hear(0, ...chain.toReversed().map(answer)))).toContain(view);
    expect(replica.state.tree.views.length).toBeLessThan(viewsAhead);
  });
}
