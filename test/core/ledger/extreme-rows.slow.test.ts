/** A row with extreme values is refused when its file is read, or gets a receipt. It never ends the run. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { known } from '../../../src/assembly/known.ts';
import { ledgerModules } from '../../../src/assembly/ledger-modules.ts';
import { runScenario } from '../../../src/assembly/run.ts';
import type { OperationField, OperationRow } from '../../../src/core/kernel/operation.ts';
import { listOperations } from '../../../src/core/ledger/modules.ts';
import { validateScenario } from '../../../src/core/scenario/validate.ts';

/** 2^96 − 1 and 2^96 in the smallest unit of USD, 2^96 − 1 in that of BTC, and others. */
const amounts = `79228162514264337593543.950335 79228162514264337593543.950336 792281625142643375935.43950335
  39614081257132168796771 0.000001 0 -1 1 500 10000 ${'9'.repeat(40)}`.split(/\s+/);
const numbers = [0, 1, 1, 2, 3, 1_024, 1_025, 1_000_000_000, 2 ** 32, 2 ** 53 - 1, -1];
const sizes = [0, 1, 4, 32, 32, 33, 8_192, 8_193, 32_768, 65_536, 81_700, 81_750, 81_920, 81_921];

function extreme(field: OperationField): fc.Arbitrary<unknown> {
  switch (field.kind) {
    case 'account':
      return fc.constantFrom(0, 1, 1, 2, 2, 500, 500, 600, 65_536, 2 ** 32 - 1);
    case 'asset':
      return fc.constantFrom('USD', 'USD', 'BTC');
    case 'amount':
      return fc.constantFrom(...amounts);
    case 'choice':
      return fc.constantFrom(...Object.keys(field.choices));
    case 'bytes':
      return fc
        .tuple(fc.constantFrom('00', '03', 'ff'), fc.constantFrom(...sizes))
        .map(([byte, size]) => byte.repeat(size));
    case 'name':
      return fc.constantFrom('a', '', '€'.repeat(30));
    default:
      return fc.constantFrom(...numbers);
  }
}

function read(commands: readonly OperationRow[]) {
  const protocol = { id: 'pbft', replicas: 4 };
  const workload = { clients: 1, everyMs: 0, commands };
  return validateScenario({ version: 1, id: 'x', protocol, workload, until: { quiet: true } }, known);
}

const rollups = ledgerModules.filter(({ id }) => id === 'rollup');

it.each([[[]], ...rollups.map((module) => [[module]])])('ledger %#', async (modules) => {
  const start = modules.flatMap(({ workloads = {} }) => Object.values(workloads)[0]?.() ?? []);
  const anyRow = fc.oneof(
    ...listOperations(modules).map(({ declared: { name, fields } }) => {
      const values = Object.fromEntries(fields.map((field) => [field.name, extreme(field)]));
      const requiredKeys = fields.filter(({ optional }) => !optional).map((field) => field.name);
      return fc.record(values, { requiredKeys }).map((row) => ({ kind: name, ...row }) as OperationRow);
    }),
  );
  const refusals = new Set<string>();
  for (let seed = 0; seed < Number(process.env['RUNS'] ?? 10); seed++) {
    const rows = (await fc.sample(anyRow, { seed, numRuns: 100 })).filter((row) => read([row]).ok);
    const file = read([...start, ...rows]);
    if (!file.ok) throw new Error(file.problem);
    const { clients, verdicts } = await runScenario(file.value, file.value.workload.commands, {
      hashes: false,
    });
    expect(verdicts.filter(({ verdict }) => verdict !== 'holds')).toEqual([]);
    expect(clients.accepted).toBe(start.length + rows.length);
    for (const { name } of clients.rejections) refusals.add(name);
  }
  expect([...refusals]).toEqual(expect.arrayContaining(['E_OVERFLOW', 'E_BALANCE']));
});
