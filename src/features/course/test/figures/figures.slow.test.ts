/** The figures to play with: their runs, their settings, and their lines in a lesson. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { checkQuorums, checkTime, runSource } from '../../../../../test/support/figure-runs.ts';
import { screenForHash } from '../../../../app/routes/screens.ts';
import { packs } from '../../../../assembly/protocols.ts';
import { markKey } from '../../../../session/frames/step-focus.ts';
import { readChallenge } from '../../challenges/model/challenge.ts';
import { beginGame } from '../../challenges/service/begin.ts';
import { stallScenario } from '../../figures/model/quorums.ts';
import { POSSIBLE } from '../../figures/text/possible.ts';
import { describeTimeRun } from '../../figures/text/time.ts';
import { parseSetting, withValues } from '../../script/model/figures/settings.ts';

const play = (lines: string) =>
  playLessonText(`# Figures\n## One\nscenario: first-light\n${lines}\nsay: Look.`);

test.each([3, 4, 5])('Quorums agrees with the runs of %i replicas', checkQuorums);

test.each([
  { gst: 1000, timeout: 100, doubling: 0 },
  { gst: 1000, timeout: 100, doubling: 1 },
  { gst: 1000, timeout: 250, doubling: 0 },
])('Time keeps its claims with %o', checkTime);

test.each([
  [1, 0, 1],
  [4, 0, 1],
  [5, 2, 1],
  [6, 1, 1],
  [7, 0, 0],
  [8, 0, 0],
])('PBFT with a quorum of %i of 7 has f = %i, and uses it in a view change', async (quorum, f, accepted) => {
  const report = await runSource({
    ...stallScenario({ n: 7, f: 1, q: quorum }),
    protocol: { id: 'pbft', replicas: 7, options: { own: { quorum } } },
    commands: [{ atMs: 0, do: 'crash', replica: 0 }],
    until: { quiet: true, ms: 2000 },
  });
  expect(report).toMatchObject({ f, clients: { accepted } });
});

test('a smaller n takes f and q along, and a dragged value snaps to its step', () => {
  expect(withValues(parseSetting('quorums q = 9, n = 10, f = 5'), { n: 4 }).values).toEqual({
    n: 4,
    f: 2,
    q: 4,
  });
  expect(withValues(parseSetting('quorums'), { f: 8 }).values).toEqual({ n: 6, f: 4, q: 5 });
  expect(withValues(parseSetting('time'), { gst: 449 }).values.gst).toBe(400);
});

test('a step shows a figure with the numbers of its run, and lights its parts', async () => {
  const [{ shot }] = await play('show: quorums n = {n}, f = {f}, q = {quorum}\nfocus: overlap');
  expect(parseSetting(shot.show).values).toEqual({ n: 4, f: 1, q: 3 });
  expect(shot.focus.marks).toMatchObject({
    [markKey.part('overlap')]: true,
    [markKey.part('silent')]: false,
  });
});

test('a step opens the run of Time', async () => {
  const [{ shot }] = await play('scenario: time GST = 300\ncheck: GST = 300');
  expect(parseSetting(shot.show)).toMatchObject({ name: 'time', values: { gst: 300 } });
});

test.each([
  ['show: quorums n = 11', /3 to 10.*"11"/],
  ['show: quorums n = 4, f = 3', /1 to 2.*"3"/],
  ['show: quorums n = 4, n = 5', /"n"/],
  ['show: quorums k = 1', /n, f, q.*"k"/],
  ['show: quorums n', /3 to 10/],
  ['show: possible n = 4', /"n"/],
  ['scenario: time timeout = 70', /50.*"70"/],
  ['scenario: quorums', /time.*"quorums"/],
])('"%s" is a mistake of its line', async (line, named) => {
  await expect(play(line)).rejects.toThrow(new RegExp(`${named.source}.*line 4`));
});

test.each(['quorums', 'accounts'])('a challenge cannot show the figure %s', async (name) => {
  const text = readFileSync('src/features/course/files/challenges/stop-progress.challenge.txt', 'utf8');
  const challenge = readChallenge({ id: 'own', text: text.replace(/^task:/m, `show: ${name}\ntask:`) });
  await expect(beginGame(challenge)).rejects.toThrow(`"${name}"`);
});

test('each link of the table opens a figure, a protocol, or a run of that protocol', () => {
  const pages = packs.flatMap(({ definition, scenarios, plantedBugs }) => [
    `#/${definition.id}`,
    ...[...scenarios, ...plantedBugs].map(({ id }) => `#/${definition.id}?run=${id}`),
  ]);
  const hashes = Object.values(POSSIBLE)
    .flatMap(Object.values)
    .flatMap(({ links }) => Object.values(links));
  expect(hashes.filter((hash) => screenForHash(hash) !== 'figure' && !pages.includes(hash))).toEqual([]);
});

test('the sentences of the figure Time give its timeouts and decisions up to the playhead', () => {
  const run = {
    values: { gst: 500 },
    messages: [],
    timers: [
      { replica: 1, hasExpired: true, to: 300 },
      { replica: 1, hasExpired: false, to: 700 },
    ],
    decisions: [{ replica: 1, at: 900 }],
  };
  const timesAt = (now) => describeTimeRun(run, now).match(/\d{3}/g);
  expect(timesAt(1000)).toEqual(['500', '300', '900']);
  expect(timesAt(200)).toEqual(['500']);
});
