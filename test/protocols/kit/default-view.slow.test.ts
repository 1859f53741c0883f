/** The ring and the board of a protocol for one decision that does not say how it looks. */
import { afterAll, expect, it } from 'vitest';
import { unload } from '../../support/cli/custom-protocols.ts';
import { pageSession, runTo } from '../../support/pages.ts';
import { column, gridAt } from '../../support/runs/grids.ts';
import { scenarioFor, singleShot } from '../../support/slips/files.ts';

afterAll(unload);

it('counts only the votes of the current view, and shows a certificate with its view and value', async () => {
  const commands = [{ type: 'COMMIT' }, { type: 'PROPOSE', view: 2 }].map((lost) => ({
    atMs: 0,
    do: 'drop-all',
    ...lost,
  }));
  const run = await runTo(
    pageSession({ commands: [], scenario: await scenarioFor(singleShot, { commands }, '1,0') }),
    90,
  );
  const { manifest, plan } = run.assembly;
  const prepares: number[] = [];
  let inThirdView = 0;
  for (let cursor = 8; cursor <= 90; cursor++) {
    const [state, ctx] = [run.recording.stateAt(1, cursor).protocol, { ...plan, self: 1 }];
    const { view, slots } = manifest.glyph(state, ctx);
    if (state.committed === view) expect(manifest.waitingFor(state, ctx)).toMatchObject({ type: 'COMMIT' });
    expect(slots.filter((held) => held.slot !== 1 || held.view !== view)).toEqual([]);
    prepares[view] = slots[0]?.rings[0]?.count ?? 0;
    if (view === 2) inThirdView = cursor;
  }
  // Only the leader of view 2 knows its proposal.
  expect(prepares.slice(0, 3)).toEqual([4, 4, 1]);
  expect(column(gridAt(run, inThirdView), 'prepared')[1]).toMatchObject({ letter: '1', text: 'view 1' });
});
