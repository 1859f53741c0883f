/** A command that is given another kind of file says which kind it is. */
import { expect, it } from 'vitest';
import { sim } from '../../../../../test/support/cli/fake-cli.ts';
import { allFileKinds } from '../../../../cli/commands.ts';

const FILES = {
  scenario: '{ "version": 1, "id": "a", "protocol": { "id": "pbft", "replicas": 4 } }',
  deck: '{ "version": 1, "deck": { "title": "Crashes", "slides": [{ "link": "#/pbft" }] } }',
  progress: '{ "progress": 1, "lessons": {} }',
  submission: '{ "version": 2, "handIn": { "name": "Ann Lee" } }',
  lesson: '# A\n## B\nsay: C.\n',
  homework: '# Rob your own bank\nbanks: one-vote\n',
  stage: '# A stage\nheadline: Count the votes\n',
};
const READS = { run: ['scenario'], play: ['lesson'], scorm: ['lesson', 'homework'], ask: [] };
const kinds = await allFileKinds();

const mistakes = Object.entries(READS).flatMap(([command, accepted]) =>
  Object.keys(FILES).flatMap((file, at) =>
    accepted.includes(file) ? [] : { command, file, kind: kinds[at] },
  ),
);

it.each(mistakes)('$command recognises the $file', async ({ command, file, kind }) => {
  const { code, err } = await sim([command, 'given'], { given: FILES[file] });
  expect(code).toBe(2);
  expect(err).toContain(`found ${kind.name}, which ${kind.use}`);
});
