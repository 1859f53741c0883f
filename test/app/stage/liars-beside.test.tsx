/** One liar in a protocol that tolerates only crashes: the page says that f does not cover it. */

import { expect, it } from 'vitest';
import { TopicEvidence } from '../../../src/app/guarantees/evidence.tsx';
import { Outcome } from '../../../src/app/tools/branches/pair.tsx';
import { crashCluster } from '../../../src/core/kernel/cluster.ts';
import type { Frame } from '../../../src/session/frames/frame.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { markup, runInfo, textOf } from '../../support/app/render.ts';
import { faultyWith } from '../../support/faulty.ts';

it('counts a liar against zero, not against the crashes that are tolerated', async () => {
  const faulty = faultyWith({ down: [2] });
  const words = async (more: Partial<Frame['faulty']>) =>
    textOf(
      await markup(
        <TopicEvidence
          topic="faults"
          moment={{
            frame: { ...scriptedFrame(1), faulty: { ...faulty, ...more } },
            info: await runInfo(),
            verdicts: [],
          }}
        />,
      ),
    );
  expect(await words({})).toContain('1 liar');
  expect(await words(faultyWith({ down: [2] }, crashCluster))).toContain('3 of 4');
  for (const kind of ['lied', 'diskless', 'damaged'] as const)
    expect(await words(faultyWith({ [kind]: [2] }, crashCluster))).toMatch(/^1 [^=]*tolerates no[^=]*$/);
  expect(await words(faultyWith({ down: [2] }, undefined, [5000, 4120, 880]))).toMatch(/8\.8\s%.*33\.3\s%/);
  expect(await words({ protocol: 'Nakamoto', work: 30 })).toMatch(/^[^=]*30 %/);
});

it('says above two stages what came of each run', async () => {
  const frame = scriptedFrame(1);
  const headline = 'Two honest replicas disagree about slot 2';
  const faulty = { ...faultyWith({ lied: [2] }, crashCluster), lied: true };
  const broken = { property: 'agreement', headline, because: '', faulty, slot: 2 } as never;
  const paid = frame.clients.map((client) => ({ ...client, accepted: 2 }));
  const info = await runInfo();
  const describe = async (more: Partial<Frame>) =>
    textOf(await markup(<Outcome moment={{ frame: { ...frame, ...more }, info, verdicts: [] }} />));
  const raft = await describe({ clients: paid, broken });
  const pbft = await describe({ clients: [] });
  expect(raft).toContain(headline);
  expect(raft).toContain(String(2 * paid.length));
  expect(pbft).not.toContain(headline);
});
