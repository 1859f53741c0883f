/** Reads the money that a rollup holds from the bytes of the state. It shares no code with the rules. */
import type { RawAmount, RawReader, RawRecord } from '../../../core/ledger/audit/raw-state.ts';
import type { ModuleAudit } from '../../../core/ledger/module.ts';
import { invariantsOf } from './invariants/invariants.ts';

const usd = 1;

export const audit: ModuleAudit = {
  records: [
    ['0a', 1, readRollup],
    ['0a01', 10, (key, value) => ({ name: `batch ${key.wide(8)}`, amounts: [readBond(value)] })],
    [
      '0a03',
      14,
      (key, value) => ({ name: `the dispute about batch ${key.wide(8)}`, amounts: [readBond(value)] }),
    ],
  ],
  invariants: invariantsOf,
};

/** u128 burned | u32 count of (u16 asset | u128 amount) | … */
function readRollup(_key: RawReader, value: RawReader): RawRecord {
  const burned = readBond(value);
  const escrow = value.items(() => ({ asset: value.small(2), amount: value.wide(16) }));
  return { name: 'the rollup', amounts: [burned, ...escrow] };
}

/** u128 bond | … */
function readBond(value: RawReader): RawAmount {
  return { asset: usd, amount: value.wide(16) };
}
