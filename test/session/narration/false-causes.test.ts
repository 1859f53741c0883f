/** In runs with several faults, a caption claims nothing that the run does not bear out. */
import { expect, it } from 'vitest';
import { brokenWords } from '../../../src/session/frames/text/verdicts.ts';
import { createTelling } from '../../../src/session/narration/narrate.ts';
import { waitingWords } from '../../../src/session/narration/sentences/causes.ts';
import { factWords } from '../../../src/session/narration/sentences/facts.ts';
import { caughtUpWords } from '../../../src/session/narration/sentences/log.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import runs from './false-causes.json';

async function openAt(name: keyof typeof runs, cursor: number) {
  const page = await sandbox({ version: 1, session: { ...runs[name], seed: 42, edition: 10 } }, cursor);
  const { frame } = page.now();
  return { frame, narration: frame.narration, telling: createTelling(page.session.run, frame) };
}

it('names no receivers for replicas that fetch from each other', async () => {
  const { narration, telling } = await openAt('fetches', 170);
  const [sent] = narration.facts;
  expect(sent.others).toEqual(expect.arrayContaining([1, 2]));
  expect(factWords(sent, telling)).not.toMatch(/R\d/);
});

it('does not let a former liar catch itself', async () => {
  const { narration } = await openAt('fetches', 178);
  expect(narration.facts[0]).toMatchObject({ who: [1], because: { author: 3 } });
});

it('does not blame a delay for what a replica missed while it was down', async () => {
  const { frame, telling } = await openAt('delay and crash', 101);
  expect(frame.inFlight.some(({ to }) => to === 3)).toBe(true);
  expect(telling.earlier.filter(({ kind }) => kind === 'repair')).toEqual([]);
});

it('lets no follower catch up that learns a decision at once, and sums up no slot of the headline', async () => {
  const { narration, telling } = await openAt('prompt followers', 188);
  expect(narration.facts[0]).toMatchObject({ kind: 'decision', slot: 9 });
  expect(caughtUpWords(telling)).toBe('');
  expect(narration.passed.match(/\d+/g)).toEqual(['7', '8']);
});

it('does not blame the work of a former liar for a fork across a partition', async () => {
  const { frame } = await openAt('former liar', 220);
  expect(frame.broken.faulty.work).toBe(69);
  expect(brokenWords(frame.broken, frame).faults).not.toContain('69');
});

it('names the leader that had committed an inherited entry before', async () => {
  const { narration } = await openAt('deposed leader', 40);
  expect(narration.facts[0]).toMatchObject({ kind: 'decision', who: [1] });
  expect(narration.sentences.filter((sentence) => sentence.startsWith('R2'))).toHaveLength(1);
});

it('does not explain an acknowledgement by its sender’s wait for another request', async () => {
  const { frame, narration, telling } = await openAt('deposed leader', 65);
  expect(frame.replicas[2].waiting.subject).toHaveProperty('request');
  expect(narration.sentences).not.toContain(waitingWords(telling));
});
