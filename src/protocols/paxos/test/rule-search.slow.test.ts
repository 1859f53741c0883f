/** The page's search for a rule that has no prepared scenario. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { askAboutRule } from '../../../../test/support/rule-run.ts';

it('goes on from a broken lemma to a fork', async () => {
  // The clock stands still, so a busy machine cannot end the search.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
  onTestFinished(() => clock.mockRestore());
  expect(await askAboutRule('paxos', 'short-promise-quorum')).toMatchObject({
    question: { bugs: ['short-promise-quorum'], goal: 'fork' },
    run: { outcome: 'fork', brokenLemma: { lemma: 'safe-proposal' } },
  });
});
