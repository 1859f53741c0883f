/**
 * Every rule that can be removed is missed: its scenario goes wrong at the event on record, and is clean with
 * the rule in place. The record is `test/fixtures/planted-bugs.json` in the pack, and `GOLDEN=rewrite` writes
 * it anew. The table in the pack's `planted-bugs.md` is generated from it.
 */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { plantedBugs } from '../../src/assembly/catalogue/catalogue.ts';
import { packs, protocols } from '../../src/assembly/protocols.ts';
import { unmetExpectations } from '../../src/core/scenario/expect.ts';
import { verdictName } from '../../src/core/scenario/migrations/renamed-verdicts.ts';
import { type Played, play } from '../support/runs/planted.ts';

const rewrites = process.env['GOLDEN'] === 'rewrite';

/** By scenario: the verdicts it expects to be violated, each with the event and its moment. */
type Golden = Record<string, Record<string, { readonly event: number; readonly what: string }>>;

describe.each(Object.values(protocols))('the bugs of $id', ({ id, bugs, rules }) => {
  it.each(Object.keys(bugs))('%s has a row in planted-bugs.md, and at most one scenario', (bug) => {
    const own = plantedBugs.filter(({ protocol }) => protocol.id === id && protocol.bugs?.includes(bug));
    const named = own.map((scenario) => [scenario.id, scenario.protocol.bugs]);
    expect([[], [[`bug-${bug}`, [bug]]]]).toContainEqual(named);
    expect(readFileSync(fromRoot(`src/protocols/${id}/planted-bugs.md`), 'utf8')).toContain(`\`${bug}\``);
  });

  it.each(Object.entries(bugs))('%s crosses out a rule and says what it was good for', (_bug, planted) => {
    expect(Object.keys(rules)).toContain(planted.rule);
    expect(planted.title).toMatch(/^[A-Z]+[0-9]*(, \w+ half)?: \S/);
    expect(planted.why).toMatch(/^[A-Z].{30,}\.$/);
  });
});

describe.each(packs)('the planted bugs of $definition.id', ({ definition, plantedBugs }) => {
  const file = fromRoot(`src/protocols/${definition.id}/test/fixtures/planted-bugs.json`);
  const recorded: Golden = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
  const found: Golden = {};

  it.each(plantedBugs.map(({ id }) => id))('%s: violated with it, clean without', async (id) => {
    const on = await play(id);
    expect(unmetExpectations(on.scenario.expect, on.report)).toEqual([]);
    // A control changes a rule and breaks nothing.
    expect(on.report.endedBecause).toBe(on.scenario.until.violated ? 'violation' : 'quiet');
    found[id] = violations(on);
    if (!rewrites) expect(found[id]).toEqual(recorded[id]);
    const off = await play(id, []);
    expect(off.report.verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
  });

  it('has a record of these scenarios and no other', () => {
    if (!rewrites) expect(Object.keys(recorded)).toEqual(plantedBugs.map(({ id }) => id));
  });

  afterAll(() => {
    if (rewrites) writeFileSync(file, `${JSON.stringify(found, null, 2)}\n`);
  });
});

/** Of the verdicts that the scenario names: the event that decided each, and what kind of event it is. */
function violations({ scenario, report, events }: Played): Golden[string] {
  const named = Object.keys(scenario.expect.verdicts).map(verdictName);
  const decided = report.verdicts.filter(({ property, event }) => named.includes(property) && event !== null);
  return Object.fromEntries(
    decided.map(({ property, event }) => {
      const at = events[event ?? -1];
      if (at === undefined || event === null) throw new Error(`an event of ${property} expected, found none`);
      const who = at.kind === 'replica' ? `R${at.replica}` : at.kind === 'client' ? at.client : at.kind;
      return [property, { event, what: `${who} at ${at.at / 1000} ms` }];
    }),
  );
}
