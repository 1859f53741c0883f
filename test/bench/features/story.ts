/** The story and the list of payments, in a run with faults and in one that is ten times as long. */
import { known } from '../../../src/assembly/known.ts';
import { pay } from '../../../src/core/scenario/one-payment.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { cpuMs } from '../../support/cpu.ts';
import type { Figure } from '../figures.ts';

const PAYS_EVERY_MS = 250;
const PAYERS = 4;
const REPEATS = 8;

/** Every 20 payments, a replica restarts and another is cut off. One lies from the middle on, if it can. */
export function createTroubledRun(protocol: string, payments: number) {
  const commands = Array.from({ length: payments }, (_, paid) =>
    pay((paid + 1) * PAYS_EVERY_MS, (paid % PAYERS) + 1),
  );
  for (let paid = 0; paid < payments; paid += 20) {
    const after = (more: number): number => (paid + more) * PAYS_EVERY_MS + 5;
    const replica = (paid / 20) % 2;
    commands.push(
      { atMs: after(2), do: 'crash', replica },
      { atMs: after(6), do: 'recover', replica },
      { atMs: after(11), do: 'drop-all', from: [1 - replica] },
      { atMs: after(14), do: 'lift', from: [1 - replica] },
    );
  }
  if (known.protocols[protocol].cluster.model === 'byzantine')
    commands.push({ atMs: (payments / 2) * PAYS_EVERY_MS + 7, do: 'behave', replica: 2, as: 'equivocate' });
  commands.sort((a, b) => a.atMs - b.atMs);
  return { version: 1, session: { scenario: `${protocol}-log`, commands } };
}

export async function* timeStory(protocol: string, measure = measureMs): AsyncIterable<Figure> {
  // The first run only warms the code up.
  await timeUses(protocol, 20, measureMs);
  const small = await timeUses(protocol, 20, measure);
  const large = await timeUses(protocol, 200, measure);
  for (const [use, ms] of large) {
    const aim = `${Math.round(small.get(use))} with 20 payments`;
    yield { name: `${protocol}, 200 payments and faults: ${use}`, value: Math.round(ms), unit: 'ms', aim };
  }
}

async function measureMs(_name: string, work: () => unknown, times = 1): Promise<number> {
  const before = cpuMs();
  for (let done = 0; done < times; done++) await work();
  return (cpuMs() - before) / times;
}

/** Processor milliseconds for each use, shortly before the last payment. */
async function timeUses(protocol: string, payments: number, measure: typeof measureMs) {
  const page = await sandbox(createTroubledRun(protocol, payments));
  const { engine } = page;
  const getCursor = (): number => page.now().frame.cursor;
  const show = async (answer: Parameters<typeof page.press>[0]): Promise<void> => {
    await page.press(answer);
    await engine.verdicts(getCursor());
    await engine.story(page.session.branches.current.seen);
  };
  const round = { kind: 'round', toCaption: true, skipsRoutine: true } as const;
  await page.press(engine.move(0, { kind: 'time', target: 1_000 * (payments - 3) * PAYS_EVERY_MS }));
  const uses = [
    ['the first story', () => engine.story(getCursor()), 1],
    ['a frame', () => engine.frame(getCursor()), REPEATS],
    ['Deliver', () => show(engine.move(getCursor(), round)), REPEATS],
    ['Back', () => show(engine.move(getCursor(), { ...round, back: true })), REPEATS],
    ['the sentences of its faults', () => engine.faultSentences(false), 1],
    ['How does it end?', engine.outcome, 1],
    ['Pay', () => show(engine.intervene(getCursor(), { do: 'pay' })), 1],
  ] as const;
  const times = new Map<string, number>();
  for (const [use, work, repeats] of uses)
    times.set(use, await measure(`${payments}: ${use}`, work, repeats));
  return times;
}
