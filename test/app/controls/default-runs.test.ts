/** A change of protocol changes only the protocol, and a released address keeps its run. */
import { expect, it } from 'vitest';
import { withDefaultFirst } from '../../../src/app/controls/header/sections.ts';
import { openAddress } from '../../../src/app/screens/sandbox/open-address.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';

const engine = createEngine();

async function findDefault(protocol: string) {
  return withDefaultFirst(await engine.catalogue(protocol))[0];
}

it.each(packs)(
  '$definition.id opens without a fault, and on PBFT’s payment if it has a ledger',
  async (pack) => {
    const entry = await findDefault(pack.definition.id);
    expect(entry).toMatchObject({ id: pack.opensOn ?? pack.scenarios[0].id, kind: 'normal', featured: true });
    if ((entry.solves ?? 'log') !== 'log') return;
    const { workload, network, names, commands } = (await findDefault('pbft')).scenario;
    expect(entry.scenario).toMatchObject({ workload, network, names, commands });
  },
);

it.each(packs.filter(({ opensOn }) => opensOn))('#/$definition.id?at=3 keeps its run', async (pack) => {
  const { store } = pageOnFake({ engine });
  await openAddress({ store, engine }, `#/${pack.definition.id}?at=3`);
  expect(store.getState().info.scenario.id).toBe(pack.scenarios[0].id);
});
