/** The Lie tool under the protocols whose liar can act as a leader without an election. */
import { describe, expect, it } from 'vitest';
import { PRETENCE_RULE } from '../../../src/core/kernel/lie.ts';
import * as registry from '../../../src/protocols/registry.ts';
import { answer, playToChoice, takeLiar } from '../../support/app/liar.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { everyNth } from '../../support/suite.ts';

const definitions = Object.values(registry).map(({ definition }) => definition);
const scenarios = Object.values(registry)
  .filter(({ definition }) => definition.behaviours.equivocate?.parameters?.firstClient)
  .map(({ scenarios: [first] }) => first.id);

async function openAfter(id: string, replicas: number, deliveries: number): Promise<Sandbox> {
  const page = await sandbox(id);
  await page.press(page.engine.restart({ replicas }, 0));
  await page.play(deliveries);
  return page;
}

/** The last value in flight from the liar to each replica. */
function proposalsOf(page: Sandbox, liar: number) {
  const flights = page.now().frame.inFlight.filter(({ from, to }) => from === liar && Number.isInteger(to));
  const last = Math.max(...flights.map(({ summary }) => (summary.digest && summary.slot) || 0));
  return flights.filter(({ summary }) => summary.digest && summary.slot === last);
}

async function playToFork(page: Sandbox, slot: number): Promise<void> {
  const hasExecuted = ({ glyph, behaviour }) => behaviour !== 'honest' || glyph.executedSlot >= slot;
  for (let left = 4; left > 0 && !page.now().frame.replicas.every(hasExecuted); left--) await page.play(1);
}

describe.each(scenarios)('%s', (id) => {
  const cases = [3, 4, 5, 7].flatMap((replicas) =>
    [0, 2, 3, 4, 5, 20].flatMap((done) => [0, 1, replicas - 1].map((liar) => [replicas, done, liar])),
  );

  it.each(everyNth(cases, 5))(
    '%i replicas, %i deliveries: R%i forks the log with two payments',
    async (n, done, liar) => {
      const page = await openAfter(id, n, done);
      await page.use('lie', liar);
      const countValues = () => new Set(proposalsOf(page, liar).map(({ summary }) => summary.digest)).size;
      for (let left = 2; left > 0 && countValues() < 2; left--) await page.play(1);
      expect(countValues()).toBe(2);

      const { frame } = page.now();
      const proposals = proposalsOf(page, liar);
      const { view, slot } = proposals[0].summary;
      const letters = [...new Set(proposals.map(({ summary }) => frame.letters[summary.digest]))];
      expect(frame.board.key.map(({ letter }) => letter)).toEqual(expect.arrayContaining(letters));
      expect(frame.replicas[liar].glyph).toMatchObject({ view, leaders: [liar], change: null });

      await playToFork(page, slot);
      const { board, broken } = page.now().frame;
      const column = board.columns.findIndex((other) => other.slot === slot);
      const cells = board.rows.filter(({ lies }) => !lies).map((row) => row.cells[column]);
      expect(broken.property).toBe('agreement');
      expect([...new Set(cells.map(({ letter }) => letter))]).toEqual(letters);
      expect(cells.filter(({ form, isRefused }) => form !== 'final' || isRefused)).toEqual([]);
    },
  );

  it.each([0, 1, 2])('R%i uses the payment that waits, and needs only one more client', async (liar) => {
    const page = await openAfter(id, 3, 1);
    await page.use('lie', liar);
    await page.play(2);
    const { clients, board } = page.now().frame;
    expect([clients.length, board.key.map(({ letter }) => letter)]).toEqual([2, ['A', 'B']]);
  });

  it.each([true, false])('the caption tells of a pretence unless the liar leads (%s)', async (leads) => {
    const page = await openAfter(id, 3, 20);
    const liar = page.now().frame.board.rows.findIndex((row) => row.leads === leads);
    await page.use('lie', liar);
    await page.play(1);
    const told = page.now().frame.narration.facts.map(({ kind, code }) => code ?? kind);
    expect(told).toEqual(leads ? ['equivocation'] : [PRETENCE_RULE, 'equivocation']);
  });

  it.each([true, false])('the choice and the fork tell of the false claim (leads: %s)', async (leads) => {
    const page = await openAfter(id, 3, 20);
    const liar = page.now().frame.board.rows.findIndex((row) => row.leads === leads);
    await takeLiar(page, liar);
    let lastChoice = await playToChoice(page);
    for (let left = 6; left > 0 && !page.now().frame.broken; left--) {
      lastChoice = page.now().frame.choices?.[0] ?? lastChoice;
      await page.play(1);
    }
    const { frame, info } = page.now();
    const { narration } = definitions.find((definition) => definition.id === info.protocol.id);
    const [cause] = Object.values(narration).flatMap((row) => row.whyMisled ?? []);
    expect(lastChoice.situation).toBeDefined();
    expect(frame.narration.alarm.at(-1)).toContain(cause);
  });

  it.each(['a', 'b'])('all replicas agree if all of them are on side %s', async (side) => {
    const page = await openAfter(id, 5, 20);
    const [{ glyph }] = page.now().frame.replicas;
    await takeLiar(page, 1);
    await answer(page, await playToChoice(page), { 0: side, 2: side, 3: side, 4: side }, { stands: true });
    await page.play();
    const { replicas, broken } = page.now().frame;
    const honest = replicas.filter(({ behaviour }) => behaviour === 'honest');
    // The liar's own replica has executed the first payment, and says so to its client.
    expect(broken?.property).toBe(side === 'a' ? undefined : 'client-sound');
    expect(new Set(honest.map(({ root }) => root)).size).toBe(1);
    expect(honest[0].glyph.executedSlot).toBeGreaterThan(glyph.executedSlot);
  });

  it.each([
    [true, 'aa', false],
    [true, 'ba', true],
    [false, 'aa', false],
    [false, 'ba', true],
  ])('by hand, a liar that leads (%s) and says %s forks the log: %s', async (leads, answers, forks) => {
    const page = await openAfter(id, 3, 20);
    const liar = page.now().frame.board.rows.findIndex((row) => row.leads === leads);
    const fault = { tool: 'lie', target: { kind: 'replica', replica: liar }, byHand: true } as const;
    await page.press(page.engine.applyFault(page.now().frame.cursor, fault));
    await page.play(1);
    const [{ about, options, receivers }, ...others] = page.now().frame.choices;
    expect([others, options.filter(({ cannot }) => cannot)]).toEqual([[], []]);

    const hears = Object.fromEntries(receivers.map(({ replica }, at) => [replica, answers[at]]));
    await page.press(page.engine.choose(page.now().frame.cursor, { liar, about, hears }));
    const digestOf = (option: string) => options.find((other) => other.id === option).value;
    const sent = proposalsOf(page, liar).map(({ summary }) => summary.digest);
    expect(sent).toEqual([...answers].map(digestOf));
    expect(page.now().frame.board.key.map(({ letter }) => letter)).toEqual(
      expect.arrayContaining(['a', 'b'].map((option) => page.now().frame.letters[digestOf(option)])),
    );

    await playToFork(page, about.slot);
    expect(page.now().frame.broken?.property).toBe(forks ? 'agreement' : undefined);
  });

  it('the caption gives the ledger’s reason when the losing payment is executed', async () => {
    const page = await openAfter(id, 3, 20);
    const fault = {
      tool: 'lie',
      target: { kind: 'replica', replica: 1 },
      sides: { a: [0, 2], b: [] },
    } as const;
    await page.press(page.engine.applyFault(page.now().frame.cursor, fault));
    const isRefused = () => page.now().frame.board.rows[0].cells.some((cell) => cell.isRefused);
    for (let left = 20; left > 0 && !isRefused(); left--) await page.play(1);
    const { board, narration } = page.now().frame;
    expect(narration.sentences.join(' ')).toContain(board.key.at(-1).refused);
  });

  it('an older request of the first client is not taken for its payment', async () => {
    const page = await sandbox(id);
    await page.press(page.engine.restart({ delayMs: { min: 5, max: 40 }, seed: 6 }, 0));
    while (page.now().frame.clients[0].request?.state !== 'accepted') await page.play(1);
    const paid = page.now().frame.board.key.map(({ letter }) => letter);
    await page.use('lie', 0);
    await page.play();
    const { contested } = page.now().frame;
    expect(contested.filter(({ letter }) => !paid.includes(letter))).toHaveLength(2);
  });

  it('a replica that has missed its version gets the same one later', async () => {
    const page = await openAfter(id, 3, 20);
    await page.use('lie', 1);
    await page.play(1);
    const missed = proposalsOf(page, 1).at(-1);
    const letter = page.now().frame.letters[missed.summary.digest];
    await page.use('drop', missed.id);
    await page.play(8);
    const { board } = page.now().frame;
    const column = board.columns.findIndex(({ slot }) => slot === missed.summary.slot);
    expect(board.rows[missed.to].cells[column]).toMatchObject({ letter, form: 'final' });
  });
});
