/** The diagram of a whole run ends as its words do. The sweep of summaries checks that in random runs. */
import { expect, it } from 'vitest';
import { listLateLearners } from '../../../src/app/timeline/whole-run/reason.ts';
import { EDITION } from '../../../src/core/scenario/edition.ts';
import { listStranded } from '../../../src/session/frames/outcome.ts';
import { listDifferences } from '../../../src/session/outcome/model/aspects.ts';
import { sandbox } from '../../support/app/sandbox.ts';
import { Audit } from '../../support/narration/audit.ts';
import { checkDiagram } from '../../support/summaries/diagram.ts';

async function draw(scenario: string | object, commands: readonly object[]) {
  const page = await sandbox({ version: 1, session: { scenario, commands, edition: EDITION } });
  const whole = await page.engine.wholeRun();
  const audit = new Audit();
  checkDiagram(whole, page.now().info, (await page.engine.outcome()).outcome, audit);
  expect(audit.listFalsehoods()).toEqual([]);
  return { ...whole, differences: listDifferences(whole.picture.outcome, whole.usual) };
}

const act = (atMs: number, name: string, replica: number) => ({ atMs, do: name, replica });

it('counts it as a difference if a replica is left alone in a view change', async () => {
  const split = { atMs: 30, do: 'partition', groups: [[3], [0, 1, 2]] };
  const { picture, differences } = await draw('first-light', [split, { atMs: 790, do: 'heal' }]);
  expect([differences, listStranded(picture.outcome), picture.waits.at(-1).lane]).toEqual([
    ['stranded'],
    [3],
    3,
  ]);
});

it('marks the state with which a replica catches up, and names it if that is beyond the edge', async () => {
  const protocol = { id: 'pbft', replicas: 4, options: { checkpointInterval: 2 } };
  const scenario = { version: 1, id: 'own', protocol, network: { delayMs: 20 }, workload: { count: 4 } };
  const { picture, differences } = await draw(scenario, [act(10, 'crash', 3), act(600, 'recover', 3)]);
  expect([differences, picture.transfers.map(({ lane }) => lane)]).toEqual([[], [3]]);
  const late = [50_000, 500_000, picture.outcome.at].map((time) => listLateLearners(picture, time));
  expect(late).toEqual([[], [3], []]);
});

it('ends without a wait of a replica that has long decided', async () => {
  const { differences } = await draw('ben-or-first', [act(330, 'lose-disk', 2), act(530, 'recover', 2)]);
  expect(differences).toEqual([]);
});
