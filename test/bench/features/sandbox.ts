/** The calls that the sandbox makes to its engine, with a short log and with a long one. */
import { createEngine } from '../../../src/engine/engine.ts';
import * as registry from '../../../src/protocols/registry.ts';
import { listLies } from '../../../src/session/every-lie/model/lies.ts';
import { WITHOUT_FAULT } from '../../../src/session/frames/way.ts';
import { playToChoice, takeLiar } from '../../support/app/liar.ts';
import { type Sandbox, sandbox } from '../../support/app/sandbox.ts';
import { streamUntil } from '../../support/app/stream.ts';
import { good } from '../../support/pages.ts';
import type { Figure } from '../figures.ts';
import { GESTURE_MS, time, WAIT_MS } from './timed.ts';

/** The run that the protocol's address opens. With more than one payment, Keep paying has added the rest. */
async function openLog(protocol: string, payments: number): Promise<Sandbox> {
  const entry = Object.values(registry).find(({ scenarios }) => scenarios[0]?.protocol.id === protocol);
  const page = await sandbox(entry.opensOn ?? entry.scenarios[0].id);
  await page.press(streamUntil(page.engine, page.now(), payments - 1));
  return page;
}

/** The first figure includes loading and compiling the code, as the first click of a visit does. */
export async function* timeOutcome(protocol: string, payments: number): AsyncIterable<Figure> {
  const aim = payments === 1 ? 200 : 1_000;
  const name = `${protocol}, ${payments} payments: How does it end?`;
  const page = await openLog(protocol, payments);
  const { engine } = page;
  await page.use('crash', 0);
  yield time(`${name} A crash`, aim, engine.outcome);
  await page.press(engine.undo());
  await takeLiar(page, 0);
  yield time(`${name} A played liar`, aim, engine.outcome);
  if (payments === 1) return;
  await page.press(engine.undo());
  await page.press(engine.applyGesture(page.now().frame.cursor, EARLY_CRASH));
  yield time(`${name} A crash at the start`, aim, engine.outcome);
}

const EARLY_CRASH = { kind: 'lane', tool: 'crash', replica: 0, at: 10_000 } as const;

export async function* timeLog(protocol: string): AsyncIterable<Figure> {
  for (const payments of [3, 30, 300]) {
    const page = await openLog(protocol, payments);
    for (const use of [timeMoves, timeFiles, timeFault, timeEveryLie, timeEarlyFault])
      for await (const figure of use(page))
        yield { ...figure, name: `${protocol}, ${payments} payments: ${figure.name}` };
  }
}

async function* timeMoves(page: Sandbox): AsyncIterable<Figure> {
  const { engine } = page;
  yield time('Pay', GESTURE_MS, () => page.act([{ do: 'pay' }]));
  yield time('Deliver', GESTURE_MS, () => page.play(1));
  const { cursor } = page.now().frame;
  const scrub = (target: number) => engine.move(cursor, { kind: 'event', target });
  yield time('scrubbing to the middle', GESTURE_MS, () => scrub(Math.round(cursor / 2)));
  yield time('the verdicts', GESTURE_MS, () => engine.verdicts(cursor));
  yield time('the whole diagram', WAIT_MS, engine.wholeRun);
}

async function* timeFiles(page: Sandbox): AsyncIterable<Figure> {
  const { info, frame } = page.now();
  const source = { kind: 'json', value: JSON.parse(JSON.stringify(info.session)) } as const;
  yield time('opening its link or file', WAIT_MS, () => createEngine().open(source, 'inline', frame.cursor));
}

async function* timeFault(page: Sandbox): AsyncIterable<Figure> {
  const { engine } = page;
  yield time('a crash', GESTURE_MS, () => page.use('crash', 0));
  yield time('its sentence', GESTURE_MS, () => engine.faultSentences(false));
  yield time('its outcome', WAIT_MS, engine.outcome);
  yield time('the comparison without it', WAIT_MS, async () => {
    good(await engine.leaveOutFault(page.now().frame.cursor, '1'));
    good(await engine.compare(WITHOUT_FAULT));
    good(await engine.outcomesBeside(WITHOUT_FAULT));
  });
  yield time('Undo', GESTURE_MS, () => page.press(engine.undo()));
}

async function* timeEveryLie(page: Sandbox): AsyncIterable<Figure> {
  const { engine } = page;
  await takeLiar(page, 0);
  const { answers } = listLies(await playToChoice(page), 1);
  yield time(`all ${answers.length} lies`, WAIT_MS, async () => {
    for (const answer of answers) good(await engine.tryLie(page.now().frame.cursor, answer));
  });
  await page.press(engine.undo());
}

/** A fault at the start changes the whole log. */
async function* timeEarlyFault(page: Sandbox): AsyncIterable<Figure> {
  const { engine } = page;
  const { cursor } = page.now().frame;
  yield time('a crash at the start', WAIT_MS, () => page.press(engine.applyGesture(cursor, EARLY_CRASH)));
  yield time('its whole diagram', WAIT_MS, engine.wholeRun);
  yield time('its outcome', WAIT_MS, engine.outcome);
  const drag = (at: number) => engine.previewGesture(cursor, { kind: 'move', id: '1', index: 0, at });
  await drag(30_000);
  yield time('dragging it', GESTURE_MS, async () => good(await drag(50_000)));
}
