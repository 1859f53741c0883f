/**
 * No verdict is idle. For every verdict there is a run or a trace that it alone notices first; those in
 * `implied` share theirs with a wider verdict.
 */

import { describe, expect, it } from 'vitest';
import { plantedBugs } from '../../src/assembly/catalogue/catalogue.ts';
import { packs } from '../../src/assembly/protocols.ts';
import type { Verdict } from '../../src/core/kernel/verdicts/property.ts';
import { bad as badPbftTraces, judgeEvents } from '../../src/protocols/pbft/test/support/bad-traces.ts';
import { badTraces } from '../support/bad-traces/all.ts';
import { fixtures } from '../support/fixtures.ts';
import { eager, generals } from '../support/problems/broadcasts.ts';
import { playScenario, scenarioOf, use } from '../support/problems/runs.ts';
import { play } from '../support/runs/planted.ts';

/** What a verdict says of something, by name. */
interface Witness {
  readonly name: string;
  readonly verdicts: readonly Pick<Verdict, 'property' | 'verdict' | 'event'>[];
}

async function witnesses(): Promise<readonly Witness[]> {
  const found: Witness[] = badTraces.map(({ property, title, trace }) => {
    return { name: `${property}: ${title}`, verdicts: trace.monitor.verdicts() };
  });
  for (const [id, title, events] of badPbftTraces) {
    const verdicts = Object.values(judgeEvents(events)) as unknown as readonly Verdict[];
    found.push({ name: `${id}: ${title}`, verdicts });
  }
  for (const { id } of plantedBugs) found.push({ name: id, verdicts: (await play(id)).report.verdicts });
  // Everybody agrees, but on COMMITs that were sent too early.
  const early = await play('fault-free', ['short-prepare-quorum']);
  found.push({ name: 'fault-free without a rule', verdicts: early.report.verdicts });
  for (const [id, ...commands] of Object.values(fixtures).flatMap((pack) => pack.witnesses ?? []))
    found.push({ name: id, verdicts: (await play(id, undefined, commands)).report.verdicts });
  // A crashed sender is owed nothing, so only `termination` waits for the generals.
  const commands = [{ atMs: 0, do: 'crash', replica: 0 }];
  for (const protocol of [eager('mine', 'twice'), generals('mine', 'no-end')]) {
    use<unknown>(protocol);
    found.push({
      name: 'a small broadcast',
      verdicts: (await playScenario(scenarioOf({ commands }))).report.verdicts,
    });
  }
  return found;
}

/** The verdicts that are violated first. */
function firstOf({ verdicts }: Witness): readonly string[] {
  const violated = verdicts.filter(({ verdict }) => verdict === 'violated');
  const first = Math.min(...violated.map(({ event }) => event ?? Number.POSITIVE_INFINITY));
  return violated.filter(({ event }) => event === first).map(({ property }) => property);
}

/** In every witness that violates the key first, the same event violates the value. */
const implied: Readonly<Record<string, string>> = Object.assign(
  { agreement: 'prefix' },
  ...Object.values(fixtures).map((pack) => pack.implied),
);

describe('every verdict', async () => {
  const all = await witnesses();
  // One decision and a broadcast have no `prefix`.
  const ofLogs = all.filter(({ verdicts }) => !verdicts.some(({ property }) => property === 'integrity'));
  const alone = new Set(all.map(firstOf).flatMap((first) => (first.length === 1 ? first : [])));
  const ids = new Set((await Promise.all(packs.map(({ scenarios }) => idsOf(scenarios[0].id)))).flat());

  it.each([...ids].filter((id) => implied[id] === undefined))(
    '%s catches something that no other does',
    (id) => {
      expect([...alone]).toContain(id);
    },
  );

  it.each(Object.entries(implied))('where %s is violated first, so is %s', (id, wider) => {
    const first = (wider === 'prefix' ? ofLogs : all)
      .map(firstOf)
      .filter((candidate) => candidate.includes(id));
    expect(first.length).toBeGreaterThan(0);
    for (const violatedIds of first) expect(violatedIds).toContain(wider);
  });
});

/** All verdicts of a run. */
async function idsOf(scenario: string): Promise<readonly string[]> {
  const { report } = await play(scenario);
  return report.verdicts.map(({ property }) => property);
}
