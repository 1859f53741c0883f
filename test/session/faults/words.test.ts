/** After a fault, the parts of the page agree in what they call things. */
import { expect, it } from 'vitest';
import { firstScenarios, sandbox } from '../../support/app/sandbox.ts';

const open = (protocol) => sandbox(firstScenarios.find((id) => id.startsWith(protocol)));

it('Inside knows which replicas run two copies', async () => {
  const page = await open('tendermint');
  for (const liar of [0, 1]) await page.use('lie', liar);
  await page.play(4);
  const inside = (replica) => page.engine.inside(page.now().frame.cursor, replica, null);
  expect([await inside(0), await inside(2)]).toMatchObject([{ hasCopies: true }, { hasCopies: false }]);
});

it('captions keep one name for the second value of a lying leader', async () => {
  const page = await open('raft');
  await page.play(4);
  await page.use('lie', 2);
  for (let left = 5; left > 0; left--) {
    await page.play(1);
    expect(page.caption().words).not.toMatch(/null request|executed a no-op|\(nothing/);
  }
});
