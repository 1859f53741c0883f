/** A liar cannot prevent finality by hiding its notarised blocks from the echo. */
import { expect, it } from 'vitest';
import { payments, play, say, silent } from '../../../../test/support/bounds/bound.ts';
import type { Request } from '../../kit/index.ts';
import { blockDigest, genesisDigest } from '../messages.ts';

const epochMs = 200;
const workload = payments(1);

async function findRequest(): Promise<Request> {
  const events = [];
  await play('streamlet', { workload, commands: [] }, { onEvent: (event) => events.push(event) });
  return events.find(({ input }) => input?.envelope).input.envelope.message;
}

it('a payment becomes final although R1 shows the last vote for each of its blocks only to R0', async () => {
  const commands = [silent(1), { do: 'drop-all', type: 'PROPOSE' }, { atMs: 5 * epochMs, do: 'lift' }];
  let parent = genesisDigest;
  let payload = [await findRequest()];
  for (let epoch = 6; epoch < 70; epoch += 4) {
    const proposal = { type: 'PROPOSE', epoch, parent, payload: [] };
    const digest = blockDigest(proposal);
    commands.push(
      say(epoch * epochMs - 100, 1, [2, 3], { type: 'BLOCK', proposal, votes: [] }),
      say(epoch * epochMs - 5, 1, [0], { type: 'BLOCK', proposal, votes: [{ type: 'VOTE', epoch, digest }] }),
    );
    // R2 and R3 propose on a shorter chain, so the next notarised block is R0's.
    parent = blockDigest({ epoch: epoch + 3, parent: digest, payload });
    payload = [];
  }
  const { report } = await play('streamlet', { workload, commands });
  expect(report.verdicts.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
  expect(report.clients.accepted).toBe(1);
});
