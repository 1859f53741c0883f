/**
 * The protocols and ledger modules that this thread has loaded. A program that imports `known.ts` has all of
 * them from its start. A worker of the page starts with none, and loads what its runs need.
 */
import type { Manifest } from '../core/kernel/protocol.ts';
import type { LedgerModule } from '../core/ledger/module.ts';
import { declarationOf } from '../core/ledger/modules.ts';

export const loaded = {
  protocols: {} as Readonly<Record<string, Manifest>>,
  ledgerModules: [] as readonly LedgerModule[],
  /** What files and the page know of the ledger with these modules. */
  declaration: declarationOf([]),
};
