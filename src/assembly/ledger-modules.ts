/** The ledger modules of all labs. Importing this file makes the labs known to the runs of this thread. */
import type { Declaration } from '../core/kernel/operation.ts';
import type { LedgerModule } from '../core/ledger/module.ts';
import { createDeclaration } from '../core/ledger/modules.ts';
import { features, labs } from '../registry/features.ts';
import { loaded } from './loaded.ts';

export const ledgerModules: readonly LedgerModule[] = labs.flatMap(({ ledger }) => ledger ?? []);

export const declaration: Declaration = createDeclaration(ledgerModules);

loaded.labs = labs;
loaded.generated = features.flatMap(({ generates }) => generates ?? []);
loaded.ledgerModules = ledgerModules;
loaded.declaration = declaration;
