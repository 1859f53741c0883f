/** Whatever has happened before, the ledger accepts what Pay and Keep paying send. */
import { expect, it } from 'vitest';
import { packs } from '../../../src/assembly/protocols.ts';
import { transfer } from '../../../src/core/scenario/builders.ts';
import { createRng } from '../../../src/explore/swarm/draw/rng.ts';
import { listDifferences } from '../../../src/session/outcome/model/aspects.ts';
import { readOutcome } from '../../../src/session/outcome/read-outcome.ts';
import { playOpenRun, reportOutcome } from '../../../src/session/outcome/report.ts';
import { drawFault } from '../../support/app/mixed-faults.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';
import { isSoak } from '../../support/suite.ts';

const SEEDS = Number(process.env.RUNS ?? 6);
const STEPS = 16;

const pay = (page: Sandbox) => page.act([{ do: 'pay' }]);
const listSubmits = ({ session }: Sandbox) =>
  session.run.assembly.plan.commands.filter((one) => one.do === 'submit');

async function keepPaying(page: Sandbox): Promise<void> {
  const streamed = await page.engine.streamPayment(page.now().frame.cursor);
  if ('cursor' in streamed) await page.press(page.engine.move(streamed.cursor, { kind: 'step' }));
}

/** All requests at the end of the run, with what they ask for. Null if the replicas have forked. */
async function listRequests({ session }: Sandbox) {
  const played = await playOpenRun(session);
  if (played.ending === 'violated') return null;
  return readOutcome(played).requests.map((request) => {
    const operation = request.key.split(' ')[1];
    return { ...request, operation, read: session.run.assembly.application.readOperation(operation) };
  });
}

/** Returns the payments of Pay and Keep paying. */
async function improvise(page: Sandbox, seed: number) {
  const rng = createRng(seed);
  const sent = [];
  const sendWith = async (press): Promise<void> => {
    const { length } = listSubmits(page);
    await press(page);
    sent.push(...listSubmits(page).slice(length));
  };
  // The engine refuses a fault that does not fit the moment.
  const tryFault = async (fault): Promise<void> => {
    const answer = await page.engine.applyFault(page.now().frame.cursor, fault);
    if (!('problem' in answer)) await page.press(Promise.resolve(answer));
  };
  const lieStep = rng.whole('lie', 0, 4);
  for (let step = 0; step < STEPS; step++) {
    if (step === lieStep) {
      const target = { kind: 'replica', replica: rng.whole('liar', 0, 2) };
      await tryFault({ tool: 'lie', target, ...(rng.chance('by hand', 0.5) && { byHand: true }) });
    }
    const what = rng.pick('what', ['pay', 'pay', 'stream', 'deliver', 'deliver', 'deliver']);
    if (what === 'deliver') await page.play(rng.whole('deliveries', 1, 8));
    else await sendWith(what === 'pay' ? pay : keepPaying);
    if (rng.chance('fault', 0.08)) await tryFault(drawFault(page.now(), rng));
  }
  return sent;
}

const runs = packs.flatMap(({ opensOn, lookAlike }) => (lookAlike ? [opensOn, lookAlike] : []));
const cases = runs.flatMap((id, index) =>
  Array.from({ length: SEEDS }, (_, n) => [id, 100 * index + n] as const),
);

const sample = isSoak ? cases : cases.filter(([, seed]) => [301, 504, 1401].includes(seed));

it.each(sample)('refuses no payment among lies and faults: %s, seed %i', async (id, seed) => {
  const page = await sandbox(id);
  const sent = await improvise(page, seed);
  const requests = (await listRequests(page)) ?? [];
  // Lie gives a payment that is on its way a rival, and only one of the two can be paid.
  const hasLostToRival = ({ read }): boolean =>
    requests.some(
      (other) =>
        other.result === 'done' && other.read?.account === read.account && other.read.nonce === read.nonce,
    );
  const refused = requests
    .filter(({ client, operation }) =>
      sent.some((one) => one.client === client && one.operation === operation),
    )
    .filter((request) => request.result === 'refused' && !hasLostToRival(request));
  expect(sent.length).toBeGreaterThan(0);
  expect(refused.map(({ client, read }) => [client, read.account, read.nonce])).toEqual([]);
});

/** The second payment of this account overtakes the first, so the ledger expects its nonce again. */
async function skipNonce(page: Sandbox, account: number, nonce: number): Promise<void> {
  const { length } = page.now().frame.clients;
  const submit = (client: number, own: number) => {
    const row = { ...transfer(account, 3 - account, '1'), nonce: own };
    return page.act([{ do: 'submit', row, client, newClient: true }]);
  };
  await submit(length + 1, nonce);
  await submit(length, nonce + 1);
  await page.play();
}

it('pays even if every account has skipped a nonce', async () => {
  const page = await sandbox('first-light');
  await page.play();
  await skipNonce(page, 1, 1);
  await skipNonce(page, 2, 0);
  for (let press = 0; press < 3; press++) {
    await pay(page);
    await page.play();
  }
  const results = (await listRequests(page)).map(({ result }) => result);
  expect(results.filter((result) => result === 'refused')).toHaveLength(2);
  expect(results.slice(-3)).toEqual(['done', 'done', 'done']);
});

it('spends no money that only a corrupted replica sees', async () => {
  const page = await sandbox('pbft-log');
  await page.act([{ do: 'submit', row: transfer(1, 2, '75') }]);
  await page.play();
  await page.use('corrupt', 0);
  await pay(page);
  expect((await listRequests(page)).map(({ result }) => result)).toEqual(['done', 'done', 'done']);
});

const opening = runs.filter((id) => id.endsWith('-log'));

it.each(opening.filter((id) => isSoak || id === 'simplex-log'))(
  'refuses only one of a lie’s payments: %s',
  async (id) => {
    const page = await sandbox(id);
    await pay(page);
    await page.play(2);
    await page.use('lie', 0);
    await pay(page);
    await pay(page);
    await page.play(6);
    await pay(page);
    const refused = ((await listRequests(page)) ?? []).filter(({ result }) => result === 'refused');
    expect(refused.length).toBeLessThan(2);
  },
);

it('does not compare the wait for a refusal with the wait for a payment', async () => {
  const { session } = await sandbox('pbft-log');
  const { outcome } = good(await reportOutcome(session));
  const requests = outcome.requests.map((request) => ({ ...request, result: 'refused', wait: 40_000 }));
  expect(listDifferences({ ...outcome, requests }, outcome)).toEqual(['value']);
});
