/** Improvises a run in the sandbox as a lecturer does: several payments, a few faults, and many Delivers. */
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import * as registry from '../../../src/protocols/registry.ts';
import { type Sandbox, sandbox } from './sandbox.ts';

const MAX_DELIVERS = 80;
const TOOLS = ['crash', 'crash', 'partition', 'lie', 'lie', 'delay', 'drop'];

/** The run that opens with each protocol that keeps a ledger. */
export const ledgerScenarios: readonly string[] = Object.values(registry).flatMap(({ opensOn }) =>
  opensOn?.endsWith('-log') ? opensOn : [],
);

/** @param look is called after each act and each Deliver */
export async function improvise(
  id: string,
  seed: number,
  look: (page: Sandbox, move: 'pay' | 'fault' | 'deliver', from: number) => unknown,
): Promise<Sandbox> {
  const rng = createRng(1000 * seed + ledgerScenarios.indexOf(id));
  const scenario = findSource(id, known);
  const replicas = rng.chance('large', 0.25) ? 7 : scenario.protocol.replicas;
  const page = await sandbox({ ...scenario, protocol: { ...scenario.protocol, replicas } });
  const cursor = () => page.now().frame.cursor;
  const act = async (move, call) => {
    const from = cursor();
    const answer = await call;
    if ('problem' in answer) return;
    await page.press(Promise.resolve(answer));
    await look(page, move, from);
  };
  const deliver = async (count: number) => {
    for (let done = 0; done < count; done++) {
      const from = cursor();
      const goesOn = (await page.play(1)) === 1;
      if (cursor() > from) await look(page, 'deliver', from);
      if (!goesOn) return;
    }
  };
  const pay = async (count: number) => {
    for (let paid = 0; paid < count; paid++) {
      await act('pay', page.engine.intervene(cursor(), { do: 'pay' }));
      await deliver(rng.whole('between', 0, 1));
    }
  };
  await pay(rng.whole('first', 1, 4));
  await deliver(rng.whole('lead', 0, 4));
  for (let faults = rng.whole('faults', 1, 3); faults > 0; faults--) {
    const { replicas: all, groups } = page.now().frame;
    const down = all.find(({ status }) => status === 'crashed');
    const cure = down ? { do: 'recover', replica: down.id } : groups.length > 1 && { do: 'heal' };
    const target = { kind: 'replica', replica: rng.pick('replica', [0, ...all.keys()]) };
    const fault =
      cure && rng.chance('cures', 0.6) ? { commands: [cure] } : { tool: rng.pick('tool', TOOLS), target };
    await act('fault', page.engine.applyFault(cursor(), fault));
    await pay(rng.whole('more', 1, 3));
    await deliver(rng.whole('rounds', 2, 6));
  }
  await deliver(MAX_DELIVERS);
  return page;
}
