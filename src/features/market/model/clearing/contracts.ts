/**
 * The rules for contracts that hold money. All parties sign the terms, so a deposit can only enter a contract
 * that its payer has agreed to. After that, each party moves only its own money.
 */
import { invariant } from '../../../../core/kernel/assert.ts';
import { list, struct } from '../../../../core/ledger/bytes/composites.ts';
import { decode, u16, u32, u128 } from '../../../../core/ledger/bytes/encoding.ts';
import type { Code } from '../../../../core/ledger/codes.ts';
import type { Misplaced, MissingAmount } from '../../../../core/ledger/operation.ts';
import { credit, firstBroken } from '../../../../core/ledger/payments.ts';
import { balanceOf, readAccount, writeAccount } from '../../../../core/ledger/state/account.ts';
import type { StateReader } from '../../../../core/ledger/state/records.ts';
import type { StateView } from '../../../../core/ledger/state/view.ts';
import { codes } from '../codes.ts';
import { checkTerm, partiesOf, priceTimesOf } from '../contracts/bounds.ts';
import { termCodec } from '../contracts/bytes.ts';
import { type ContractInput, type EscrowResult, openedAt, type Party } from '../contracts/escrow.ts';
import type { TermPath } from '../contracts/limits.ts';
import { answers } from '../contracts/processes.ts';
import { defineMarketOperation } from './define.ts';
import { limits } from './limits.ts';
import { checkOutflow } from './money.ts';
import { awaitPrice, readRound } from './oracle.ts';
import { type Contract, contracts, untilNow, withInput } from './progress.ts';
import { deciding, opening, payingIn, stepping } from './rows/contracts.ts';

/** Every operation on a contract says what the contract has paid. */
const payments = struct([
  ['contract', u32],
  [
    'paid',
    list(
      struct([
        ['account', u32],
        ['asset', u16],
        ['amount', u128],
      ]),
    ),
  ],
]);

export const open = defineMarketOperation(opening, {
  event: [11, 'opened', payments],
  check(state, { contract, parties, term }) {
    const decoded = decode(termCodec, term);
    const { time, awaited } = readRound(state);
    if (contracts.read(state, contract) !== null) return codes.E_SERIES;
    if ('refused' in decoded) return termRefusal();
    const refusal = checkTerm(decoded.ok, time);
    if (refusal !== null) return termRefusal(refusal.path);
    const accounts = new Set(parties).size;
    return firstBroken([
      [codes.E_ACCOUNT, accounts === parties.length && accounts === partiesOf(decoded.ok).length],
      [codes.E_TERM, new Set([...awaited, ...priceTimesOf(decoded.ok)]).size <= limits.expiries],
    ]);
  },
  execute(state, { contract, parties, term: bytes }) {
    const decoded = decode(termCodec, bytes);
    invariant('ok' in decoded, `expected checked terms, found ${bytes}`);
    const term = decoded.ok;
    for (const time of priceTimesOf(term)) awaitPrice(state, time);
    const bound = partiesOf(term).map((party, index) => ({ party, account: parties[index] ?? 0 }));
    const opened = { state: openedAt(readRound(state).time), parties: bound, term };
    return settle(state, contract, opened, untilNow(state, opened));
  },
});

export const payIn = defineMarketOperation(payingIn, {
  event: [14, 'paid in', payments],
  check(state, values, context) {
    const { account, asset, amount } = values;
    const { code } = tryInput(state, values, depositOf(values));
    const missing = amount - balanceOf(readAccount(state, account), asset);
    const fault = firstBroken<Code | MissingAmount>([
      [code, code === codes.OK],
      [{ code: codes.E_BALANCE, asset, missing }, missing <= 0n],
    ]);
    return fault === codes.OK ? checkOutflow(state, values, context) : fault;
  },
  execute(state, values) {
    const { account, contract, asset, amount } = values;
    const { before, run } = tryInput(state, values, depositOf(values));
    writeAccount(state, account, credit(readAccount(state, account), asset, -amount));
    return settle(state, contract, before, run);
  },
});

export const decide = defineMarketOperation(deciding, {
  event: [15, 'decided', payments],
  check: (state, values) => tryInput(state, values, choiceOf(values)).code,
  execute(state, values) {
    const { before, run } = tryInput(state, values, choiceOf(values));
    return settle(state, values.contract, before, run);
  },
});

export const advance = defineMarketOperation(stepping, {
  event: [16, 'advanced', payments],
  check(state, { contract }) {
    const before = contracts.read(state, contract);
    if (before === null) return codes.E_SERIES;
    return untilNow(state, before).term === before.term ? codes.E_NOT_DUE : codes.OK;
  },
  execute(state, { contract }) {
    const before = contracts.read(state, contract);
    return settle(state, contract, before, before && untilNow(state, before));
  },
});

function termRefusal(path: TermPath = []): Misplaced {
  return { code: codes.E_TERM, place: ['term', ...path].join('.') };
}

type InputBy = (party: Party) => ContractInput;

function depositOf({ asset, amount }: { readonly asset: number; readonly amount: bigint }): InputBy {
  return (party) => ({ kind: 'deposit', by: party, into: party, asset, amount });
}

function choiceOf({ answer }: { readonly answer: number }): InputBy {
  const { name, number } = answers[answer] ?? { name: '', number: 0n };
  return (by) => ({ kind: 'choice', name, by, number });
}

/** What a contract does with something that an account sends, or why it does not take it. */
function tryInput(
  state: StateReader,
  { contract, account }: { readonly contract: number; readonly account: number },
  inputBy: InputBy,
): { readonly code: Code; readonly before: Contract | null; readonly run: EscrowResult | null } {
  const before = contracts.read(state, contract);
  if (before === null) return { code: codes.E_SERIES, before, run: null };
  const party = before.parties.find((member) => member.account === account)?.party;
  const run = party === undefined ? null : withInput(state, before, inputBy(party));
  return { code: run?.code ?? codes.E_NO_MATCH, before, run };
}

/** Stores what is left of the contract, and pays what has left it. */
function settle(state: StateView, contract: number, before: Contract | null, run: EscrowResult | null) {
  invariant(before && run, `expected contract ${contract} to go on`);
  contracts.write(state, contract, { ...before, state: run.state, term: run.term });
  const paid = run.effects.flatMap((effect) => {
    if (effect.kind !== 'pay') return [];
    const { asset, amount } = effect;
    const account = before.parties.find(({ party }) => party === effect.party)?.account;
    invariant(account !== undefined, `expected an account for ${effect.party}`);
    writeAccount(state, account, credit(readAccount(state, account), asset, amount));
    return [{ account, asset, amount }];
  });
  return { contract, paid };
}
