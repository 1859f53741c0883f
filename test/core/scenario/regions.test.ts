/** Regions and lists of ends are short for links that are written out one by one. */
import { expect, test } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import { decodeLink, encodeLink } from '../../../src/core/scenario/links/encoding.ts';
import { parseFile } from '../../../src/core/scenario/parse.ts';
import { printFile, validateScenario } from '../../../src/core/scenario/validate.ts';

const regions = [
  {
    name: 'Frankfurt',
    replicas: [0, 1],
    clients: [0],
    delayMs: { min: 1, max: 2 },
    to: { Virginia: 45, Tokyo: 115 },
  },
  { name: 'Virginia', replicas: [2], to: { Frankfurt: 50, Tokyo: { min: 75, max: 80 } } },
  { name: 'Tokyo', replicas: [3] },
];

/** What the regions say, row by row; c1 is in none. */
const writtenOut = [
  ...[link('0>1', 1, 2), link('0>2', 45), link('0>3', 115), link('0>c0', 1, 2)],
  ...[link('1>0', 1, 2), link('1>2', 45), link('1>3', 115), link('1>c0', 1, 2)],
  ...[link('2>0', 50), link('2>1', 50), link('2>3', 75, 80), link('2>c0', 50)],
  ...[link('3>0', 115), link('3>1', 115), link('3>2', 75, 80), link('3>c0', 115)],
  ...[link('c0>0', 1, 2), link('c0>1', 1, 2), link('c0>2', 45), link('c0>3', 115)],
];

test('regions run as the links that they stand for', async () => {
  expect(await traceOf({ regions })).toBe(await traceOf({ links: writtenOut }));
  expect(await traceOf({ regions })).not.toBe(await traceOf({}));
});

test('a link says more than its regions', async () => {
  const slower = { from: 2, to: 0, delayMs: { min: 60, max: 60 } };
  const links = writtenOut.map((written) => (written.from === 2 && written.to === 0 ? slower : written));
  expect(await traceOf({ regions, links: [slower] })).toBe(await traceOf({ links }));
  const lossy = { from: 2, to: 0, lossRate: 0.5 };
  const both = writtenOut.map((written) =>
    written.from === 2 && written.to === 0 ? { ...written, ...lossy } : written,
  );
  expect(await traceOf({ regions, links: [lossy] })).toBe(await traceOf({ links: both }));
});

test('lists link each end with each other one', async () => {
  const ends = [0, 1, 'c0', 'c1'];
  const names = ['0>1', '0>c0', '0>c1', '1>0', '1>c0', '1>c1', 'c0>0', 'c0>1', 'c1>0', 'c1>1'];
  expect(await traceOf({ links: [{ from: ends, to: ends, delayMs: 70 }] })).toBe(
    await traceOf({ links: names.map((name) => link(name, 70)) }),
  );
});

test('files and links carry regions', () => {
  const scenario = validateNetwork({ regions });
  expect(parseFile(printFile(scenario), known)).toEqual({ ok: true, value: scenario });
  const session = { version: 1, session: { scenario, commands: [] } };
  const [kind, data = ''] = encodeLink(session)?.split('.') ?? [];
  expect(decodeLink(Number(kind), data)).toEqual({ session });
});

function link(name: string, min: number, max = min) {
  const [from, to] = name.split('>').map((end) => (end.startsWith('c') ? end : Number(end)));
  return { from, to, delayMs: { min, max } };
}

function validateNetwork(network: object) {
  const checked = validateScenario(
    {
      version: 1,
      id: 'regions',
      protocol: { id: 'pbft', replicas: 4 },
      network,
      workload: { clients: 2, count: 6 },
    },
    known,
  );
  if (!checked.ok) throw new Error(checked.problem);
  return checked.value;
}

async function traceOf(network: object): Promise<string> {
  const scenario = validateNetwork(network);
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(rows.problem);
  return (await runScenario(scenario, rows.value)).traceHash;
}
