/**
 * Thresholds that meet every condition survive as many crashes as the condition on progress counts. The
 * replicas that crash are those that took part in the last decision, or the only ones that saw it.
 */
import { expect, it } from 'vitest';
import { getManifest } from '../../src/assembly/loaded.ts';
import { packs } from '../../src/assembly/protocols.ts';
import { resolveSetting } from '../../src/features/proofs/service/proof-sheet.ts';
import { evaluateConditions } from '../../src/session/inspection/conditions.ts';
import { runSource } from '../support/runs/lie-runs.ts';
import { isSoak } from '../support/suite.ts';

const row = { kind: 'deposit', account: 1, asset: 'USD', amount: '7' };
const range = (length) => [...Array(length).keys()];

/** Each threshold alone with each value. The soak also changes every two together. */
function listSettings(protocol, replicas) {
  const { thresholds } = getManifest(protocol);
  const usual = Object.entries(thresholds(resolveSetting({ protocol, without: [], replicas }).value));
  const singles = usual.flatMap(([name, { value: paper }]) =>
    range(replicas).flatMap((index) => (index + 1 === paper ? [] : { [name]: index + 1 })),
  );
  const pairs = isSoak ? singles.flatMap((first) => singles.map((second) => ({ ...first, ...second }))) : [];
  const byText = [{}, ...singles, ...pairs].map((own) => [String(Object.entries(own).sort()), own]);
  return [...new Map(byText).values()];
}

async function countPromisedCrashes(protocol, replicas, own) {
  const setting = resolveSetting({ protocol, without: [], replicas, own }).value;
  const { conditions } = await evaluateConditions(protocol, setting);
  if (conditions.some(({ holds }) => !holds)) return 0;
  return conditions.find(({ id }) => id === 'progress').groups.seats.filter((seat) => seat === 'down').length;
}

/** The proposal reaches a bare quorum, and one type of message passes only to or from those that crash. */
function listAttacks(protocol, replicas, crashes) {
  const { types } = getManifest(protocol).grammar;
  const ofHue = (hues) => types.filter(({ looks }) => hues.test(looks.hue)).map(({ type }) => type);
  return range(isSoak ? replicas : 1).flatMap((first) => {
    const order = range(replicas).map((index) => (first + index) % replicas);
    const down = order.slice(0, crashes);
    const unseen = ofHue(/proposal/).map((type) => ({ type, to: order.slice(-crashes) }));
    const losses = ofHue(/vote/).flatMap((type) => [
      { type, to: order.slice(crashes) },
      { type, from: order.slice(crashes) },
    ]);
    return [[], ...losses].map((loss) => [
      ...unseen.concat(loss).map((pattern) => ({ atMs: 1000, do: 'drop-all', ...pattern })),
      { atMs: 1000, do: 'submit', client: 0, row },
      ...down.map((replica) => ({ atMs: 1060, do: 'crash', replica })),
      { atMs: 1060, do: 'lift' },
      { atMs: 1500, do: 'submit', client: 0, row },
    ]);
  });
}

const protocols = packs.filter(({ conditions }) => conditions).map(({ definition }) => definition.id);

// Six replicas leave the most choice, and PBFT and Tendermint then promise more crashes than f.
it.each(protocols.flatMap((id) => (isSoak ? [3, 4, 5, 6, 7] : [6]).map((replicas) => [id, replicas])))(
  '%s with %i replicas answers after the crashes that its thresholds promise',
  { timeout: 3_600_000 },
  async (id, replicas) => {
    let runs = 0;
    for (const own of listSettings(id, replicas)) {
      const crashes = await countPromisedCrashes(id, replicas, own);
      for (const commands of crashes > 0 ? listAttacks(id, replicas, crashes) : []) {
        const { report } = await runSource({
          version: 1,
          id: 'promised-crashes',
          // Every slot ends with a checkpoint, so the crashes also hit those that confirmed one.
          protocol: { id, replicas, options: { checkpointInterval: 1, own } },
          network: { delayMs: 10 },
          workload: { count: 1 },
          commands,
          until: { quiet: true, ms: 30_000 },
        });
        expect.soft(report.clients.accepted, JSON.stringify({ own, commands })).toBe(3);
        runs++;
      }
    }
    if (replicas > 3) expect(runs).toBeGreaterThan(0);
  },
);
