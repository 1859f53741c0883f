/** A lesson or a challenge that builds on one of our scenarios has only the names that its author gives. */
import { expect, it } from 'vitest';
import { loadScenarioSession } from '../../../src/course/script/service/scenario.ts';
import * as registry from '../../../src/protocols/registry.ts';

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
