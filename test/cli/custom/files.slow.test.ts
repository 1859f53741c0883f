/** A protocol of several files: imports, the copy of a built-in protocol, and a chart. */
import { afterAll, describe, expect, it } from 'vitest';
import { fromRoot } from '../../../scripts/run.mjs';
import { findScenario } from '../../../src/assembly/catalogue/catalogue.ts';
import { known } from '../../../src/assembly/known.ts';
import { packs } from '../../../src/assembly/protocols.ts';
import { listKitRules } from '../../../src/cli/custom/kit-rules.ts';
import { copyProtocolFiles } from '../../../src/cli/custom/new.ts';
import { simulate } from '../../../src/cli/simulate.ts';
import { buildListing, listLines } from '../../../src/core/text/listing.ts';
import { checkFirstRun } from '../../../src/explore/custom/first-run.ts';
import * as kit from '../../../src/protocols/kit/index.ts';
import { type Files, loadFiles, template, unload, withChart } from '../../support/cli/custom-protocols.ts';
import { findRunOf } from '../../support/runs/planted.ts';
import { samplePacks } from '../../support/runs/sample.ts';

afterAll(unload);

/** The template, whose title is made from what it imports. */
const importing = (head: string, title = "''") =>
  `${head}\n${template.replace('  id,\n', `  id, title: String([${title}]),\n`)}`;

describe('an import', () => {
  it('gets what the other file exports, in every form', async () => {
    const { title } = await loadFiles({
      'own/mine.ts': importing(
        "import a, { b, c as see, D, e, f, g, inner } from './parts/one'; import * as two from '../two.js';",
        'a(), b, see(), D.X, e, f, g, inner.f, two.default, two.f',
      ),
      'own/parts/one.ts': `export default function () { return 1 } export const { x: [b] } = { x: [2] };
        export function c() { return 3 } export enum D { X = 4 } const five = 5; type T = 1;
        export { five as e, type T }; export * from '../../two.ts'; export * as inner from '../../two.ts';
        export { default as g, Two } from '../../two.ts';`,
      'two.ts': "import type { T } from './own/parts/one.ts'; export const f = 6; export default 7;",
    });
    expect(title).toBe('1,2,3,4,5,6,7,6,7,6');
  });

  it.each([
    ['const = 1;', 'syntax'],
    ['const a = 1; const a = 2;', 'already been declared'],
    ['let count = 0;', 'found let'],
    ['for (;;);', 'loop'],
    ['null.more;', 'TypeError'],
    ["import './missing.ts';", 'missing.ts'],
    ["import './mine.ts';", 'circle'],
    ["import { none } from './first.ts'; none();", 'found none'],
    ["import { shared } from './first.ts'; shared.a = 2;", 'its own objects'],
  ])('names the file and the line of %s', async (line, word) => {
    const loading = loadFiles({
      './mine.ts': importing("import './first.ts'; import './second.ts';"),
      'first.ts': '\n\nexport const shared = { a: 1 };',
      'second.ts': `\n${line}\n`,
    });
    await expect(loading).rejects.toThrow(new RegExp(`^expected .*${word}.*, at second.ts:2$`));
  });
});

/** All events, without the name of the protocol. */
async function eventsOf(scenario: Parameters<typeof simulate>[0]): Promise<string[]> {
  const events: string[] = [];
  for await (const event of simulate(scenario))
    events.push(JSON.stringify(event).replaceAll(`"${scenario.protocol.id}/`, '"'));
  return events;
}

describe.each(packs.map((pack) => [pack.definition.id, pack] as const))('a copy of %s', (_id, pack) => {
  const files: Files = Object.fromEntries(copyProtocolFiles(pack, 'mine', fromRoot('src/protocols')));

  it('has only files of its own folder', () => {
    expect(Object.keys(files).filter((path) => path.startsWith('..'))).toEqual([]);
  });

  it.runIf(samplePacks.includes(pack))(
    'runs like the built-in protocol, and violates a verdict without one of its rules',
    async () => {
      // The code asks for each planted bug where it applies the rule. One such question is answered by an edit.
      const asking = (bug = '') => new RegExp(`(?<![\\w.])isPlanted\\([\\w.]+, '${bug}'\\)`, 'g');
      const planted = pack.plantedBugs.find(
        ({ protocol, until }) =>
          until?.violated && Object.values(files).join().match(asking(protocol.bugs?.[0])),
      );
      const { bugs, ...protocol } = planted.protocol;
      const original = { ...planted, protocol, until: { ms: planted.until.ms ?? 5_000 }, expect: {} };
      const violatedIn = async (id: string, more: object) => {
        const { verdicts } = await simulate({
          ...planted,
          protocol: { ...protocol, id, ...more },
          until: original.until,
        });
        return verdicts.filter(({ verdict }) => verdict === 'violated').map(({ event }) => event);
      };

      await loadFiles(files);
      await expect(checkFirstRun(findScenario('mine-first', known))).resolves.toBeUndefined();
      const [first] = pack.scenarios;
      expect(await eventsOf(JSON.parse(files[`scenarios/${first.id}.json`]))).toEqual(await eventsOf(first));
      expect(await violatedIn('mine', {})).toEqual([]);

      const edited = Object.entries(files).map(([path, text]) => [
        path,
        text.replace(asking(bugs[0]), 'true'),
      ]);
      await loadFiles(Object.fromEntries(edited));
      const violated = await violatedIn('mine', {});
      expect(violated).not.toEqual([]);
      expect(violated).toEqual(await violatedIn(protocol.id, { bugs }));
    },
    120_000,
  );
});

it.each(packs.map(({ definition }) => definition))('a copy of $id names the kit’s rules', (definition) => {
  const rules = listKitRules(definition);
  const pack = packs.find((other) => other.definition === definition);
  const files = copyProtocolFiles(pack, 'mine', fromRoot('src/protocols'));
  const code = [...files].flatMap(([path, text]) => (path.endsWith('.ts') ? text : [])).join();
  const lines = listLines(buildListing(definition));
  const listed = lines.flatMap((line) => line.rules).map((id) => id.split('/')[1]);
  // A rule that the copy does not even name can only be in the kit.
  const absent = listed.filter((name) => !new RegExp(`\\b${name}\\b`).test(code));
  expect(rules.map(({ name }) => name)).toEqual(expect.arrayContaining(absent));
  for (const { name, appliedBy, options } of rules) {
    expect(files.get('README.md')).toContain(`| \`${name}\` |`);
    expect(kit).toHaveProperty(appliedBy);
    for (const option of options) expect(definition.options).toHaveProperty(option);
  }
});

it.each(packs.filter(({ definition }) => listKitRules(definition).some(({ options }) => options.length > 0)))(
  'what changes the kit’s rules works in a copy of $definition.id',
  async (pack) => {
    const { definition, scenarios } = pack;
    await loadFiles(Object.fromEntries(copyProtocolFiles(pack, 'mine', fromRoot('src/protocols'))));
    const rules = listKitRules(definition);
    const eventsWith = (scenario, changes) =>
      eventsOf({ ...scenario, protocol: { ...scenario.protocol, ...changes }, until: { ms: 1_000 } });
    const down = scenarios.find(({ id }) => id.endsWith('leader-down'));
    const changes = [
      ...[...new Set(rules.flatMap(({ options }) => options))].map((option) => {
        const own = { [option]: option === 'leaders' ? '3' : 4 };
        return [down, { options: { ...down.protocol.options, own } }];
      }),
      ...rules.flatMap(({ bugs }) => bugs).map((bug) => [findRunOf(definition.id, bug), { bugs: [bug] }]),
    ];
    for (const [scenario, change] of changes) {
      const source = { ...scenario, expect: {} };
      const changed = await eventsWith(source, { ...change, id: 'mine' });
      expect(changed).toEqual(await eventsWith(source, change));
      expect(changed).not.toEqual(await eventsWith(source, { id: 'mine', bugs: [] }));
    }
  },
  120_000,
);

it('lets the row of a bug change a write or a timer in a copy', async () => {
  const pack = packs.find(({ definition }) => definition.id === 'pbft');
  const files = Object.fromEntries(copyProtocolFiles(pack, 'mine', fromRoot('src/protocols')));
  const changes = {
    none: { dropsWrite: 'lo' },
    write: { dropsWrite: 'log' },
    timer: { dropsTimer: 'request' },
    wait: { skipsWait: 'request' },
  };
  const rows = Object.entries(changes).map(
    ([bug, change]) => `${bug}: ${JSON.stringify({ title: bug, why: 'It is a test.', ...change })},`,
  );
  const rules = files['ordering/rules.ts'].replace('bugs: {', `bugs: { ${rows.join(' ')}`);
  await loadFiles({ ...files, 'ordering/rules.ts': rules });
  const effectsWith = async (bug: string) => {
    const [first] = pack.scenarios;
    const scenario = { ...first, protocol: { ...first.protocol, id: 'mine', bugs: [bug] } };
    const events = await eventsOf({ ...scenario, until: { ms: 100 } });
    const effects = events.flatMap((event) => JSON.parse(event).effects ?? []);
    return {
      records: new Set(effects.flatMap(({ key }) => key?.split('/')[0] ?? [])),
      waits: effects
        .filter(({ kind, timer }) => kind === 'arm' && timer === 'request')
        .map((arm) => arm.after),
    };
  };
  const unchanged = await effectsWith('none');
  expect(unchanged.records).toContain('log');
  expect(unchanged.waits[0]).toBeGreaterThan(1);
  expect((await effectsWith('write')).records).toEqual(new Set(['prepared']));
  expect((await effectsWith('timer')).waits).toEqual([]);
  expect((await effectsWith('wait')).waits[0]).toBe(1);
}, 120_000);

describe('a chart', () => {
  const scenario = {
    version: 1,
    id: 'two-down',
    protocol: { id: 'my-protocol', replicas: 4 },
    network: { delayMs: 10 },
    workload: { count: 1 },
    // The first votes to R3 are lost. It decides with those that R1 and R2 repeat.
    commands: [
      ...[1, 2, 3].flatMap((from) =>
        [1, 2, 3].flatMap((to) => (from === to ? [] : { atMs: 0, do: 'cut', from, to })),
      ),
      ...[1, 2].map((from) => ({ atMs: 50, do: 'mend', from, to: 3 })),
    ],
    until: { ms: 250 },
  } as const;

  it('holds the timers', async () => {
    await loadFiles(withChart());
    expect((await simulate(scenario)).replicas.map(({ executedSlot }) => executedSlot)).toEqual([1, 0, 0, 1]);
    await loadFiles({ 'mine.ts': template });
    expect((await simulate(scenario)).replicas.map(({ executedSlot }) => executedSlot)).toEqual([1, 0, 0, 0]);
  });

  it('is shown with the phase of a replica, and only if the protocol has one', async () => {
    const ctx = { self: 0, replicas: 4, faults: 1 };
    const { charts, protocol, describe: detailOf } = await loadFiles(withChart());
    expect(charts.map(({ of, states }) => [of, states.map(({ path }) => path)])).toEqual([
      ['replica', ['idle', 'waiting']],
    ]);
    const state = protocol.init(ctx);
    expect(detailOf(state, ctx).chart).toBe('idle');
    expect(detailOf({ ...state, mode: { phase: 'waiting' } }, ctx).chart).toBe('waiting');
    expect((await loadFiles({ 'mine.ts': template })).charts).toEqual([]);
  });

  it('needs its place in the state', async () => {
    const files = withChart();
    await loadFiles({
      ...files,
      'charted.ts': files['charted.ts'].replace(', mode: chart', ', phase: chart'),
    });
    await expect(simulate(scenario)).rejects.toThrow(/"mode".*, at charted.ts:\d+$/);
  });
});
