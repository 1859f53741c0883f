/** A run that is put beside a long log must first be simulated as far as that log. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { streamUntil } from '../../support/app/stream.ts';

const first = await sandbox('pbft-log');
const { frame, info } = await streamUntil(first.engine, first.now(), 90);
const file = JSON.parse(JSON.stringify(info.session));

/** Puts Tendermint beside the long log. Returns what the page has shown as its progress. */
async function compareWithTendermint(onProgress) {
  const long = await sandbox('pbft-log');
  const { store, actions } = pageOnFake({ engine: long.engine });
  await actions.open({ kind: 'json', value: file }, frame.cursor);
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1_000));
  onTestFinished(() => clock.mockRestore());
  const shown = new Set();
  store.subscribe(({ beside }) => {
    if (beside?.simulated === undefined) return;
    shown.add(beside.simulated);
    onProgress(actions);
  });
  await actions.compareProtocol('tendermint');
  return { shown, beside: store.getState().beside, other: long.session.branches.all.at(-1).run };
}

it('shows the progress of a run beside the open one, which ends with the comparison', async () => {
  const whole = await compareWithTendermint(() => {});
  expect(whole.shown.size).toBeGreaterThan(0);
  expect(whole.beside.simulated).toBeUndefined();
  expect(whole.beside.way.at(-1).at).toBeGreaterThan(0.9 * frame.at);

  const closed = await compareWithTendermint((actions) => void actions.standBeside(null));
  expect(closed.beside).toBeNull();
  expect(closed.other.length).toBeLessThan(whole.other.length);
});
