/** What the page and the command line show of Tendermint. */

import { expect, it } from 'vitest';
import { eraNames } from '../../../../../test/support/app/eras.ts';
import { sandbox } from '../../../../../test/support/app/sandbox.ts';
import { good, openScenario } from '../../../../../test/support/pages.ts';
import { runSource } from '../../../../../test/support/runs/lie-runs.ts';
import { captionWords } from '../../../../app/picture/caption/words.ts';
import { actsOn } from '../../../../app/tools/members/acts.ts';
import { findScenario } from '../../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../../assembly/known.ts';
import { reportAsText } from '../../../../cli/run/format.ts';
import { withPowers } from '../../../../cli/run/run.ts';
import { accept } from '../../../../core/scenario/problem.ts';
import type { Scenario } from '../../../../core/scenario/types.ts';
import { createEngine } from '../../../../engine/engine.ts';
import { enoughToFork } from '../../../../session/faults/named-lies.ts';

it('the names of views follow the slot, because every slot begins with round 0', async () => {
  const { at } = await openScenario('tendermint-first', 170);
  expect(eraNames(at).slice(-3)).toEqual(['slot 3 · R2', 'slot 4 · R3', 'slot 5 · R0']);
});

it('the panel of members chooses liars and their two groups by weight', async () => {
  const { frame } = (await openScenario('tendermint-weights')).at;
  expect(enoughToFork([0, 1, 2, 3], frame)).toEqual([0]);
  expect(actsOn({ name: 'A', replicas: [0] }, frame)['All lie']).toMatchObject([
    { replica: 0, a: [1], b: [2, 3] },
  ]);
});

it.each([
  [[1, 1, 1], /2 liars.* a client/],
  [[7_000, 5_000, 4_000, 1_953], /33\.3\s% of the votes/],
  [[4, 3, 2, 1], /3 of 10 votes/],
])('the first caption states what the weights %j tolerate', async (weights, limit) => {
  const value = {
    version: 1,
    id: 'weights',
    protocol: { id: 'tendermint', replicas: weights.length, weights },
  };
  const { frame, info } = good(await createEngine().open({ kind: 'json', value }, 'inline'));
  const words = Object.values(captionWords({ kind: 'start' }, frame, info)).join(' ');
  expect(words).toMatch(limit);
  expect(words).not.toContain('that lie');
});

it('a vote for nil is none for another value', async () => {
  const { engine, at } = await openScenario('tendermint-silent-proposer');
  const { frame } = good(await engine.move(at.frame.cursor, { kind: 'answer' }));
  expect(await engine.search({ words: 'nil' })).not.toEqual([]);
  expect(frame.contested).toEqual([]);
});

it('the command line gives a scenario the validators of a list, and its report names them', async () => {
  const said: string[] = [];
  const readText = () => accept('Chain\nAcme,40\nB,30\nC,20\nD,5\nE,5');
  const cli = { known, readText, err: (text: string) => void said.push(text) };
  const loadWithPowers = (id: string) => withPowers(cli, findScenario(id, known) as Scenario, 'list.csv');
  const scenario = loadWithPowers('tendermint-first');
  if (!scenario.ok) throw new Error(scenario.problem);
  const { report } = await runSource(scenario.value);
  expect([report.n, report.f, report.clients.accepted > 0, said.length]).toEqual([5, 33, true, 1]);
  expect(reportAsText(report, 0)).toMatch(/R0 +40 +40\s% +Acme/);
  expect(loadWithPowers('fault-free').ok).toBe(false);
});

it('a link opens at its moment, also after minutes of simulated time', async () => {
  const commands = [1, 2, 3].map((replica) => ({ atMs: 0, do: 'pause', replica }));
  const value = { version: 1, session: { scenario: 'tendermint-first', commands } };
  const { frame } = good(await createEngine().open({ kind: 'json', value }, 'inline', 3_000));
  expect(frame.cursor).toBe(3_000);
  expect(frame.at).toBeGreaterThan(150_000_000);
});

it('a session without an edition names no correction, because the first release lacked it', async () => {
  const value = { version: 1, session: { scenario: 'tendermint-first', commands: [] } };
  expect(good(await createEngine().open({ kind: 'json', value }, 'inline', 50)).corrected).toBeUndefined();
});

it('calls nobody the leader of a round that only a liar has reached', async () => {
  const page = await sandbox('tendermint-hidden-lock');
  await page.play(9);
  expect(page.now().frame.replicas.map(({ glyph }) => glyph.view)).toEqual([0, 0, 0, 1]);
  expect(page.caption().words).not.toMatch(/R1 (now )?leads/);
});
