/** Files of any content: nothing throws, what is accepted survives printing, what is drawn is accepted. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { workloadRows } from '../../../src/assembly/workload.ts';
import { byzantineCluster, crashCluster } from '../../../src/core/kernel/cluster.ts';
import { parseFile } from '../../../src/core/scenario/parse.ts';
import { EXAMPLE } from '../../../src/core/scenario/rows/table.ts';
import type { ScenarioCommand } from '../../../src/core/scenario/types.ts';
import { printFile, validateScenario } from '../../../src/core/scenario/validate.ts';
import { drawScenario } from '../../../src/explore/swarm/draw/draw.ts';
import { knownForTests as known, leastScenario } from '../../support/known.ts';
import { parseRows } from '../../support/ledger/rows.ts';
import { isSoak } from '../../support/suite.ts';

const number = fc.oneof(
  fc.constantFrom(0, 1, 2, 3, 4, 7, 10, 0.5, 0.001, -1, 1e9, Number.MAX_SAFE_INTEGER),
  fc.double(),
);
const word = fc.oneof(
  fc.constantFrom(
    'pbft',
    'r0>2#1',
    'c0',
    'c9',
    'honest',
    'silent',
    'equivocate',
    'USD',
    '1.5',
    'inline',
    'holds',
  ),
  fc.string(),
);
const anything = fc.oneof(number, word, fc.boolean(), fc.jsonValue({ maxDepth: 3 }));
const keys = (...names: readonly string[]) =>
  fc.dictionary(fc.oneof({ weight: 30, arbitrary: fc.constantFrom(...names) }, fc.string()), anything, {
    maxKeys: 4,
  });

const command = fc
  .tuple(
    fc.constantFrom(
      'crash',
      'partition',
      'heal',
      'cut',
      'corrupt',
      'behave',
      'drop',
      'delay',
      'link',
      'submit',
    ),
    keys(
      'atMs',
      'after',
      'replica',
      'groups',
      'from',
      'to',
      'message',
      'byMs',
      'as',
      'a',
      'b',
      'row',
      'lossRate',
    ),
  )
  .map(([name, rest]) => ({ atMs: 1, do: name, ...rest }));

const scenario = fc
  .record(
    {
      protocol: fc.record(
        {
          id: fc.constant('pbft'),
          replicas: fc.integer({ min: 3, max: 130 }),
          options: keys('windowSlots', 'checkpointInterval', 'tentative'),
        },
        { requiredKeys: ['id', 'replicas'] },
      ),
      network: keys('delayMs', 'lossRate', 'links'),
      workload: keys('source', 'commands', 'clients', 'everyMs', 'count', 'opening'),
      commands: fc.array(command, { maxLength: 4 }),
      until: keys('quiet', 'ms', 'commits'),
      expect: keys('verdicts', 'commits', 'view'),
      seed: number,
    },
    { requiredKeys: [] },
  )
  .map((parts) => ({ ...leastScenario, ...parts }));

const ms = fc.integer({ min: 1, max: 5_000_000 }).map((us) => us / 1000);
const id = fc.nat({ max: 3 });
const sound = fc
  .record(
    {
      seed: fc.maxSafeNat(),
      network: fc.record({
        delayMs: fc.record({ min: ms }, { requiredKeys: [] }),
        lossRate: fc.double({ min: 0, max: 1, noNaN: true }),
      }),
      workload: fc.record({
        clients: fc.integer({ min: 1, max: 9 }),
        everyMs: ms,
        count: fc.nat({ max: 200 }),
      }),
      commands: fc.array(
        fc.oneof(
          fc.record({ atMs: ms, do: fc.constantFrom('crash', 'recover', 'pause'), replica: id }),
          fc.record({
            atMs: ms,
            do: fc.constant('link'),
            from: id,
            to: fc.constant('c0'),
            delayMs: fc.record({ max: ms }),
          }),
          fc.record({
            atMs: ms,
            after: id,
            do: fc.constant('behave'),
            replica: id,
            as: fc.constant('silent'),
            x: fc.nat(),
          }),
          fc.record({ atMs: ms, do: fc.constant('delay'), message: fc.constant("r0>1#7'"), byMs: ms }),
        ),
      ),
      until: fc.record(
        { ms, quiet: fc.boolean(), commits: fc.integer({ min: 1, max: 99 }) },
        { requiredKeys: [] },
      ),
      expect: fc.record({ verdicts: fc.constant({ progress: 'pending' }), view: id }, { requiredKeys: [] }),
    },
    { requiredKeys: [] },
  )
  .map((parts) => ({ ...leastScenario, ...parts }));

describe('any value', () => {
  it('is accepted or refused in one sentence', async () => {
    await fc.assert(
      fc.property(fc.oneof(scenario, fc.anything()), (value) => {
        const checked = validateScenario(value, known);
        if (!checked.ok) expect(checked.problem).toMatch(/^expected .+, found .+, at \/[^\n\r]*$/);
      }),
      { numRuns: isSoak ? 2_000 : 500 },
    );
  });

  it('that is accepted means the same after printing, and after a second reading', async () => {
    await fc.assert(
      fc.property(sound, (value) => {
        const checked = validateScenario(value, known);
        if (!checked.ok) throw new Error(checked.problem);
        expect(validateScenario(checked.value, known)).toEqual(checked);
        expect(parseFile(printFile(checked.value), known)).toEqual(checked);
      }),
      { numRuns: 500 },
    );
  });
});

describe('any text', () => {
  const broken = fc
    .tuple(scenario, fc.nat(), fc.constantFrom('', '"', '{', ']', ',', '/*', '//', '\\', '\u0000', '\n', '1'))
    .map(([value, at, piece]) => {
      const text = JSON.stringify(value);
      const i = at % (text.length + 1);
      return text.slice(0, i) + piece + text.slice(i + 1);
    });

  it('is accepted or refused in one sentence', async () => {
    await fc.assert(
      fc.property(fc.oneof(broken, fc.string(), fc.json()), (text) => {
        const parsed = parseFile(text, known);
        if (!parsed.ok) expect(parsed.problem).toMatch(/^expected .+, found .+, at [^\n\r]+$/);
      }),
      { numRuns: isSoak ? 2_000 : 500 },
    );
  });

  it('is rows or a refusal in one sentence', async () => {
    const cell = fc.oneof(
      fc.constantFrom('deposit', 'transfer', '1', 'USD', '2.5', '', '"', '"a', 'x\ny'),
      fc.string(),
    );
    const csv = fc
      .array(fc.array(cell, { minLength: 6, maxLength: 8 }), { maxLength: 5 })
      .map((rows) =>
        ['kind,account,to,asset,amount,nonce,id', ...rows.map((row) => row.join(','))].join('\n'),
      );
    await fc.assert(
      fc.property(fc.oneof(csv, fc.json(), fc.string()), (text) => {
        const parsed = parseRows(text);
        if (!parsed.ok)
          expect(parsed.problem.split(EXAMPLE)[0]).toMatch(/^[^\n\r]*expected .+, found [^\n\r]+$/);
      }),
      { numRuns: isSoak ? 2_000 : 500 },
    );
  });
});

describe('a drawn scenario', () => {
  const behaviours = ['silent', 'equivocate', 'wrong-digest'];
  const protocol = { cluster: byzantineCluster, behaviours, bugs: [] };

  it('is valid for many seeds, with and without liars', () => {
    for (let seed = 1; seed <= (isSoak ? 2_000 : 500); seed++) {
      for (const liars of [false, true]) {
        const drawn = drawScenario(seed, { protocol: 'pbft', liars }, protocol);
        expect(validateScenario(drawn, known)).toEqual({ ok: true, value: drawn });
        expect(workloadRows(drawn, null).ok).toBe(true);
      }
    }
  }, 60_000);

  it('is the same each time and differs between seeds', () => {
    const draw = (seed: number) =>
      JSON.stringify(drawScenario(seed, { protocol: 'pbft', liars: true }, protocol));
    expect(draw(5)).toBe(draw(5));
    expect(new Set(Array.from({ length: 200 }, (_, i) => draw(i))).size).toBe(200);
  });

  it('has at most f faulty replicas, brings crashed ones back, and calms down', () => {
    for (let seed = 1; seed <= 500; seed++) {
      const {
        protocol: cluster,
        network,
        commands,
      } = drawScenario(seed, { protocol: 'pbft', liars: true }, protocol);
      const faulty = new Set(commands.flatMap((command) => ('replica' in command ? [command.replica] : [])));
      expect(faulty.size).toBeLessThanOrEqual(Math.floor((cluster.replicas - 1) / 3));
      const count = (...kinds: readonly string[]): number =>
        commands.filter((c) => kinds.includes(c.do)).length;
      expect(count('crash', 'lose-disk')).toBe(count('recover'));
      expect(count('partition')).toBe(count('heal'));
      const ends = cluster.replicas * (cluster.replicas - 1);
      if (network.lossRate > 0) expect(count('link')).toBeGreaterThan(ends);
      expect(commands.every((command: ScenarioCommand) => command.atMs <= 4_000)).toBe(true);
    }
  });

  it('has one liar if the protocol is made for crashes', () => {
    const crashes = { ...protocol, cluster: crashCluster };
    for (let seed = 1; seed <= 200; seed++) {
      const { commands } = drawScenario(seed, { protocol: 'pbft', liars: true }, crashes);
      expect(commands.filter((command) => command.do === 'behave')).toHaveLength(1);
    }
  });

  it('differs from seed to seed in all that it may differ in', () => {
    const all = Array.from({ length: 300 }, (_, seed) =>
      drawScenario(seed, { protocol: 'pbft', liars: true }, protocol),
    );
    const kinds = new Set(all.flatMap(({ commands }) => commands.map((command) => command.do)));
    expect([...kinds].sort()).toEqual([
      'behave',
      'crash',
      'heal',
      'link',
      'lose-disk',
      'partition',
      'recover',
    ]);
    expect(new Set(all.map(({ protocol: { replicas } }) => replicas)).size).toBe(7);
    const lies = new Set(all.flatMap(({ commands }) => commands.map((c) => (c.do === 'behave' ? c.as : ''))));
    expect(lies.size).toBe(4);
    expect(new Set(all.map(({ protocol: { options } }) => options.tentative)).size).toBe(2);
  });
});
