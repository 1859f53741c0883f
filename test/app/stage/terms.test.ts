/** The field's words explain themselves where they are first used. */
import { createElement } from 'react';
import { expect, it } from 'vitest';
import { GLOSSARY } from '../../../src/app/format/glossary.ts';
import { cutAtTerms, explainInRun } from '../../../src/app/format/terms.ts';
import { TopicEvidence } from '../../../src/app/guarantees/evidence.tsx';
import { labs } from '../../../src/registry/features.ts';
import { scriptedFrame } from '../../support/app/fake-script.ts';
import { markup, runInfo } from '../../support/app/render.ts';

const protocol = { id: 'any' };
const byzantine = {
  protocol,
  replicas: 4,
  cluster: { model: 'byzantine', tolerated: 1, quorum: 3, replies: 2 },
} as const;
const crash = {
  protocol,
  replicas: 5,
  cluster: { model: 'crash', tolerated: 2, quorum: 3, replies: 1 },
} as const;

const words = (text: string) =>
  cutAtTerms(text, byzantine).flatMap((part) => (typeof part === 'string' ? [] : part.word));

const meanings = (text: string, run) =>
  Promise.all(
    cutAtTerms(text, run).flatMap((part) => (typeof part === 'string' ? [] : explainInRun(part.title, run))),
  );

it('once each, and f only where it is a number of replicas', () => {
  expect(words('In view 1 a checkpoint of that view has slot 3, not slots 4 and 5.')).toEqual([
    'view',
    'checkpoint',
    'slot',
  ]);
  expect(words('f + 1 replies: if f fails, the view change of f = 1')).toEqual(['f', 'view change']);
  expect(words('a preview of timeslots')).toEqual([]);
});

it.each(GLOSSARY.filter(({ owner, forms }) => owner !== null && forms.length > 0))(
  '"$title" has the sense of $owner there, and nowhere else',
  async ({ owner, forms: [word], says }) => {
    const told = (run) => meanings(`the ${word}.`, { ...byzantine, ...run });
    const isLab = labs.some(({ id }) => id === owner);
    expect(await told(isLab ? { ledgerModules: [owner] } : { protocol: { id: owner } })).toEqual([says]);
    expect(await told({})).not.toEqual([says]);
  },
);

it('with the numbers of the run', async () => {
  const told = (cluster) => meanings('a quorum with f = 1', cluster);
  expect(await told(byzantine)).toEqual([
    expect.stringMatching(/3 of 4.*honest/),
    expect.stringMatching(/lie.*1 of 4/),
  ]);
  expect(await told(crash)).toEqual([
    expect.stringMatching(/3 of 5.*share a/),
    expect.stringMatching(/crash.*2 of 5/),
  ]);
  expect(await told(null)).toEqual([]);
});

it('in the evidence about faults, where f stands beside the faulty replicas', async () => {
  const moment = { frame: scriptedFrame(5, [3]), info: await runInfo(), verdicts: [] };
  const html = await markup(createElement(TopicEvidence, { topic: 'faults', moment }), moment);
  const terms = [...html.matchAll(/class="term"[^>]*>([^<]+)</g)].map(([, word]) => word);
  expect(terms).toEqual(['f']);
});

it('keeps a repeated term with its number, so that it can be renumbered', () => {
  expect(cutAtTerms('view 1 or view 2', byzantine).at(-1)).toBe(' 1 or view 2');
});
