/** What a screen reader hears after a move or an action, on the real engine. */
import { createElement } from 'react';
import { describe, expect, it } from 'vitest';
import { captionText } from '../../../src/app/picture/caption/words.ts';
import { StageFoot } from '../../../src/app/stage/stage-foot.tsx';
import { describeState } from '../../../src/session/frames/text/state.ts';
import { withoutMarks } from '../../../src/session/narration/text/values.ts';
import { markup, textOf } from '../../support/app/render.ts';
import { everything, page } from '../../support/app/speech.ts';
import { examplesOf } from '../../support/fixtures.ts';

function caption({ getState }) {
  const { landed, info, stopped } = getState();
  return captionText({ frame: landed, info, stopped });
}

describe('at rest', () => {
  it('a Deliver is announced once, with the caption', async () => {
    const { round, spoken, store } = await page('first-light');
    expect(spoken()).toBe('');
    expect(await round()).toBe(caption(store));
    expect(spoken()).toBe('');
  });

  it('a crash is announced once, and its undo names it', async () => {
    const { actions, spoken, store } = await page('first-light');
    await actions.intervene({ do: 'crash', replica: 2 });
    expect(caption(store)).toContain('R2');
    expect([spoken(), spoken()]).toEqual([caption(store), '']);
    await actions.undo();
    expect([spoken(), spoken()]).toEqual([expect.stringMatching(/^Undone.*R2/), '']);
  });

  it('Pay names its payment at the start, where the caption names only the first one', async () => {
    const { actions, spoken, store } = await page('first-light');
    await actions.intervene({ do: 'pay' });
    expect(spoken()).toBe(`Account 2 pays 10 USD to account 1. ${caption(store)}`);
  });

  it('Skip ahead tells the line of the story once, and then the caption', async () => {
    const { actions, engine, spoken, store } = await page('first-light');
    for (let count = 0; count < 3; count += 1) await actions.intervene({ do: 'pay' });
    await actions.intervene({ do: 'crash', replica: 0 });
    spoken();
    for (let skips = 0; skips < 4; skips += 1) {
      await actions.move({ kind: 'turn' });
      const { points } = await engine.story(store.getState().frame.cursor);
      const heard = spoken();
      expect(heard.split(withoutMarks(points.at(-1).text))).toHaveLength(2);
      expect(heard).toContain(caption(store));
    }
  });

  it('an undo names an act that the page had not shown yet', async () => {
    const { actions, store } = await page('first-light');
    await Promise.all([actions.intervene({ do: 'crash', replica: 2 }), actions.undo()]);
    expect(store.getState().spoken).toMatch(/^Undone.*R2/);
  });

  it('while a lesson asks, a move is announced without its caption', async () => {
    const { actions, round, spoken, store } = await page('first-light');
    actions.showLessonStep({ isAsking: true, focus: null, pinnedSlot: null });
    const heard = await round();
    expect(heard).toBe(withoutMarks(store.getState().landed.narration.lastEvent));
    expect(heard).not.toBe(caption(store));
    expect(spoken()).toBe('');
  });

  it('a jump to the moment that is already shown says nothing', async () => {
    const { actions, round, spoken, store } = await page('first-light');
    await round();
    await actions.jumpTo(store.getState().frame.cursor);
    expect(spoken()).toBe('');
  });

  it('every step says something, also while the caption stays', async () => {
    const { actions, spoken } = await page('primary-crash');
    for (let steps = 0; steps < 30; steps += 1) {
      await actions.move({ kind: 'step' });
      expect(spoken()).not.toBe('');
    }
  });

  it('a move that finds nothing says so each time', async () => {
    const { actions, spoken } = await page('first-light');
    for (let presses = 0; presses < 2; presses += 1) {
      await actions.move({ kind: 'message', type: 'VIEW-CHANGE' });
      expect(spoken()).toContain('VIEW-CHANGE');
    }
  });

  it('a screen’s own words replace the caption once', async () => {
    const { actions, spoken, store } = await page('first-light');
    const own = { about: 'a clip', text: '' };
    await actions.move({ kind: 'round' });
    expect(spoken({ own })).toBe('');
    await actions.move({ kind: 'round' });
    expect(spoken({ own })).toBe(caption(store));
  });
});

describe('the levels', () => {
  it('the detailed one adds the phases and the messages in flight to the caption', async () => {
    const { round, store } = await page('first-light', 'every event');
    const heard = await round();
    expect(heard.startsWith(caption(store))).toBe(true);
    expect(heard.endsWith(describeState(store.getState().landed))).toBe(true);
    expect(heard).toContain('3 PRE-PREPAREs');
  });

  it('“off” says only a violation', async () => {
    const { actions, round, spoken, store } = await page('bug-short-commit-quorum', 'off');
    expect(await round()).toBe('');
    await actions.move({ kind: 'time', target: 20_000_000 });
    expect(store.getState().landed.broken).toBeDefined();
    expect(spoken()).toBe(caption(store));
  });
});

describe('during Play', () => {
  async function heardWhilePlaying(id: string, msPerDelivery: number) {
    const { actions, spoken, store } = await page(id);
    const heard: string[] = [];
    for (let count = 0; count < 40; count += 1) {
      await actions.move({ kind: 'round' });
      store.setState({ mode: 'playing' });
      heard.push(spoken({ now: count * msPerDelivery }));
      store.setState({ mode: 'paused' });
    }
    return { heard: heard.filter(Boolean), store };
  }

  it('only turning points are announced, and none interrupts the one before it', async () => {
    const slow = await heardWhilePlaying('fault-free', 60_000);
    expect(slow.heard.length).toBeGreaterThan(1);
    expect(slow.heard.length).toBeLessThan(25);
    expect((await heardWhilePlaying('fault-free', 10)).heard).toHaveLength(1);
  });

  it('a violation does not wait', async () => {
    const { heard } = await heardWhilePlaying('bug-short-commit-quorum', 0);
    expect(heard.at(-1)).toContain('disagree');
  });
});

it.each(['primary-crash', 'equivocating-primary', 'corrupted-state', ...examplesOf('lie')])(
  'what is read and heard of %s has no clumsy plural, apostrophe, capital or number',
  async (id) => {
    const { all, heard } = await everything(id);
    for (const sentence of all) {
      expect(sentence).not.toMatch(/REPLYs|STATUSs|\b1 [A-Z-]+(?:e?s|IES)\b|(?:sent|with|has|now) 0 /);
      expect(sentence).not.toMatch(/\w's |; The |\b\d{4,}\.\d\d\b|(c\d+)’s REQUEST \d+ of \1/);
      expect(sentence).not.toMatch(/is state transfer|are state transfer/);
    }
    expect(heard.join('\n')).not.toMatch(/(value|block) [0-9a-f]{4}\b/);
  },
);

it('a run that hides a liar says nothing of what was sent', async () => {
  const { actions, spoken, store } = await page('hidden-liar', 'every event');
  await actions.move({ kind: 'commit' });
  const { frame, info } = store.getState();
  expect([frame?.viewer, frame?.wayHidden]).toEqual([1, true]);
  expect(spoken()).not.toMatch(/sent by|on the way|on its way/);
  expect(textOf(await markup(createElement(StageFoot), { frame, info }))).not.toMatch(/sent|flight/);
});

it('a screen with a secret is heard in its own words, and never in the captions of its run', async () => {
  const { actions, spoken } = await page('first-light');
  const own = { about: 'the last turn', text: 'Tom has been paid.', hidesCaptions: true };
  expect(spoken({ own })).toBe(own.text);
  await actions.move({ kind: 'round', back: false });
  expect(spoken({ own })).toBe('');
});
