/**
 * Contracts in the state, and how they go on. A contract does what is due at the time when it was due,
 * however late somebody asks for it, so nobody gains by waiting.
 */
import type { Hex } from '../../../../core/kernel/ids.ts';
import { list, struct } from '../../../../core/ledger/bytes/composites.ts';
import { str, u32 } from '../../../../core/ledger/bytes/encoding.ts';
import { defineRecords, type Records, type StateReader } from '../../../../core/ledger/state/records.ts';
import { codes } from '../codes.ts';
import { stateCodec, termCodec } from '../contracts/bytes.ts';
import { oracle, timeInName } from '../contracts/debts.ts';
import {
  type ContractInput,
  type EscrowResult,
  type EscrowState,
  type Party,
  step,
  type Term,
} from '../contracts/escrow.ts';
import { expiries, readRound } from './oracle.ts';
import { wadPerUnit } from './series.ts';

export interface Contract {
  readonly state: EscrowState;
  readonly parties: readonly { readonly party: Party; readonly account: number }[];
  /** What is left to do. A closed contract stays, so that its code is never used again. */
  readonly term: Term;
}

export function isContractKey(found: Hex): boolean {
  return found.startsWith(prefix);
}

export const contracts: Records<number, Contract> = defineRecords(
  (code) => `${prefix}${u32.write(code)}`,
  struct([
    ['state', stateCodec],
    [
      'parties',
      list(
        struct([
          ['party', str],
          ['account', u32],
        ]),
      ),
    ],
    ['term', termCodec],
  ]),
);

/** Does everything that is due by now. The term stays the same object if nothing is. */
export function untilNow(ledger: StateReader, { term, state }: Contract): EscrowResult {
  let run = step(term, state, state.time);
  for (;;) {
    const next = withPrice(ledger, run) ?? withNotification(run) ?? withTimeout(ledger, run);
    if (next === null) return run;
    run = { ...next, effects: [...run.effects, ...next.effects] };
  }
}

/** The same, and then takes what a party sends. */
export function withInput(ledger: StateReader, contract: Contract, input: ContractInput): EscrowResult {
  const run = untilNow(ledger, contract);
  const next = step(run.term, run.state, readRound(ledger).time, input);
  return { ...next, effects: [...run.effects, ...next.effects] };
}

/** The oracle's choice, if the contract waits for one and the price is known. */
function withPrice(ledger: StateReader, { term, state }: EscrowResult): EscrowResult | null {
  const { spot, time: now } = readRound(ledger);
  const actions = term.kind === 'when' ? term.cases.map(({ action }) => action) : [];
  for (const action of actions) {
    if (action.kind !== 'choice' || action.by !== oracle) continue;
    const asked = timeInName(action.name);
    const price = asked === null ? spot : (expiries.read(ledger, asked)?.price ?? 0n);
    const input = { ...action, number: price / wadPerUnit };
    const next = step(term, state, asked === null ? now : state.time, input);
    if (price > 0n && next.code === codes.OK) return next;
  }
  return null;
}

/** Anybody may notify a contract of a condition that holds, so nobody has to. */
function withNotification({ term, state }: EscrowResult): EscrowResult | null {
  if (term.kind !== 'when') return null;
  const next = step(term, state, state.time, { kind: 'notify' });
  return next.code === codes.OK ? next : null;
}

function withTimeout(ledger: StateReader, { term, state }: EscrowResult): EscrowResult | null {
  const isLate = term.kind === 'when' && term.timeout <= readRound(ledger).time;
  return isLate ? step(term, state, term.timeout) : null;
}

const prefix = '05';
