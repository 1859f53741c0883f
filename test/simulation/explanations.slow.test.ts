/**
 * Explanations are checked like verdicts: the data behind each "waits for" and "because" of drawn runs is
 * compared with the trace. `-t pbft` runs those of one protocol.
 */

import { describe, expect, it } from 'vitest';
import { findScenario, plantedBugs } from '../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../src/assembly/known.ts';
import { protocols } from '../../src/assembly/protocols.ts';
import type { Because } from '../../src/core/kernel/effect.ts';
import type { Waiting } from '../../src/core/kernel/shown/waiting.ts';
import type { Scenario } from '../../src/core/scenario/types.ts';
import { whyRule } from '../../src/session/inspection/why-rule.ts';
import { type Alterations, checkExplanations } from '../support/explanations/check.ts';
import { drawnFor } from '../support/explanations/drawn.ts';
import { fixtures } from '../support/fixtures.ts';
import { scenarioFrom } from '../support/pages.ts';
import { countRuns, listSeeds, logIds, protocolIds } from '../support/runs/budget.ts';

const seeds = listSeeds(countRuns(1));

/** R3 crashes, R2 lies and R1 is cut off from R0, so that somebody waits for each reason. */
function scenarioWithFaults(id: string): Scenario {
  const commands = [
    { atMs: 0, do: 'crash', replica: 3 },
    { atMs: 0, do: 'behave', replica: 2, as: 'silent' },
    { atMs: 0, do: 'cut', from: 1, to: 0 },
    { atMs: 1500, do: 'heal' },
    { atMs: 2500, do: 'recover', replica: 3 },
  ];
  const own = 'preVote' in (protocols[id]?.options ?? {}) ? { own: { preVote: true } } : {};
  const protocol = { id, replicas: 4, options: { checkpointInterval: 2, ...own } };
  return scenarioFrom({
    protocol,
    workload: { count: 8, clients: 8 },
    commands,
    until: { quiet: true, ms: 20_000 },
  });
}

/** R3 hears nothing of the first request. It is connected again when the others give up on R0. */
function leftOut(id: string): Scenario {
  const links = [0, 1, 2, 'c0'].map((from) => ({ atMs: 0, do: 'cut', from, to: 3 }));
  const commands = [...links, { atMs: 900, do: 'crash', replica: 0 }, { atMs: 1705, do: 'heal' }];
  const workload = { count: 2, everyMs: 1000 };
  return scenarioFrom({
    protocol: { id, replicas: 4 },
    workload,
    commands,
    until: { quiet: true, ms: 5000 },
  });
}

function scenarioOf(given: string | object): Scenario {
  return typeof given === 'string' ? (findScenario(given, known) as Scenario) : scenarioFrom(given);
}

const inLogs = [
  ...['waits for a goal', 'cite: request', 'cite: executed', 'refuse: duplicate-request'],
  'verdict: progress pending',
];

async function falseForms(scenario: Scenario, altered: Alterations): Promise<readonly string[]> {
  const { falsehoods } = await checkExplanations(scenario, altered);
  return [...falsehoods.keys()];
}

/** A vote that has come is left out. A wait for one message or one round names another. */
function forgetful(waiting: Waiting): Waiting {
  if ('from' in waiting) return { ...waiting, from: waiting.from.slice(1) };
  if ('part' in waiting && waiting.part === 'end') return { ...waiting, subject: { round: 0 } };
  return 'of' in waiting ? { ...waiting, of: waiting.of + 1 } : waiting;
}

/** Every number and every value is another one, but the replica keeps its name. */
function mistold(because: Because): Because {
  const other = (value: Because[string]) =>
    typeof value === 'number' ? value + 1 : typeof value === 'string' ? `${value}?` : value;
  return Object.fromEntries(
    Object.entries(because).map(([key, value]) => [key, key === 'self' ? value : other(value)]),
  );
}

describe.each(protocolIds)('the explanations of %s', (id) => {
  it('are true in drawn runs, and each form is checked', {
    timeout: 60_000 + 10_000 * seeds.length,
  }, async () => {
    const { waits, rules, rare = [] } = fixtures[id].explanations;
    const [checked, found] = [new Set<string>(), [] as string[]];
    const check = async (scenario: Scenario, name: string): Promise<void> => {
      const { forms: counts, falsehoods } = await checkExplanations(scenario);
      for (const form of counts.keys()) checked.add(form);
      for (const [claim, where] of falsehoods) found.push(`${name}, ${claim}: not at ${where}`);
    };
    await check(scenarioWithFaults(id), 'troubled');
    await check(leftOut(id), 'left out');
    for (const scenario of rare.map(scenarioOf)) await check(scenario, scenario.id);
    for (const seed of seeds) await check(drawnFor(id, seed), `seed ${seed}`);
    expect(found).toEqual([]);
    const wanted = [
      ...(logIds.includes(id) ? inLogs : []),
      ...waits.map((wait) => `waits for: ${wait}`),
      ...rules.map((rule) => `cite: ${rule}`),
    ];
    expect(wanted.filter((form) => !checked.has(form))).toEqual([]);
  });

  it('fail if a vote is left out or a number is changed', async () => {
    const isLog = logIds.includes(id);
    const found = await falseForms(scenarioWithFaults(id), {
      waiting: forgetful,
      reason: (reason) => {
        if (!isLog) return { ...reason, because: mistold(reason.because) };
        const { needed, client: _, ...rest } = reason.because;
        return { ...reason, because: { ...rest, ...(needed !== undefined && { needed: `${needed}0` }) } };
      },
    });
    const { waits } = fixtures[id].explanations;
    const ofWaits = waits.length > 0 ? [/^waits for: .* true ones$/] : [];
    const wanted = isLog
      ? [/^cite: .*(threshold|confirmations)/, /blank is filled/, ...ofWaits]
      : [/^cite: /, ...ofWaits];
    expect(wanted.filter((kind) => !found.some((text) => kind.test(text)))).toEqual([]);
  });

  it('say why a rule exists with a scenario that lacks this rule', () => {
    const manifest = protocols[id] as (typeof protocols)[string];
    const told = Object.keys(manifest.rules).flatMap((rule) =>
      whyRule(rule, manifest).removedBy.map(({ scenario }) => ({ rule, scenario })),
    );
    expect(told).toHaveLength(Object.keys(manifest.bugs).length);
    for (const { rule, scenario } of told.filter((entry) => entry.scenario !== null)) {
      const { bugs = [] } = plantedBugs.find((bug) => bug.id === scenario)?.protocol ?? {};
      expect(bugs.map((bug) => manifest.bugs[bug]?.rule)).toContain(rule);
    }
  });
});
