/** A voter that the user makes lie: what the tool adds, whom the lie reaches, and what the story says. */
import { describe, expect, it } from 'vitest';
import * as registry from '../../../src/protocols/registry.ts';
import { answer, listChoices, playToChoice, takeLiar } from '../../support/app/liar.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

function countAddedPayments(page: Sandbox): number {
  return page.now().info.session.session.commands.filter((command) => command.do === 'submit').length;
}

/** Delivers until the first fact of the caption is of this kind. */
async function playTo(page: Sandbox, kind: string): Promise<void> {
  for (let left = 20; left > 0 && page.now().frame.narration.facts[0]?.kind !== kind; left--)
    await page.play(1);
}

const VOTING = { pbft: 'first-light', tendermint: 'tendermint-first', hotstuff: 'hotstuff-first' };

describe.each(Object.entries(VOTING).filter(([protocol]) => protocol in registry))('%s', (_, id) => {
  it('a lying follower adds no payment, and its lie reaches a replica that is running', async () => {
    const page = await sandbox(id);
    await page.use('crash', 3);
    await takeLiar(page, 2);
    const { receivers } = await playToChoice(page);
    expect(countAddedPayments(page)).toBe(0);
    expect(receivers.some(({ replica, hears }) => replica !== 3 && hears !== 'a')).toBe(true);
  });

  it('the story blames the false vote for the missing quorum and for the timeout', async () => {
    const page = await sandbox(id);
    await page.use('crash', 3);
    await takeLiar(page, 2);
    await playToChoice(page);
    await page.play(1);
    expect(page.now().frame.subject.slot).toBe(1);
    says(page.caption().words);
    await playTo(page, 'timeout');
    says(page.caption().words);
  });

  it('the first decision says why the false vote did not matter', async () => {
    const page = await sandbox(id);
    await takeLiar(page, 3);
    await playTo(page, 'decision');
    expect(page.now().frame.subject.slot).toBe(1);
    says(page.caption().words);
  });
});

it('silence is told like a false vote, and a true vote is no lie', async () => {
  for (const heard of ['silence', 'A']) {
    const page = await sandbox('first-light');
    await takeLiar(page, 2);
    await answer(page, await playToChoice(page), { 0: heard, 1: heard, 3: heard }, { stands: true });
    await playTo(page, 'decision');
    says(page.caption().words);
  }
});

it('a leader’s lie also reaches two running replicas if its second side is down', async () => {
  const page = await sandbox('first-light');
  await takeLiar(page, 0);
  await page.use('crash', 3);
  const { receivers } = await playToChoice(page);
  expect(receivers.slice(0, 2).map(({ hears }) => hears)).toEqual(['a', 'b']);
});

it('a leader that has proposed already lies in that slot, with the one client', async () => {
  const page = await sandbox('first-light');
  await page.play(2);
  await takeLiar(page, 0);
  await page.play(1);
  expect(listChoices(page).map(({ about }) => about)).toEqual([{ type: 'COMMIT', view: 0, slot: 1 }]);
  expect(page.now().frame.clients).toHaveLength(1);
  says(page.now().frame.board.key.find(({ letter }) => letter === 'B').words);
});

it('the next leader gets no payments if it has a slot to take over', async () => {
  const page = await sandbox('first-light');
  await page.play(2);
  await page.act([{ do: 'drop-all', type: 'COMMIT', to: [0, 1, 2], view: 0 }]);
  await page.play(2);
  await takeLiar(page, 1);
  await playToChoice(page, 'NEW-VIEW');
  expect([countAddedPayments(page), listChoices(page).length]).toEqual([0, 1]);
});

it('the next leader is offered to hide the payment, and the others refuse that', async () => {
  const page = await sandbox('first-light');
  await page.play(2);
  await page.act([{ do: 'drop-all', type: 'COMMIT', to: [0, 1, 2], view: 0 }]);
  await page.play(1);
  await takeLiar(page, 1);
  const { receivers, options } = await playToChoice(page, 'NEW-VIEW');
  const heard = receivers.map(({ hears }) => options.find(({ id }) => id === hears).label);
  expect(heard).toEqual(['Hide', 'Hide', 'Hide']);
  await page.play(1);
  expect(page.now().frame.narration.facts[0]).toMatchObject({ kind: 'refusal', who: [0, 2, 3] });
});

it.each([3, 4])(
  'after %i deliveries, a leader’s two payments are not those of the waiting payer',
  async (count) => {
    const page = await sandbox('first-light');
    await page.play(count);
    await takeLiar(page, 0);
    const { clients, names } = page.now().frame;
    expect(clients.map(({ id }) => names.clients[id])).toEqual([
      'Alice',
      'Tom (paying Alice)',
      'Tom (paying Susan)',
    ]);
  },
);

it.each(
  [
    { protocol: 'streamlet', liar: 1 },
    { protocol: 'gasper', liar: 2 },
    { protocol: 'gasper', liar: 3 },
  ].filter(({ protocol }) => protocol in registry),
)(
  '$protocol: the lie of R$liar has a conclusion when several blocks become final',
  async ({ protocol, liar }) => {
    const page = await sandbox(`${protocol}-payment`);
    await takeLiar(page, liar);
    says(page.caption().words);
    const isDecided = (): boolean => page.now().frame.narration.facts.some(({ kind }) => kind === 'decision');
    for (let left = 70; left > 0 && !isDecided(); left--) await page.play(1);
    says(page.caption().words);
  },
);

it('a follower with nothing left to vote on gets one ordinary payment', async () => {
  const page = await sandbox('first-light');
  await page.play();
  await takeLiar(page, 2);
  expect((await playToChoice(page)).about.slot).toBe(2);
  expect([countAddedPayments(page), page.now().frame.clients.length]).toEqual([1, 1]);
});

it.runIf('jolteon' in registry)(
  'a liar that keeps two payments for its turn votes honestly until then',
  async () => {
    const page = await sandbox('jolteon-first');
    await takeLiar(page, 2);
    const { receivers } = await playToChoice(page, 'VOTE');
    expect([countAddedPayments(page), receivers.map(({ hears }) => hears)]).toEqual([2, ['a']]);
  },
);
