/** The ledger through the contract that replicas and page see (src/core/kernel/application.ts). */
import { describe, expect, it, vi } from 'vitest';
import type { Snapshot } from '../../../src/core/kernel/application.ts';
import { createAuthenticator, createSimulated } from '../../../src/core/kernel/crypto/authenticator.ts';
import { createLedger, snapshotToTrie } from '../../../src/core/ledger/application.ts';
import { changedAccounts } from '../../../src/core/ledger/describe.ts';
import { rememberExecutions } from '../../../src/core/ledger/execution-cache.ts';
import { createGenesis, createVerifier, signAs } from '../../../src/core/ledger/keys.ts';
import { difference } from '../../../src/core/ledger/trie/trie-difference.ts';
import { signEnvelope } from '../../../src/core/ledger/wallet.ts';
import { goldenWords } from '../../support/golden-words.ts';
import {
  authenticator,
  balances,
  createWallet,
  depositId,
  genesis,
  ledger,
  submit,
  transactions,
  wallet,
} from '../../support/ledger/ledger.ts';

const says = goldenWords();

const usd = 1_000_000n;
const payment = wallet.signTransfer({ from: 1, to: 2, asset: 'USD', amount: 25n * usd, nonce: 0 });

describe('snapshots', () => {
  it('survive JSON and structured cloning, and verify to the same root', () => {
    const { after } = submit(payment);
    for (const copy of [structuredClone(after), JSON.parse(JSON.stringify(after)) as Snapshot]) {
      expect(copy).toEqual(after);
      expect(ledger.verify(copy)).toBe(ledger.root(after));
      expect(submit('00', copy).after).toEqual(after);
    }
  });

  it('are references: executing leaves the old one as it was', () => {
    const before = JSON.stringify(ledger.genesis);
    submit(payment);
    expect(JSON.stringify(ledger.genesis)).toBe(before);
  });

  it('a ledger without accounts has the empty root and refuses everything', () => {
    const empty = createLedger({ chainId: 77, accounts: [] }, createVerifier(authenticator));
    expect(empty.root(empty.genesis)).toBe('0'.repeat(64));
    expect(empty.verify(empty.genesis)).toBe('0'.repeat(64));
    expect(submit(payment, empty.genesis, 1, empty).name).toBe('E_ACCOUNT');
    expect(empty.corrupt(empty.genesis, {})).toBeNull();
    expect(empty.describe(empty.genesis).tables).toMatchObject([{ name: 'account', records: [] }]);
  });

  it.each([null, undefined, 7, 'empty', [], {}, { kind: 'inner' }, { kind: 'empty', hash: '00' }])(
    'verify refuses %j',
    (snapshot) => {
      expect(ledger.verify(snapshot)).toBeNull();
    },
  );
});

describe('two kinds of signatures', () => {
  it('a ledger under Ed25519 executes what its wallet signs, and nothing signed by other keys', async () => {
    const [real, foreign] = await Promise.all([1, 2].map((seed) => createAuthenticator('ed25519', seed)));
    if (!real || !foreign) throw new Error('two authenticators expected');
    const start = createGenesis(real, [1, 2], {
      balances: [{ account: 1, asset: 'USD', amount: '5000000' }],
    });
    const application = createLedger(start, createVerifier(real));
    const transfer = { from: 1, to: 2, asset: 'USD', amount: usd, nonce: 0 } as const;
    const state = application.genesis;
    expect(submit(createWallet(real).signTransfer(transfer), state, 1, application).name).toBe('OK');
    expect(submit(createWallet(foreign).signTransfer(transfer), state, 1, application).name).toBe('E_AUTH');
    expect(submit(wallet.signTransfer(transfer), state, 1, application).name).toBe('E_AUTH');
  });

  it('the keys follow from the seed, and no secret is in the genesis', () => {
    expect(createGenesis(createSimulated(7), [3, 2, 1, 1])).toEqual({ ...genesis, balances: undefined });
    expect(createGenesis(createSimulated(8), [1]).accounts[1]?.key).not.toBe(genesis.accounts[1]?.key);
  });

  it('an account whose recorded key is not the authenticator’s signs nothing', () => {
    const accounts = genesis.accounts.map((account) => ({ ...account, key: 'ab'.repeat(32) }));
    const application = createLedger({ ...genesis, accounts }, createVerifier(authenticator));
    expect(submit(payment, application.genesis, 1, application).name).toBe('E_AUTH');
  });

  it('the simulated tag is 32 bytes and 32 zero bytes', () => {
    expect(signAs(authenticator, 1, 'ab'.repeat(32))).toMatch(/^[0-9a-f]{64}0{64}$/);
  });
});

describe('corrupt', () => {
  it('adds 1 USD to the lowest account that is not the gateway', () => {
    const done = ledger.corrupt(ledger.genesis, {});
    expect(done?.note).toBe('account 1: 100.00 becomes 101.00');
    const state = done?.state as Snapshot;
    expect(balances(state)[1]).toBe('1: 101.00 USD, 1.00 BTC #0');
    expect(ledger.root(state)).not.toBe(ledger.root(ledger.genesis));
    expect(ledger.verify(state)).toBe(ledger.root(state));
  });

  it('damages the account and by the amount that it is told', () => {
    const noteOf = (account: number, delta: string) =>
      ledger.corrupt(ledger.genesis, { account, delta })?.note;
    expect(noteOf(0, '5')).toBe('account 0: 0.00 becomes 0.000005');
    expect(noteOf(3, '-100000000')).toBe('account 3: 100.00 becomes 0.00');
  });

  it('damages another asset if it is told', () => {
    const damage = { account: 1, asset: 'BTC', delta: '-50000000' };
    expect(ledger.corrupt(ledger.genesis, damage)?.note).toBe('account 1: 1.00 becomes 0.50 BTC');
    expect(ledger.corrupt(ledger.genesis, { ...damage, asset: 'EUR' })).toBeNull();
  });

  it.each([
    ['an account that does not exist', 9, '1'],
    ['a number that is no account', 1.5, '1'],
    ['a negative account', -1, '1'],
    ['a balance below zero', 1, '-100000001'],
    ['a balance of 2^96', 1, ((1n << 96n) - 100_000_000n).toString()],
    ['nothing', 1, '0'],
    ['a fraction', 1, '1.5'],
    ['a hexadecimal number', 1, '0x10'],
    ['a blank', 1, ' 1'],
    ['a number beyond any limit', 1, '1'.repeat(1_000)],
  ])('refuses %s', (_, account, delta) => {
    expect(ledger.corrupt(ledger.genesis, { account, delta })).toBeNull();
  });

  it('shows as one differing account', () => {
    const damaged = ledger.corrupt(ledger.genesis, { account: 2, delta: '1' })?.state as Snapshot;
    const { changes } = difference(snapshotToTrie(ledger.genesis), snapshotToTrie(damaged));
    expect(changedAccounts(changes)).toEqual([2]);
  });
});

describe('for the reader', () => {
  it('describes operations in one line', () => {
    const deposit = {
      account: 2,
      asset: 'BTC',
      amount: 150_000_000n,
      id: depositId('x'),
      nonce: 4,
    } as const;
    says(ledger.describeOperation(payment));
    says(ledger.describeOperation(wallet.signDeposit(deposit)));
    expect(ledger.describeOperation('beef')).toBe('unreadable operation');
    const body = { kind: 'transfer', to: 2, asset: 9, amount: 3n } as const;
    const odd = { version: 1, chainId: 77, account: 1, nonce: 0n, expiryHeight: 9n, body };
    says(ledger.describeOperation(signEnvelope(authenticator, transactions, odd)));
  });

  it('reads an operation as a row that asks for the same again', () => {
    const read = ledger.readOperation(payment);
    const row = { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '25' };
    expect(read).toMatchObject({ account: 1, nonce: '0', short: '25 USD to account 2', row });
    expect(ledger.describeOperation(payment)).toBe(`${read?.text} (nonce 0)`);
    expect(ledger.readOperation('beef')).toBeNull();
  });

  it('decodes the same bytes once, even if they are unreadable', () => {
    const read = () => [ledger.describeOperation(payment), ledger.readReceipt('00'.repeat(8))];
    const first = read();
    const slice = vi.spyOn(String.prototype, 'slice');
    const second = read();
    const slices = slice.mock.calls.length;
    slice.mockRestore();
    expect([second, slices]).toEqual([first, 0]);
  });

  it('describes the state by account', () => {
    expect(ledger.describe(ledger.genesis)).toMatchObject({
      root: ledger.root(ledger.genesis),
      tables: [
        {
          name: 'account',
          columns: ['USD', 'BTC', 'nonce'],
          records: [{ id: '0' }, { id: '1', values: ['100.00', '1.00', '0'] }, { id: '2' }, { id: '3' }],
        },
      ],
    });
  });

  it('reads receipts, and nothing else', () => {
    expect(ledger.readReceipt(submit(payment).receipt)).toMatchObject({ code: 0, name: 'OK' });
    const unknownCode = `00000000${'11'.repeat(32)}00ff00000000`;
    for (const other of ['', '00', payment, 'zz', unknownCode, 7 as unknown as string]) {
      expect(ledger.readReceipt(other)).toBeNull();
    }
  });
});

describe('rememberExecutions', () => {
  it('computes a slot on one state once, and anything that differs anew', () => {
    let calls = 0;
    const counting = rememberExecutions({
      ...ledger,
      execute: (...given) => {
        calls += 1;
        return ledger.execute(...given);
      },
    });
    const first = counting.execute(ledger.genesis, 1, [payment]);
    expect(counting.execute(ledger.genesis, 1, [...[payment]])).toBe(first);
    expect(calls).toBe(1);
    counting.execute(ledger.genesis, 2, [payment]);
    counting.execute(ledger.genesis, 2, []);
    counting.execute(ledger.genesis, 2, ['00']);
    counting.execute(structuredClone(ledger.genesis), 2, ['00']);
    expect(calls).toBe(5);
    expect(first).toEqual(ledger.execute(ledger.genesis, 1, [payment]));
  });

  it('gives one state to replicas that execute an empty slot and a payment one after the other', () => {
    const shared = rememberExecutions(ledger);
    const replica = () => shared.execute(shared.execute(ledger.genesis, 1, []).state, 2, [payment]).state;
    expect(replica()).toBe(replica());
  });
});
