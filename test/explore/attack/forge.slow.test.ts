/** Liars that make up messages: they break a protocol that skips a check, and no other. */

import { afterEach, expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { loadProtocol } from '../../../src/assembly/load-protocol.ts';
import type { CommandEvent } from '../../../src/core/kernel/trace.ts';
import { buildAttack } from '../../../src/explore/attack/attack-of.ts';
import { Harness } from '../../../src/explore/attack/harness.ts';
import { forgeMessage } from '../../../src/explore/attack/liars.ts';
import type { Acts } from '../../../src/explore/attack/situation.ts';
import { makeLiar } from '../../../src/explore/attack/versions.ts';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import { loadFiles, unload } from '../../support/cli/custom-protocols.ts';
import { checks, provedBy } from '../../support/search/proved.ts';
import { parseQuestion } from '../../support/search/question.ts';
import { listViolated } from '../../support/search/searches.ts';

afterEach(unload);

/** Runs in which a liar speaks after each instant, until one violates a verdict. */
async function talk(protocol: string, runs: number, instants: number) {
  const question = parseQuestion(`protocol=${protocol}&replicas=4&liars=1`);
  const [harness, rng] = [await Harness.open(question), createRng(1)];
  const said: CommandEvent[] = [];
  for (let run = 0; run < runs && harness.finding() === null; run++) {
    harness.restore(harness.beginning);
    let acts: Acts = [];
    for (let left = instants; left > 0 && harness.engine.ended === null; left--) {
      const events = await harness.instant(acts);
      said.push(
        ...events.filter((event) => event.kind === 'command').filter(({ command }) => command.do === 'say'),
      );
      const inFlight = events.flatMap((event) => (event.kind === 'command' ? [] : event.sent));
      acts = rng.chance('speaks', 0.6) ? forgeMessage({ question, harness, rng, inFlight }) : [];
    }
  }
  return { said, finding: harness.finding() };
}

/** R1 hears nothing until the others have decided. Then the leader speaks once. */
async function deceive(conditions: readonly string[], tries: number) {
  await loadFiles({ 'proved.ts': provedBy(conditions) });
  const question = parseQuestion('protocol=my-protocol&replicas=4');
  const [harness, rng] = [await Harness.open(question), createRng(1)];
  await harness.instant([makeLiar(0), { do: 'partition', groups: [[1], [0, 2, 3]] }]);
  while (harness.engine.state.now < 30_000) await harness.instant();
  await harness.instant([{ do: 'heal' }], 31_000);
  const moment = harness.save();
  for (let left = tries; left > 0 && harness.finding() === null; left--) {
    harness.restore(moment);
    const acts = forgeMessage({ question, harness, rng, inFlight: [] });
    if (!acts.some((act) => act.do === 'say' && act.content.type === 'PROOF')) continue;
    await harness.instant(acts);
    while (harness.engine.state.now < 41_000 && harness.engine.ended === null) await harness.instant();
  }
  return harness.finding();
}

it.each(Object.entries(checks))('a proof without the check of its %s forks the log', async (_name, left) => {
  const finding = await deceive(
    Object.values(checks).filter((check) => check !== left),
    2_000,
  );
  const attack = await buildAttack({ ...(finding ?? expect.unreachable()), method: 'guided' }, () => true);
  expect(await listViolated(attack)).toContain('agreement');
});

it('a handler that throws on a proof gets one sentence, with the message and the line', async () => {
  const tried = deceive(['votes[0].slot === proposal.slot', ...Object.values(checks)], 2_000);
  await expect(tried).rejects.toThrow(/^expected .*PROOF .*votes none.*TypeError.*, at proved.ts:\d+$/);
});

it('a proof with all checks does not', async () => {
  expect(await deceive(Object.values(checks), 100)).toBeNull();
});

it.each(Object.keys(known.protocols))('the liars of %s can sign all that they make up', async (protocol) => {
  const { cluster, grammar } = await loadProtocol(protocol);
  const { said, finding } = await talk(protocol, 2, 20);
  expect(said.flatMap(({ refused }) => refused ?? [])).toEqual([]);
  expect(
    new Set(said.flatMap(({ sent }) => sent.map(({ message }) => message.type))).size,
  ).toBeGreaterThanOrEqual(Math.min(2, grammar.types.length));
  if (cluster.model !== 'crash') expect(finding).toBeNull();
});
