/** An event that no rule speaks of says what came of it all the same (nothing is unexplained). */

import { expect, it } from 'vitest';
import { createEngine } from '../../../src/engine/engine.ts';
import { examplesOf } from '../../support/fixtures.ts';

async function sentences(id: string): Promise<readonly string[]> {
  const engine = createEngine();
  const opened = await engine.open({ kind: 'catalogue', id }, 'inline');
  if ('problem' in opened) throw new Error(opened.problem);
  await engine.move(opened.frame.cursor, { kind: 'quiet' });
  return (await engine.feed(0, 1_000)).map(({ sentence }) => sentence);
}

it('who is sent what, or that nobody is sent anything', async () => {
  const said = await sentences('primary-crash');
  expect(said).toContainEqual(expect.stringMatching(/^R1.*REQUEST 6.*sends.*R0\.$/));
  expect(said).toContainEqual(expect.stringMatching(/^R1.*timer.*R0, R2 and.*\.$/));
});

it.each(['primary-crash', 'partition-3-1', ...examplesOf('calm'), ...examplesOf('fork')])(
  'no event of %s only fires or is only taken in',
  async (id) => {
    const bare = (await sentences(id)).filter((said) => /(timer fires| takes in [^;]*?)\.$/.test(said));
    expect(bare.filter((said) => !said.includes(' and sends ') && !said.includes('nothing'))).toEqual([]);
  },
);
