/** The choices of a liar in the protocols whose leaders take turns. A protocol that is absent is skipped. */
import { describe, expect, it } from 'vitest';
import {
  answer,
  listChoices,
  listFlights,
  playToChoice,
  takeLiar,
  takeLiarWithRival,
} from '../../support/app/liar.ts';
import { firstScenarios, type Sandbox, sandbox } from '../../support/app/sandbox.ts';

function present(...protocols: string[]): string[] {
  return protocols.map((protocol) => `${protocol}-first`).filter((id) => firstScenarios.includes(id));
}

async function withLiar(id: string, liar: number): Promise<Sandbox> {
  const page = await sandbox(id);
  await takeLiar(page, liar);
  return page;
}

/** All choices of so many deliveries. */
async function collectChoices(page: Sandbox, deliveries: number) {
  const choices = [];
  for (let left = deliveries; left > 0; left--) {
    await page.play(1);
    choices.push(...listChoices(page));
  }
  return choices;
}

async function playUntil(page: Sandbox, isWanted: (choice) => boolean) {
  for (let left = 60; left > 0 && !listChoices(page).some(isWanted); left--) await page.play(1);
  return listChoices(page).find(isWanted);
}

/** What the honest receivers do with the messages of a choice. */
async function listFates(page: Sandbox, { about }): Promise<string[]> {
  const choice = listChoices(page).find((open) => open.about.type === about.type);
  const flights = listFlights(page, choice).map(({ id }) => id);
  const fates = new Set<string>();
  while (page.now().frame.inFlight.some(({ id }) => flights.includes(id))) {
    await page.press(page.engine.move(page.now().frame.cursor, { kind: 'step' }));
    for (const { id, fate } of page.now().frame.fates) if (flights.includes(id)) fates.add(fate);
  }
  return [...fates].filter((fate) => fate !== 'crashed');
}

function toAll({ receivers }, name: string): Record<number, string> {
  return Object.fromEntries(receivers.map(({ replica }) => [replica, name]));
}

it.each(present('hotstuff', 'jolteon', 'streamlet'))(
  '%s: votes for empty blocks do not stop the run',
  async (id) => {
    const page = await withLiar(id, 2);
    let votes = 0;
    for (let left = 12; left > 0; left--) {
      await page.play(1);
      const { blocks } = page.now().frame.board;
      for (const { options } of listChoices(page).filter(({ kind }) => kind === 'vote')) {
        votes++;
        expect(blocks.some((block) => block.payment && options.some(({ value }) => value === block.id))).toBe(
          true,
        );
      }
    }
    expect(votes).toBeGreaterThan(0);
  },
);

it.each(present('simplex'))('%s: the user is asked about a proposal only once', async (id) => {
  const choices = await collectChoices(await withLiar(id, 1), 6);
  expect(choices.filter(({ kind }) => kind === 'proposal')).toHaveLength(1);
});

it.each(present('hotstuff'))(
  '%s: an empty block has a label, and the letter that the board shows',
  async (id) => {
    const page = await withLiar(id, 1);
    const { options } = await playUntil(page, (choice) =>
      choice.options.some(({ label }) => label === 'Empty'),
    );
    const { value } = options.find(({ label }) => label === 'Empty');
    const { board, letters } = page.now().frame;
    const { letter, payment } = board.blocks.find((block) => block.id === value);
    expect([letter, payment]).toEqual([letters[value], undefined]);
  },
);

describe.each(present('hotstuff', 'jolteon'))('%s, in a view change', (id) => {
  async function playToHiding(type: string) {
    const page = await withLiar(id, 1);
    await page.play(3);
    await page.use('crash', 0);
    const choice = await playUntil(
      page,
      ({ about, options }) => about.type === type && options.some(({ label }) => label === 'Hide'),
    );
    await answer(page, choice, toAll(choice, 'Hide'));
    return { page, choice };
  }

  it('honest replicas accept a TIMEOUT that hides its certificate', async () => {
    const { page, choice } = await playToHiding('TIMEOUT');
    const sent = page.now().frame.inFlight.filter(({ from }) => from === 1);
    expect(sent.flatMap(({ summary }) => summary.carried ?? [])).toEqual([]);
    expect(await listFates(page, choice)).toEqual(['taken']);
  });

  it('they refuse a TC that hides it, because the TIMEOUTs of others name it', async () => {
    const { page, choice } = await playToHiding('TC');
    expect(await listFates(page, choice)).toEqual(['refused']);
  });
});

describe.each(present('tendermint'))('%s, in a view change', (id) => {
  it('the liar can vote for a payment in place of nil', async () => {
    const page = await withLiar(id, 1);
    await page.use('crash', 0);
    const choice = await playToChoice(page, 'PREVOTE');
    expect(choice.options.map(({ label }) => label)).toContain('nil');
    await answer(page, choice, { 2: 'A', 3: 'nil' });
    const votes = page.now().frame.inFlight.filter(({ from }) => from === 1);
    expect(votes.filter(({ summary }) => !summary.forNone).map(({ to }) => to)).toEqual([2]);
  });

  it('its second proposal hides the valid round that the first one names', async () => {
    const page = await sandbox(id);
    await takeLiarWithRival(page, 1);
    // Rounds have a polka, but the delay and the liar's split keep them from deciding.
    await page.act([{ do: 'delay-all', type: 'PRECOMMIT', view: 0, from: [0], byMs: 5000 }]);
    const choice = await playUntil(page, ({ kind, about }) => kind === 'proposal' && about.view > 0);
    const sent = listFlights(page, choice);
    expect(sent.map(({ summary }) => Number(summary.text.because.validRound) >= 0)).toEqual([
      true,
      true,
      false,
    ]);
  });
});

describe.each(present('gasper'))('%s', (id) => {
  it('an attestation for a payment is a choice, and evidence is none', async () => {
    const types = async (liar: number) =>
      (await collectChoices(await withLiar(id, liar), 10)).map(({ about }) => about.type);
    expect(await types(2)).toContain('ATTEST');
    expect(await types(1)).not.toContain('EVIDENCE');
  });
});

it.each(present('mysticeti'))('%s: a choice covers an empty twin that left a moment earlier', async (id) => {
  const page = await withLiar(id, 0);
  await takeLiar(page, 1);
  const choice = await playToChoice(page);
  expect(choice.receivers.map(({ hears }) => hears)).toEqual(['a', 'b']);
});
