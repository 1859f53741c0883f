/**
 * A user's protocol may give reasons. A wrong one costs its picture and earns a warning, and nothing more.
 */
import { afterAll, describe, expect, it } from 'vitest';
import { findReasonProblem } from '../../../src/assembly/custom/reason-shape.ts';
import { givenReasons } from '../../support/app/given-reasons.ts';
import { loadFiles, template, unload } from '../../support/cli/custom-protocols.ts';

afterAll(unload);

const small = (explanation: string) => `import { protocol } from 'quorumscope/protocol';
protocol({
  messages: { PROPOSE: { value: 'value' }, VOTE: { value: 'value' } },
  state: { voted: null },
  start(me) {
    if (me.id === me.leader) me.broadcast('PROPOSE', { value: me.input });
  },
  on: {
    PROPOSE(me, { from, value }) {
      if (from !== me.leader || me.state.voted) return;
      me.state.voted = value;
      me.broadcast('VOTE', { value });
    },
    VOTE(me, { value }) {
      const votes = me.got('VOTE', { value });
      if (votes.length < me.quorum) return;
      ${explanation}
      me.decide(value);
    },
  },
});`;
const smallLine = 17;

/** Loads the file, and plays its first scenario as the page does. */
async function play(text: string) {
  const manifest = await loadFiles({ 'mine.ts': text });
  const played = await givenReasons(`${manifest.id}-first`, 8);
  const decision = played.captions.find(({ facts }) => facts.some(({ kind }) => kind === 'decision'));
  const { narration } = await played.engine.frame(decision.to);
  return { ...played, shown: narration.reason, warning: manifest.source.findWrongReason() };
}

describe('the small API', () => {
  it('draws the tests that explain gets, and keeps the text as it is', async () => {
    const { reasonsFor, shown, warning } = await play(
      small(`me.explain('decides <b>{who}</b>', { votes, needed: me.quorum },
        { compare: { Votes: votes.length, Faults: me.f } }, { change: { Before: null, After: value } });`),
    );
    expect(reasonsFor('explain', 0)[0].parts).toEqual([
      { form: 'count', label: 'VOTEs', value: 'A', voters: [0, 1, 2], needed: 3 },
      {
        form: 'comparison',
        left: { label: 'Votes', text: '3' },
        relation: '>',
        right: { label: 'Faults', text: '1' },
      },
      { form: 'change', before: { label: 'Before', value: null }, after: { label: 'After', value: 'A' } },
    ]);
    expect(shown.outcome).toContain('<b>{who}</b>');
    expect(warning).toBeNull();
  });

  it.each([
    ['me.explain(7, { votes, needed: 3 });', 'found 7'],
    ["me.explain('decides');", 'found 0'],
    ["me.explain('decides', { vote: votes });", '"vote"'],
    ["me.explain('decides', { votes, needed: 1e9 });", 'needed'],
    ["me.explain('decides', { compare: { Only: value } });", 'compare'],
    ["me.explain('d'.repeat(5000), { votes, needed: 3 });", 'outcome'],
  ])('still decides after %s, and names the line', async (call, named) => {
    const { reasonsFor, warning } = await play(small(call));
    expect(reasonsFor('explain')).toEqual([]);
    expect(warning).toMatch(new RegExp(`^expected .*, found .*, at mine.ts:${smallLine}$`));
    expect(warning).toContain(named);
  });
});

describe('the kit', () => {
  const cite = /cite\(turn, 'decide', \{[^}]*\}/;
  const withReason = (explain: string) => template.replace(cite, (found) => `${found}, ${explain}`);
  const line = template.split('\n').findIndex((text) => cite.test(text)) + 1;

  it('draws what the function returns', async () => {
    const parts = [{ form: 'count', label: 'VOTEs', voters: [0, 1], needed: 2 }];
    const { shown, warning } = await play(
      withReason(`() => (${JSON.stringify({ parts, outcome: 'decides' })})`),
    );
    expect(shown.parts).toEqual(parts);
    expect(warning).toBeNull();
  });

  it.each([
    '() => { throw new Error("oops"); }',
    '() => { for (;;) {} }',
    '() => undefined',
    '"a sentence"',
    '() => ({ parts: [{ form: "bars" }], outcome: "decides" })',
  ])('still decides if the reason is %s, and names the line', async (explain) => {
    const { reasonsFor, warning } = await play(withReason(explain));
    expect(reasonsFor('decide')).toEqual([]);
    expect(warning).toMatch(new RegExp(`^expected .*, found .*, at mine.ts:${line}$`));
  });

  it('ignores a reason that changes its step', async () => {
    const reason = '{ parts: [{ form: "timeout", label: "Late" }], outcome: "decides" }';
    const { reasonsFor, warning } = await play(
      withReason(`() => (turn.effects.push({ kind: "disarm", timer: "t" }), ${reason})`),
    );
    expect(reasonsFor('decide')).toEqual([]);
    expect(warning).toContain('changes');
  });
});

it.each([
  [{ form: 'count', label: 'VOTEs', voters: [0, 4], needed: 3 }, 'voters[1]'],
  [{ form: 'count', label: 'VOTEs', voters: [1, 1], needed: 3 }, 'voters'],
  [{ form: 'count', label: 'VOTEs', voters: [], needed: 3, weights: [1] }, 'weights'],
  [{ form: 'count', label: 'VOTEs', voters: [], needed: 3, value: 'A' }, 'value'],
  [{ form: 'comparison', left: {}, relation: '==', right: {} }, 'relation'],
  [{ form: 'change', before: { log: new Array(9).fill({ value: null }) }, after: {} }, 'before.log'],
  [
    { form: 'reports', label: 'Reports', reports: [{ from: 0, value: null }], chosen: null },
    'reports[0].note',
  ],
  [{ form: 'timeout', label: 'Late', waited: Number.NaN }, 'waited'],
])('the problem of %j names its place', (part, place) => {
  expect(findReasonProblem({ parts: [part], outcome: 'acts' }, 4)).toContain(`reason.parts[0].${place},`);
});
