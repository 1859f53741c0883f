/** Warnings that stay in sight, also when nobody pressed a button for what they warn of. */
import { expect, it } from 'vitest';
import { Guarantees } from '../../../src/app/guarantees/guarantees.tsx';
import { VerdictsTab } from '../../../src/app/inspector/verdicts/verdicts-tab.tsx';
import { protocols } from '../../../src/assembly/protocols.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { markup } from '../../support/app/render.ts';

const changing = Object.values(protocols).filter(({ cluster }) => cluster.members !== undefined);

it.each(changing)(
  '$title: a change of members in a file that leaves no quorum is warned of',
  async ({ id }) => {
    const { store, actions } = pageOnFake({ engine: createEngine() });
    const commands = [
      { atMs: 0, do: 'crash', replica: 3 },
      { atMs: 0, do: 'crash', replica: 2 },
      { atMs: 500, do: 'members', set: [{ replica: 1, weight: 0 }] },
    ];
    const value = { version: 1, id: 'change', protocol: { id, replicas: 5 }, commands };
    expect([await actions.open({ kind: 'json', value }), store.getState().notices]).toEqual([true, {}]);
    const warns = async (ms: number) => {
      await actions.move({ kind: 'time', target: 1000 * ms });
      const { landed, info } = store.getState();
      const evidence = await markup(<VerdictsTab />, { landed, info });
      return (
        evidence.includes('500 ms') &&
        (await markup(<Guarantees />, { landed, info })).includes('indicator-faults status-warning')
      );
    };
    expect([await warns(400), await warns(900), await warns(400)]).toEqual([false, true, false]);
  },
);
