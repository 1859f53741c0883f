/** The picture of an author's file has only the names that fit its text, also in one of our scenarios. */
import { describe, expect, it } from 'vitest';
import { playLessonText } from '../../../../../test/support/course.ts';
import { good } from '../../../../../test/support/pages.ts';
import { applyNames } from '../../../../core/text/display-names.ts';
import { createEngine } from '../../../../engine/engine.ts';
import * as registry from '../../../../protocols/registry.ts';
import { readChallenge } from '../../challenges/model/challenge.ts';
import { beginGame } from '../../challenges/service/begin.ts';
import { playingShot } from '../../challenges/service/explain/shots.ts';
import { loadScenarioSession } from '../../script/service/scenario.ts';

const namedIds = Object.values(registry).flatMap(
  ({ scenarios }) => scenarios.find(({ names }) => names)?.id ?? [],
);

async function loadNames(id: string, ...changes: readonly object[]): Promise<unknown> {
  const withs = changes.map((change) => ({ key: 'with', text: JSON.stringify(change), line: 2 }));
  const session = await loadScenarioSession({ key: 'scenario', text: id, line: 1 }, withs, {});
  return session.scenario.names;
}

it.each(['bank', ...namedIds])('%s brings none of our names', async (id) => {
  expect(await loadNames(id)).toBeUndefined();
});

it('does not mix the author’s names with ours', async () => {
  const names = { accounts: { 3: 'Maria' } };
  expect(namedIds).toContain('first-light');
  expect(await loadNames('first-light', { names })).toEqual(names);
});

describe.each([
  ['Account 1 pays through c0.', 'c0'],
  ['Account 1 pays.', 'Maria'],
])('the text %j has the client %s', (text, client) => {
  const names = { accounts: { 1: 'Maria' } };

  async function expectClient(file: unknown): Promise<void> {
    const { frame } = good(await createEngine(null).open({ kind: 'json', value: file }, 'inline', 10));
    expect(applyNames('account 1, account 2, c0', frame.names)).toBe(`Maria, account 2, ${client}`);
  }

  it('in a scenario', async () => {
    await expectClient({ ...registry.pbft.scenarios[0], id: 'mine', names, story: [text] });
  });

  it('in a lesson', async () => {
    const run = ['scenario: first-light', `with: ${JSON.stringify({ names })}`, 'until: c0 waits'];
    const [step] = await playLessonText(
      ['# Title', 'says: It.', '## Step', ...run, `say: ${text}`].join('\n'),
    );
    await expectClient(step.shot.session);
  });

  it('in a challenge', async () => {
    const file = `# Title
says: It.
scenario: first-light
show: ring and accounts Maria
task: ${text}
success: Done.
end: 500 ms
par: 1 move
## Goal
- It waits
  at the end: c0 waits
## Acts
- Crash
  for: all
  do: crash {it}`;
    const game = await beginGame(readChallenge({ id: 'mine', text: file }));
    await expectClient((await playingShot(game)).session);
  });
});
