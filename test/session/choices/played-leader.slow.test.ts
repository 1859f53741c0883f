/** A played leader reuses requests, or waits for a later one. The tests make the calls of the editor. */
import { expect, it } from 'vitest';
import { requestName } from '../../../src/core/replica/say/seen.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { good } from '../../support/pages.ts';

const workload = {
  commands: [{ kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '25.00' }],
  opening: [1, 2, 3, 4].map((account) => ({ account, asset: 'USD', amount: '100.00' })),
};

function open(id: string, commands: readonly object[] = []): Promise<Sandbox> {
  const network = { delayMs: { min: 20, max: 20 } };
  return sandbox({ version: 1, id: 'played', protocol: { id, replicas: 4 }, network, workload, commands });
}

const cursorOf = (page: Sandbox): number => page.now().frame.cursor;

async function nextProposal(page: Sandbox) {
  const find = () => page.now().frame.choices?.find(({ kind }) => kind === 'proposal');
  for (let rounds = 0; rounds < 30 && !find(); rounds++) await page.play(1);
  const { liar, about, receivers } = find();
  const sheet = good(await page.engine.lieSheet(cursorOf(page), { liar, about }));
  return { liar, about, receivers, sheet };
}

function takeOver(page: Sandbox, replica: number): Promise<void> {
  return page.act([
    { do: 'behave', replica, as: 'bribed' },
    { do: 'control', replica },
  ]);
}

async function proposeToAll(page: Sandbox, withRequests: readonly string[]): Promise<void> {
  const { liar, about, receivers, sheet } = await nextProposal(page);
  const { edits } = sheet.values.find((value) => `${value.edits.withRequests}` === `${withRequests}`);
  const hears = Object.fromEntries(receivers.map(({ replica }) => [replica, 'edited']));
  await page.press(page.engine.choose(cursorOf(page), { liar, about, hears, edits }));
}

async function wait(page: Sandbox): Promise<void> {
  const { liar, about, sheet } = await nextProposal(page);
  expect(sheet.canWait).toBe(true);
  await page.press(page.engine.choose(cursorOf(page), { liar, about, hears: {}, waits: true }));
}

/** The requests of each value that was sent, in order. */
function listProposed(page: Sandbox): readonly string[] {
  const values = page.session.run.recording.log.values.names.recentAt(cursorOf(page));
  return values.flatMap(({ requests }) => (requests?.length ? requests.map(requestName).join(' ') : []));
}

/** The clients in the order in which R0 has executed their requests and answered them. */
function listAnswered(page: Sandbox): readonly string[] {
  const sent = listSteps(page, 0).flatMap((step) => step.sent);
  return [...new Set(sent.filter(({ message }) => message.type === 'REPLY').map(({ to }) => to))];
}

function listSteps(page: Sandbox, replica: number) {
  const events = page.session.run.recording.slice(0, cursorOf(page));
  return events.filter((event) => event.kind === 'replica' && event.replica === replica);
}

async function finish(page: Sandbox): Promise<void> {
  await page.play();
  const { broken, clients } = page.now().frame;
  expect(broken).toBeUndefined();
  expect(clients.filter(({ request }) => request?.state === 'waiting')).toEqual([]);
}

it('Tendermint prevotes nil on a request that is proposed after its execution', async () => {
  const page = await open('tendermint');
  await page.play();
  await takeOver(page, 1);
  await page.act([{ do: 'pay' }]);
  await proposeToAll(page, ['c0/1']);
  await finish(page);
  const { summary } = page.session.run.assembly.manifest;
  const sent = listSteps(page, 2).flatMap((step) => step.sent.map(({ message }) => summary(message)));
  expect(sent.find(({ type, slot }) => type === 'PREVOTE' && slot === 2).forNone).toBe(true);
});

it.each(['hotstuff', 'simplex'])('%s: a block carries one payment twice, which does no harm', async (id) => {
  const page = await open(id);
  await takeOver(page, 0);
  await proposeToAll(page, ['c0/1', 'c0/1']);
  await finish(page);
  expect(listProposed(page)).toContain('c0/1 c0/1');
});

it('a composed lie can repeat a request too', async () => {
  const versions = [{ to: [1, 2, 3], edits: { withRequests: ['c0/1', 'c0/1'] } }];
  const lies = [{ type: 'PROPOSE', versions }];
  const page = await open('hotstuff', [{ atMs: 0, do: 'behave', replica: 0, as: 'tell', lies }]);
  await finish(page);
  expect(listProposed(page)).toContain('c0/1 c0/1');
});

it.each(['pbft', 'tendermint', 'hotstuff', 'paxos'])(
  '%s: the leader puts a later payment first',
  async (id) => {
    const page = await open(id);
    await takeOver(page, 0);
    await wait(page);
    expect(listProposed(page)).toEqual([]);
    expect(page.now().frame.act).toContain('c0');
    await page.act([{ do: 'pay' }]);
    await finish(page);
    expect(listAnswered(page)).toEqual(['c1', 'c0']);
    // No timer had to expire.
    expect(page.now().frame.at).toBeLessThan(300_000);
  },
);

it('the wait outlasts further answers if the later payment arrives in the same instant', async () => {
  const page = await sandbox('first-light');
  const target = { kind: 'replica', replica: 0 } as const;
  await page.press(page.engine.applyFault(cursorOf(page), { tool: 'lie', target, byHand: true }));
  await wait(page);
  const { liar, about } = await nextProposal(page);
  await page.press(page.engine.choose(cursorOf(page), { liar, about, hears: { 3: 'silence' } }));
  await finish(page);
  expect(listAnswered(page)).toEqual(['c1', 'c0']);
  // The overtaken payment still has the first letter.
  expect(listProposed(page).slice(0, 2)).toEqual(['c0/1', 'c1/1']);
});

it('a leader that waits in vain is replaced', async () => {
  const page = await open('pbft');
  await takeOver(page, 0);
  await wait(page);
  await finish(page);
  const { recording, assembly } = page.session.run;
  expect(assembly.manifest.view(recording.stateAt(1, cursorOf(page)).protocol)).toBe(1);
  // It keeps the request, so nobody may say that it ignores it.
  const notes = recording.log.requests.notesOf({ client: 'c0', timestamp: 1 });
  expect(notes.map(({ kind }) => kind)).not.toContain('ignored');
});

it('a vote cannot be put off', async () => {
  const page = await open('pbft');
  await takeOver(page, 1);
  for (let rounds = 0; rounds < 5 && !page.now().frame.choices; rounds++) await page.play(1);
  const [{ liar, about }] = page.now().frame.choices;
  expect(good(await page.engine.lieSheet(cursorOf(page), { liar, about })).canWait).toBe(false);
  const answer = await page.engine.choose(cursorOf(page), { liar, about, hears: {}, waits: true });
  expect(answer).toHaveProperty('problem');
});
