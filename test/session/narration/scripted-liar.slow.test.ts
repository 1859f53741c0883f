/** A liar for which commands speak is told in the same way, wherever its run comes from. */
import { expect, it } from 'vitest';
import { axisUnit } from '../../../src/app/timeline/diagram-data.ts';
import { askSituation, parseSituation } from '../../../src/features/situations/service/ask.ts';
import { narrated } from '../../support/app/narrated.ts';
import { ask } from '../../support/rule-run.ts';

const LYING_LEADER = `protocol: pbft
R0: lies
R1: prepared A in view 0, committed A in view 1
R2: pre-prepared A in view 0, committed A in view 1
R3: pre-prepared B in view 0, committed A in view 1`;

it('does not call a liar silent that speaks, and names its messages by their values', async () => {
  const { report } = (await askSituation((await parseSituation(LYING_LEADER)).value)).value;
  const { captions } = await narrated(report.reachable.run.session, 12);
  const told = captions.flatMap(({ text, frame }) => [text, ...frame.narration.sentences]).join(' ');
  expect(captions.at(-1).frame.replicas[0].behaviour).toBe('scripted');
  expect(told).not.toMatch(/silent|says nothing|request 1/);
  expect(told).toContain('PRE-PREPARE for B to R3');
});

it('still calls a liar silent that never speaks', async () => {
  const commands = [{ atMs: 0, do: 'behave', replica: 3, as: 'silent' }];
  const { captions } = await narrated({ version: 1, session: { scenario: 'first-light', commands } }, 1);
  expect(captions[0].frame.replicas[3].behaviour).toBe('silent');
});

it('shows a found attack alike under any id', async () => {
  const { run } = await ask({ protocol: 'pbft', replicas: 4, own: { commitQuorum: 2 }, goal: 'fork' });
  const show = async (id: string) => {
    const file = structuredClone(run.session);
    file.session.scenario.id = id;
    const { captions, engine } = await narrated(file, 12);
    const { info } = await engine.move(0, { kind: 'step' });
    return { captions, unit: axisUnit(info) };
  };
  expect(await show('week-5')).toEqual(await show('attack'));
});
