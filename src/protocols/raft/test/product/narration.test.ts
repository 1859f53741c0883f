/** What the sandbox tells when too few replicas are left for an election. */
import { expect, it } from 'vitest';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';

it('with three of five down, the terms keep rising and the headline says that nobody can win', async () => {
  const page = await sandbox('raft-first');
  await page.press(page.engine.restart({ replicas: 5 }));
  await page.play();
  const leader = page.now().frame.replicas[0].glyph.leaders[0];
  await page.act([0, 1, 2].map((step) => ({ do: 'crash', replica: (leader + step) % 5 })));
  const terms = [];
  for (let presses = 0; presses < 10; presses++) {
    await page.play(1);
    const [fact] = page.now().frame.narration.facts;
    if (fact?.kind !== 'timeout') continue;
    terms.push(fact.because.term);
    expect(page.caption().words).toMatch(/^Nobody can win/);
  }
  expect(terms[0]).toBe(2);
  expect(page.now().frame.replicas.find(({ glyph }) => glyph).glyph.view).toBeGreaterThan(4);
});
