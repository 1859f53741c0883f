/**
 * Every built-in protocol has a short and complete listing, and a user's protocol gets one from its rules.
 */
import { describe, expect, it } from 'vitest';
import { plantedBugs } from '../../../src/assembly/catalogue/catalogue.ts';
import { protocols } from '../../../src/assembly/protocols.ts';
import { buildListing, listLines, listPhrases, listThresholds } from '../../../src/core/text/listing.ts';
import { certifiedRows, certifiedRules, chainRules, defineRules } from '../../../src/protocols/kit/index.ts';
import { expandProtocol } from '../../../src/protocols/kit/small/protocol.ts';
import { whyRule } from '../../../src/session/inspection/why-rule.ts';

describe.each(Object.values(protocols))('$title', (manifest) => {
  const listing = buildListing(manifest);
  const lines = listLines(listing);
  const core = listing.sections.flatMap((section) => section.lines);
  const thresholds = (bugs: string[]) =>
    manifest.thresholds?.({ replicas: 5, faults: 1, options: { own: {} }, bugs: new Set(bugs) }) ?? {};

  it('gives every rule a line', () => {
    const own = Object.keys(manifest.rules).filter((id) => id.startsWith(`${manifest.id}/`));
    expect(own.filter((id) => manifest.rules[id].line === undefined)).toEqual([]);
    expect(listing.problems).toEqual([]);
    for (const part of lines.flatMap(({ when, action }) => [...when, ...action]))
      expect(part.text ?? '').not.toMatch(/[[\]{}]/);
  });

  it('has a core that fits a laptop', () => {
    expect([1, 2, 3]).toContain(listing.sections.length);
    expect(core.length).toBeLessThanOrEqual(9);
    const halves = core.flatMap(({ when, action }) => (when.length > 0 ? [when, action] : []));
    const texts = halves.map((parts) => parts.map(({ text = '3' }) => text).join(''));
    expect(texts.filter((text) => text.length > 100)).toEqual([]);
  });

  it('shows each bug as one phrase, or as a number', () => {
    const struck = lines.flatMap(listPhrases).map(({ bug }) => bug);
    expect(struck).toEqual([...new Set(struck)]);
    for (const { bug } of listing.otherBugs) expect(thresholds([bug]), bug).not.toEqual(thresholds([]));
    for (const [id, { drops, instead }] of Object.entries(manifest.bugs))
      expect(drops && instead, id).toBeTruthy();
  });

  it('names all its thresholds, and no others', () => {
    const names = new Set(Object.keys(thresholds([])));
    expect(new Set(lines.flatMap(listThresholds))).toEqual(names);
  });

  it('names the rule that each refusal does not meet', () => {
    for (const code of Object.keys(manifest.refusals)) {
      expect(manifest.rules).toHaveProperty([manifest.refusalRules?.[code] ?? code, 'source']);
      expect(manifest.rules).not.toHaveProperty([`${manifest.id}/${code}`]);
    }
  });

  it.each(Object.entries(manifest.bugs))('%s leads from its rule to any scenario', (id, { rule, title }) => {
    const { removedBy } = whyRule(rule, manifest);
    const isPrepared = plantedBugs.some((run) => run.id === `bug-${id}` && run.protocol.id === manifest.id);
    expect(removedBy).toContainEqual({ title, scenario: isPrepared ? `bug-${id}` : null });
  });
});

it.each([
  ['pbft', "OSDI'99"],
  ['raft', 'Ongaro and Ousterhout'],
  ['paxos', 'Lamport 2001'],
  ['generals', 'Lamport, Shostak and Pease'],
  ['bracha', 'Bracha'],
])('%s links exactly the sources that begin with "%s" to its paper', (id, work) => {
  const listing = buildListing(protocols[id]);
  for (const source of listLines(listing).flatMap(({ sources }) => sources))
    expect(source in listing.paperPlaces, source).toBe(source.startsWith(work));
});

describe('a user’s protocol', () => {
  const sentence = 'It votes in slot {slot}.';
  const build = (rows, listings = {}) => buildListing({ paper: '', ...defineRules('p', rows, listings) });

  it('shows each line of its pseudocode once', () => {
    const rows = {
      x: { sentence, code: ['A', 'three'], refusals: { late: ['it is late', 'two'] } },
      y: { sentence, code: ['A', 'three'] },
      z: { sentence, code: ['A', 'four'] },
    };
    expect(build(rows, { A: 'one' }).sections[0].lines).toMatchObject([
      { rules: ['p/x', 'p/y'], action: [{ kind: 'code', text: 'one\ntwo\nthree' }] },
      { rules: ['p/z'], action: [{ kind: 'code', text: 'four' }] },
    ]);
  });

  it('needs only sentences, and its bugs can still be struck out', () => {
    const { sections, otherBugs } = build({ vote: { sentence, bugs: { twice: ['Twice', 'It forks.'] } } });
    expect(sections).toMatchObject([{ lines: [{ id: 'p/vote' }] }]);
    expect(otherBugs).toMatchObject([{ bug: 'twice', instead: 'It forks.' }]);
  });

  it('can replace a row of the kit whose line another row shares', () => {
    const { problems, sections } = build({ ...chainRules('view'), status: { sentence } });
    expect(problems).toEqual([]);
    expect(sections[0].lines).toMatchObject([{ rules: ['p/status', 'p/send-block'] }]);
  });

  it('gets captions from the rows of a certified chain only if it asks for them', () => {
    expect(defineRules('p', certifiedRules('a', 'b')).narration).toBeUndefined();
    expect(defineRules('p', certifiedRows('a', 'b')).narration).toHaveProperty('timeout');
  });

  it('has a line for its handlers if it uses the small API', () => {
    const small = { solves: 'decision', tolerates: 'crashes', messages: { VOTE: {} }, on: { VOTE() {} } };
    const { rules } = expandProtocol(small);
    expect(buildListing({ paper: '', ...rules }).sections[0].lines[0].when[0].text).toContain('VOTE');
  });

  it.each([
    ['nobody', 'nobody'],
    ['vote', 'vote'],
    [{ action: 'I vote [once](constructor).' }, 'constructor'],
    [{ when: 'I lead' }, 'undefined'],
  ])('is told what is wrong with the line %j', (line, found) => {
    const listing = build({ vote: { sentence, line } });
    expect(listing.problems).toEqual([expect.stringMatching(`vote: expected .*found .?${found}`)]);
    expect(listLines(listing).map(({ id }) => id)).toContain('p/vote');
  });
});
