/** Settings offers the options that lectures turn on, as the protocols declare them. */
import { expect, it } from 'vitest';
import { readOptions } from '../../../src/app/controls/settings/fields.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import { good } from '../../support/pages.ts';

async function open(protocol: object) {
  const engine = createEngine();
  const value = { version: 1, id: 'options', title: 'Options', protocol };
  const { info } = good(await engine.open({ kind: 'json', value }, 'inline'));
  async function restart(counts: Record<string, string>, switches = {}) {
    const { own, shared } = readOptions({ counts, switches }, info);
    return good(await engine.restart({ own, options: shared }, 0)).info;
  }
  return { info, restart };
}

it.each([
  ['pbft', 'checkpointInterval'],
  ['raft', 'checkpointInterval'],
  ['paxos', 'checkpointInterval'],
  ['hotstuff', 'viewsPerLeader'],
  ['jolteon', 'viewsPerLeader'],
  ['simplex', 'batch'],
  ['streamlet', 'batch'],
  ['mysticeti', 'batch'],
  ['nakamoto', 'confirmations'],
])('%s offers %s', async (id, name) => {
  const { restart } = await open({ id, replicas: 4 });
  expect((await restart({ [name]: '3' })).counts[0]).toMatchObject({ name, value: 3 });
});

it.each([
  ['10', 20],
  ['1', 2],
  ['', 5],
])('with the interval "%s", a window of 5 becomes %i', async (typed, windowSlots) => {
  const { restart } = await open({ id: 'pbft', replicas: 4, options: { windowSlots: 5 } });
  const { session } = await restart({ checkpointInterval: typed });
  expect(session.session.scenario.protocol.options.windowSlots).toBe(windowSlots);
});

it('turns on tentative execution, and refuses an interval of 0', async () => {
  const { info, restart } = await open({ id: 'pbft', replicas: 4 });
  const { switches } = await restart({}, { tentative: true });
  expect(switches.find(({ name }) => name === 'tentative').isOn).toBe(true);
  const { problems } = readOptions({ counts: { checkpointInterval: '0' }, switches: {} }, info);
  expect(Object.keys(problems)).toEqual(['checkpointInterval']);
});
