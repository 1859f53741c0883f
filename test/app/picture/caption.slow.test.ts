/**
 * What the caption says, and how moves and playing respect a scenario's turning points. On the real engine.
 */
import { describe, expect, it } from 'vitest';
import { captionForFrame } from '../../../src/app/picture/caption/content.ts';
import { followCaptions } from '../../../src/app/picture/caption/reading.ts';
import { captionWords } from '../../../src/app/picture/caption/words.ts';
import { findSource } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import type { Caption } from '../../../src/core/scenario/types.ts';
import { createEngine } from '../../../src/engine/engine.ts';
import type { SessionSource } from '../../../src/session/run/sources.ts';
import { pageOnFake } from '../../support/app/page-on-fake.ts';
import { goldenWords } from '../../support/golden-words.ts';
import { taskIds } from '../../support/runs/budget.ts';

const says = goldenWords();

async function page(source: SessionSource) {
  const made = pageOnFake({ engine: createEngine() });
  const { store, actions } = made;
  store.setState({ captioned: true });
  expect(await actions.open(source)).toBe(true);
  const now = () => {
    const { frame, info } = store.getState();
    if (frame === null || info === null) throw new Error('expected an open run');
    const said = captionForFrame(frame, info);
    return { frame, info, said, words: Object.values(captionWords(said, frame, info)).join(' ') };
  };
  /** The scenario's own texts on the way, with their times in ms. */
  const deliver = async (times: number, back = false) => {
    const own = new Map<string, number>();
    for (let left = times; left > 0; left--) {
      await actions.move({ kind: 'round', back });
      const { said, frame } = now();
      if ('text' in said && !own.has(said.text)) own.set(said.text, frame.at / 1000);
    }
    return [...own];
  };
  return { ...made, now, deliver };
}

/** A teacher's file: a scenario of the catalogue with other captions. */
function written(id: string, captions: readonly Caption[], more: object = {}): SessionSource {
  return { kind: 'json', value: { ...findSource(id, known), captions, conclusion: 'End.', ...more } };
}

const decided: Caption = { on: 'decided', say: 'Decided.' };

describe('the captions of a file', () => {
  it.each<[Omit<Caption, 'say'>, number]>([
    [{ on: 'decided', slot: 2 }, 180],
    [{ on: 'answered', times: 3 }, 300],
    [{ on: 'crash', replica: 0 }, 430],
    [{ on: 'VIEW-CHANGE' }, 1220],
    [{ on: 'leader', replica: 1 }, 1220],
    [{ on: 'pbft/new-view', replica: 2 }, 1260],
  ])('%j appears at %i ms', async (when, ms) => {
    const { actions, now } = await page(written('primary-crash', [{ ...when, say: 'Now.' }]));
    await actions.move({ kind: 'time', target: ms * 1000 });
    expect(now().frame.caption).toEqual({ text: 'Now.', from: now().frame.cursor });
  });

  it('wait for a refusal, and for a violation', async () => {
    const refused = await page(written('lie-sequence-jump', [{ on: 'refused', say: 'No.' }]));
    expect(await refused.deliver(3)).toEqual([['No.', 40]]);
    const { deliver, now } = await page(written('paid-twice', [{ on: 'violated', say: 'Twice.' }]));
    await deliver(8);
    expect(now().said).toMatchObject({ kind: 'broken', own: 'Twice.' });
  });

  it('are silent from one on that does not happen, and so is the conclusion', async () => {
    const { deliver, now } = await page(written('first-light', [{ on: 'crash', say: 'Down.' }, decided]));
    expect([await deliver(6), now().said.kind]).toEqual([[], 'done']);
  });

  it('appear after a single step too', async () => {
    const { actions, now } = await page(written('first-light', [{ on: 'pbft/propose', say: 'Now.' }]));
    await actions.move({ kind: 'step' });
    expect(now().said).toEqual({ kind: 'own', text: 'Now.' });
  });

  it('stop Back too, within a round of messages', async () => {
    const { deliver } = await page(written('corrupted-state', [{ ...decided, replica: 1 }]));
    const forwards = await deliver(8);
    expect([forwards.length, await deliver(8, true)]).toEqual([1, forwards]);
  });

  it('change neither the trace nor the moves of a screen without a caption', async () => {
    const ends = async (captions: readonly Caption[]) => {
      const { store, deliver, now } = await page(written('corrupted-state', captions));
      store.setState({ captioned: false });
      await deliver(8);
      return [now().frame.cursor, now().info.traceHash];
    };
    expect(await ends([{ ...decided, replica: 1 }])).toEqual(await ends([]));
  });

  it('give no conclusion when a promise breaks that the scenario expects to hold', async () => {
    const { deliver, now } = await page(written('paid-twice', [], { until: {}, expect: {} }));
    await deliver(8);
    expect(now().said).toMatchObject({ kind: 'broken', own: null });
  });
});

describe.each<SessionSource>([{ kind: 'catalogue', id: 'first-light' }, written('first-light', [decided])])(
  'own words from the $kind',
  (source) => {
    type Actions = Awaited<ReturnType<typeof page>>['actions'];
    it.each<[string, (actions: Actions) => Promise<unknown>]>([
      ['an act', ({ intervene }) => intervene({ do: 'crash', replica: 3 })],
      ['another n', ({ restart }) => restart({ replicas: 7 })],
      ['another seed', ({ restart }) => restart({ seed: 7 })],
    ])('give way after %s, and return with Undo', async (_name, change) => {
      const { actions, deliver, now } = await page(source);
      await change(actions);
      expect([await deliver(7), now().said.kind]).toEqual([[], 'done']);
      await actions.undo();
      await deliver(7);
      expect(now().said.kind).toBe('conclusion');
    });
  },
);

it('an old edition of a scenario that has changed since has no captions', async () => {
  const kindIn = async (edition: number) =>
    (await page({ kind: 'catalogue', id: 'silent-backup', edition })).now().said.kind;
  expect([await kindIn(1), await kindIn(2)]).toEqual(['start', 'own']);
});

it('a local view gets no word of the scenario, and no stop at its turning points', async () => {
  const { deliver, now } = await page({ kind: 'catalogue', id: 'hidden-liar' });
  expect(JSON.stringify(now().frame)).not.toMatch(/"caption"|"conclusion"/);
  expect([await deliver(3), now().said.kind]).toEqual([[], 'local']);
  says(now().words);
});

it('playing waits at a turning point until its caption can be read', async () => {
  const say = 'word '.repeat(20).trim();
  const { store, actions, pass, now } = await page(written('first-light', [{ on: 'pbft/propose', say }]));
  followCaptions(store);
  actions.play();
  for (let waits = 0; waits < 200 && now().said.kind !== 'own'; waits++) await pass(96);
  await pass(5800);
  expect(now().frame.at).toBe(20_000);
  await pass(1500);
  expect(now().frame.at).toBeGreaterThan(20_000);
  actions.pause();
});

it.each([
  ['first-light', 0, 'start'],
  ['first-light', 3, 'narrated'],
  ['first-light', 5, 'done'],
  ['primary-crash', 0, 'act'],
  ['lie-silent-primary', 1, 'narrated'],
  ['fork-two-colluders', 4, 'broken'],
] as const)('without own words, %s after %i moves says what the frame shows', async (id, moves, kind) => {
  const { actions, deliver, now } = await page({ kind: 'catalogue', id, seed: 7 });
  await deliver(moves);
  if (kind === 'act') await actions.intervene({ do: 'crash', replica: 2 });
  expect(now().said.kind).toBe(kind);
  says(now().words);
});

it.each(taskIds)('the end of %s says that restarts have used up f', async (id) => {
  const acts = (atMs: number, verb: string) => [1, 2, 3].map((replica) => ({ atMs, do: verb, replica }));
  const commands = [...acts(5, 'crash'), ...acts(50, 'recover')];
  const protocol = { id, replicas: 4, faults: 1 };
  const value = { version: 1, id: 'restarts', protocol, network: { delayMs: 10 }, commands };
  const { deliver, now, store } = await page({ kind: 'json', value });
  await deliver(15);
  const { frame, info } = now();
  const said = captionForFrame(frame, info, store.getState().stopped);
  expect(frame.faulty.restarted).toEqual([1, 2, 3]);
  says(Object.values(captionWords(said, frame, info)).join(' '));
});
