/** The live region says one sentence per move, with true figures. On the real engine. */

import { createElement } from 'react';
import { describe, expect, it } from 'vitest';
import { announcementAtRest, LiveSentence } from '../../../src/app/stage/live-sentence.tsx';
import { StageFoot } from '../../../src/app/stage/stage-foot.tsx';
import { markup, textOf } from '../../support/app/render.ts';
import { everything, page } from '../../support/app/speech.ts';
import { examplesOf } from '../../support/fixtures.ts';
import { goldenWords } from '../../support/golden-words.ts';

const says = goldenWords();

/** Full stops and the like that end something: one per sentence. */
const ends = (text: string) => (text.match(/[.!?](?=\s|$)/g) ?? []).length;

describe('a delivery', () => {
  it('is one sentence with its number', async () => {
    const { round } = await page('first-light');
    says(await round());
    says(await round());
    says(await round());
    says(await round());
    says(await round());
  });

  it('has the number of its place in the run, whatever way led there', async () => {
    const { actions, round } = await page('first-light');
    await actions.move({ kind: 'answer' });
    await round(true);
    expect(await round()).toMatch(/^Delivery 4: /);
    await actions.move({ kind: 'start' });
    for (let steps = 0; steps < 4; steps += 1) await actions.move({ kind: 'step' });
    expect(await round()).toMatch(/^Delivery 3: /);
    await actions.intervene({ do: 'crash', replica: 3 });
    expect(await round()).toMatch(/R3 is crashed/);
  });

  it('is one sentence also where somebody lies, crashes or waits', async () => {
    for (const id of ['equivocating-primary', 'primary-crash', 'partition-2-2', ...examplesOf('calm')]) {
      const { round } = await page(id);
      for (let rounds = 1; rounds <= 15; rounds += 1) {
        const said = await round();
        // A short run is over before that.
        if (rounds > 10 && said.startsWith('Everything asked for is done')) break;
        expect(said, id).toMatch(new RegExp(`^Delivery ${rounds}: `));
        expect(ends(said), said).toBe(1);
      }
    }
  });

  it('says which view began and who crashed', async () => {
    const { round } = await page('primary-crash');
    const all: string[] = [];
    for (let rounds = 0; rounds < 60; rounds += 1) all.push(await round());
    says(all.find((said) => said.includes('R0 crashes')));
    says(all.find((said) => said.includes('view 1')));
  });
});

describe('a farther move', () => {
  it('says from where to where, and what mattered, in one sentence', async () => {
    const { actions, spoken } = await page('fault-free');
    await actions.move({ kind: 'commit' });
    says(spoken());
    expect(ends(spoken())).toBe(1);
    await actions.move({ kind: 'time', target: 900_000 });
    says(spoken());
    expect(ends(spoken())).toBe(1);
  });

  it('says the views and acts on the way, and the way back in one sentence', async () => {
    const { actions, spoken } = await page('two-primaries-crash');
    await actions.move({ kind: 'time', target: 3_000_000 });
    says(spoken());
    expect(ends(spoken())).toBe(1);
    await actions.move({ kind: 'round', back: true });
    says(spoken());
    expect(ends(spoken())).toBe(1);
  });
});

describe('a violation', () => {
  it('is said whatever else is, also by a move that goes far', async () => {
    const { actions, spoken } = await page('bug-short-commit-quorum');
    await actions.move({ kind: 'time', target: 20_000_000 });
    says(spoken());
  });

  it('is said at every level, at rest and while playing', async () => {
    const { actions, store, spoken } = await page('bug-short-commit-quorum');
    await actions.move({ kind: 'time', target: 20_000_000 });
    const { frame } = store.getState();
    for (const level of ['off', 'summary', 'every event'] as const) {
      expect(announcementAtRest('', frame, level)).toMatch(/slot \d/);
      expect(announcementAtRest(spoken(), frame, level)).toBe(spoken());
    }
    for (const playing of [true, false]) {
      const html = await markup(createElement(LiveSentence), {
        frame,
        spoken: '',
        mode: playing ? 'playing' : 'paused',
      });
      expect(html, `playing: ${playing}`).toContain('disagree');
    }
  });
});

describe('a way back', () => {
  it('says that it ended at the start', async () => {
    const { actions, spoken } = await page('first-light');
    for (const _ of [1, 2]) await actions.move({ kind: 'round' });
    await actions.move({ kind: 'view-change', back: true });
    says(spoken());
  });
});

describe('the live sentence', () => {
  it('says where a run rests only while it rests', async () => {
    const said = (playing: boolean) =>
      markup(createElement(LiveSentence), {
        spoken: 'Where it rests.',
        mode: playing ? 'playing' : 'paused',
      });
    expect(await said(false)).toContain('Where it rests.');
    expect(await said(true)).not.toContain('Where it rests.');
  });
});

describe('a step', () => {
  it('is the event in its own words, said once at every level', async () => {
    const { actions, store, spoken } = await page('first-light');
    await actions.move({ kind: 'step' });
    const { frame } = store.getState();
    const sentence = frame?.line?.sentence;
    expect(spoken()).toBe(sentence);
    expect(announcementAtRest(spoken(), frame, 'every event')).toBe(sentence);
    expect(announcementAtRest('Delivery 1: x.', frame, 'every event')).toBe(`${sentence} Delivery 1: x.`);
    expect(announcementAtRest('Delivery 1: x.', frame, 'summary')).toBe('Delivery 1: x.');
    expect(announcementAtRest('Delivery 1: x.', frame, 'off')).toBe('');
  });
});

describe('what is read and heard', () => {
  it.each(['primary-crash', 'equivocating-primary', 'corrupted-state', ...examplesOf('lie')])(
    'of %s has no clumsy plural, apostrophe, capital or number',
    async (id) => {
      const { all } = await everything(id);
      for (const sentence of all) {
        expect(sentence).not.toMatch(/REPLYs|STATUSs|\b1 [A-Z-]+(?:e?s|IES)\b|(?:sent|with|has|now) 0 /);
        expect(sentence).not.toMatch(/\w's |; (?:A|The) |\b\d{4,}\.\d\d\b|(c\d+)’s REQUEST \d+ of \1/);
        expect(sentence).not.toMatch(
          /is state transfer|are state transfer|\bR\d+ (?:slot|request|block|epoch) \d/,
        );
      }
    },
  );

  it('names together who waits for the same, and whoever is answered', async () => {
    const { heard } = await everything('primary-crash');
    says(heard.find((sentence) => sentence.includes('R1 to R3 wait')));
    says(heard[4]);
  });
});

describe('from a seat', () => {
  it('only what came there, what was sent from there and where that replica stands', async () => {
    const { actions, round, spoken } = await page('primary-crash');
    await actions.setLocalView(2);
    says(await round());
    says(await round());
    says(await round());
    await actions.move({ kind: 'time', target: 1_000_000 });
    // R0 is down by now, and nobody here can say so, or that it is up.
    expect(spoken()).not.toMatch(/R[013]|on the way|nothing/);
  });

  it('in a run that hides a liar nothing is said of what was sent, and that is no claim', async () => {
    const { actions, round, store } = await page('hidden-liar');
    says(await round());
    await actions.move({ kind: 'commit' });
    const { frame, info } = store.getState();
    expect([frame?.viewer, frame?.wayHidden]).toEqual([1, true]);
    expect(textOf(await markup(createElement(StageFoot), { frame, info }))).not.toMatch(/sent|flight/);
  });
});
