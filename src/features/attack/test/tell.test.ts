/** The question of the bare address has an answer, and the answer is told in payments. */
import { expect, it } from 'vitest';
import { buildAttack } from '../../../explore/attack/attack-of.ts';
import { search } from '../../../explore/attack/search.ts';
import { attackForm } from '../service.ts';

it('the opening question finds a fork within a few turns, and no digest is left in its words', async () => {
  const found = await search({ ...attackForm({}).question, budget: 1_000, seconds: 600 }, () => {});
  if (found === null) throw new Error('expected an attack, found none');
  const { verdict, told, session } = await buildAttack(found);
  expect(verdict).toBe('agreement');
  expect(session).toHaveProperty('session.scenario.workload.opening.0.amount', '100');
  expect(JSON.stringify(told)).not.toMatch(/\b[0-9a-f]{4}…|value [0-9a-f]{4}/);
  expect(told.table?.entries).toContainEqual(expect.objectContaining({ label: 'PREPARE', value: 'A' }));
  expect(told.facts.match(/[AB] \(.*?\d USD to account \d\)/g)).toHaveLength(2);
});
