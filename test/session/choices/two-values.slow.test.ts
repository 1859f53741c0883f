/** Every replica of every protocol as the liar: what the default choice sends, and what the others would. */
import { afterAll, describe, expect, it } from 'vitest';
import { known, setCustomProtocols } from '../../../src/assembly/known.ts';
import { defineProtocol } from '../../../src/protocols/kit/index.ts';
import { expandProtocol } from '../../../src/protocols/kit/small/protocol.ts';
import { listValues } from '../../../src/session/frames/letters.ts';
import { isSide } from '../../../src/session/frames/liar-choice.ts';
import { answer, listChoices, listFlights, playToChoice, takeLiar } from '../../support/app/liar.ts';
import { firstScenarios, type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { loadFiles, template, unload } from '../../support/cli/custom-protocols.ts';
import { scenarioOf, use } from '../../support/problems/runs.ts';
import { sampleScenarios } from '../../support/runs/sample.ts';
import { everyNth } from '../../support/suite.ts';

const MAX_DELIVERIES = 30;
const LATER_DELIVERIES = 14;

/** The values of the lie's two sides. */
function listPossibleValues({ options }): string[] {
  return [
    ...new Set<string>(
      options.filter(isSide).flatMap(({ value, cannot }) => (value && !cannot ? value : [])),
    ),
  ];
}

/** The first choice that has two values for at least two receivers. */
async function playToTwoValues(page: Sandbox) {
  for (let left = MAX_DELIVERIES; left > 0; left--) {
    const choice = listChoices(page).find(
      (open) => listPossibleValues(open).length === 2 && open.receivers.length > 1,
    );
    if (choice !== undefined) return choice;
    await page.play(1);
  }
  return undefined;
}

function listSentValues(page: Sandbox, choice): string[] {
  const own = listFlights(page, choice).filter(
    ({ to, summary }) => !summary.forNone && choice.receivers.some(({ replica }) => replica === to),
  );
  return [...new Set(own.map(({ summary }) => summary.digest ?? summary.carried?.[0]))].sort();
}

async function expectTwoValues(page: Sandbox, choice): Promise<void> {
  const { frame } = page.now();
  const values = listPossibleValues(choice).sort();
  expect(listSentValues(page, choice)).toEqual(values);
  // Inputs have names, and need no legend.
  const names =
    frame.task?.values ??
    listValues(frame)
      .filter(({ words }) => /\d\s(USD|BTC)/.test(words))
      .map(({ letter }) => letter);
  expect(names).toEqual(expect.arrayContaining(values.map((value) => frame.letters[value])));

  for (const { id, value } of choice.options) {
    await answer(page, choice, Object.fromEntries(choice.receivers.map(({ replica }) => [replica, id])));
    expect(listSentValues(page, choice), id).toEqual(value === null ? [] : [value]);
  }
}

function lacksRival(page: Sandbox): boolean {
  const { frame, info } = page.now();
  return !frame.task && !info.session.session.commands.some((act) => act.do === 'submit');
}

/**
 * A liar that has got no rival payment votes first, and some replica hears another vote than the true one.
 */
async function expectFalseVote(page: Sandbox): Promise<void> {
  const choice = await playToChoice(page);
  expect(choice.kind).toBe('vote');
  expect(choice.receivers.some(({ hears }) => !['a', 'silence'].includes(hears))).toBe(true);
}

describe.each(everyNth(firstScenarios, 3))('%s', (id) => {
  it('with any replica as the liar, the default choice is a false vote, or two values of the legend', async () => {
    const { frame: start, info } = (await sandbox(id)).now();
    const isMined = known.protocols[info.protocol.id].cluster.work;
    const speakers: number[] = [];
    const honest = start.replicas
      .filter(({ behaviour }) => behaviour === 'honest')
      .map((replica) => replica.id);
    for (const liar of honest) {
      const page = await sandbox(id);
      // The scenario may have a liar of its own, which would leave too few receivers.
      for (const { id: other } of start.replicas.filter((replica) => !honest.includes(replica.id)))
        await page.act([{ do: 'behave', replica: other, as: 'honest' }]);
      await takeLiar(page, liar);
      if (lacksRival(page)) {
        await expectFalseVote(page);
        speakers.push(liar);
        continue;
      }
      const choice = await playToTwoValues(page);
      if (choice === undefined) continue;
      speakers.push(liar);
      await expectTwoValues(page, choice);
    }
    // A miner chooses when to publish, and not what.
    expect(speakers).toEqual(isMined ? [] : honest);
  });
});

/** True for a proposal or a vote with two versions, of which one may be for nil or for an empty block. */
function offersTwo({ kind, options, receivers }): boolean {
  const versions = options.filter((option) => isSide(option) && !option.cannot);
  return ['proposal', 'vote'].includes(kind) && versions.length === 2 && receivers.length > 1;
}

/** Checks every choice on the way, and returns how many of them offer two values. */
async function playDefaults(page: Sandbox): Promise<number> {
  let checked = 0;
  for (let left = LATER_DELIVERIES; left > 0; left--) {
    const { frame } = page.now();
    const legend = frame.task?.values ?? listValues(frame).map(({ letter }) => letter);
    for (const choice of listChoices(page).filter(offersTwo)) {
      const where = `R${choice.liar} ${JSON.stringify(choice.about)}`;
      const values = listPossibleValues(choice).sort();
      expect(new Set(choice.receivers.map(({ hears }) => hears)), where).toEqual(new Set(['a', 'b']));
      expect(listSentValues(page, choice), where).toEqual(expect.arrayContaining(values));
      expect(legend, where).toEqual(expect.arrayContaining(values.map((value) => frame.letters[value])));
      checked++;
    }
    await page.play(1);
  }
  return checked;
}

describe.each(everyNth(sampleScenarios, 2))('later choices in %s', (id) => {
  it.each([[[0]], [[0, 1]], [[1, 2]]])('with the liars %j, each one sends its two values', async (liars) => {
    const page = await sandbox(id);
    const { frame, info } = page.now();
    // Two liars need two honest receivers, and a commander receives nothing.
    if (frame.replicas.length < 4 || frame.task)
      await page.press(page.engine.restart({ replicas: 5, faults: null }, 0));
    for (const { id: replica, behaviour } of page.now().frame.replicas)
      if (behaviour !== 'honest') await page.act([{ do: 'behave', replica, as: 'honest' }]);
    for (const liar of liars) await takeLiar(page, liar);
    const isMined = known.protocols[info.protocol.id].cluster.work !== undefined;
    const offersTwoValues = (await playDefaults(page)) > 0;
    if (!offersTwoValues && lacksRival(page)) await expectFalseVote(page);
    else expect(offersTwoValues).toBe(!isMined);
  });
});

describe('a protocol of the user', () => {
  afterAll(() => {
    unload();
    setCustomProtocols();
  });

  const small = expandProtocol({
    id: 'mine',
    messages: { PROPOSE: { value: 'value' }, VOTE: { value: 'value' } },
    start(me) {
      if (me.id === me.leader) me.broadcast('PROPOSE', { value: me.input });
    },
    on: {
      PROPOSE: (me, { value }) => me.broadcast('VOTE', { value }),
      VOTE(me, { value }) {
        if (me.got('VOTE', { value }).length === me.quorum) me.decide(value);
      },
    },
  });

  it.each([
    ['the small API', 0, () => defineProtocol(small)],
    ['the small API', 1, () => defineProtocol(small)],
    ['the kit', 0, () => loadFiles({ 'protocol.ts': template })],
  ])('written with %s, R%i sends two values', async (_, liar, define) => {
    use({ ...(await define()), id: 'mine' });
    const page = await sandbox('first-light');
    await page.press(page.engine.open({ kind: 'json', value: scenarioOf({}) }, 'inline'));
    await takeLiar(page, liar);
    await expectTwoValues(page, await playToTwoValues(page));
  });
});
