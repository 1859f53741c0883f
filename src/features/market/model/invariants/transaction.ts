/**
 * Reads transactions and receipts from their bytes, for verdicts on who was allowed to do what. It repeats
 * the layouts and shares no code with the ledger.
 */
import { sha256Hex } from '../../../../core/kernel/crypto/hash.ts';
import type { Digest, Hex } from '../../../../core/kernel/ids.ts';
import { createNumberReader, type RawReader } from '../../../../core/ledger/audit/raw-state.ts';
import type { Encoded } from '../../../../core/ledger/operation.ts';
import { bytesAfter } from './bytes.ts';

export interface RawTransaction {
  /** The name of its operation. */
  readonly kind: string;
  readonly chainId: number;
  /**
   * The accounts that must sign, each with the nonce that it uses up. Oracles and parties other than the
   * first use none.
   */
  readonly signers: readonly { readonly account: number; readonly nonce: bigint | null }[];
  readonly signatures: readonly { readonly account: number; readonly signature: Hex }[];
  /** What they sign. */
  readonly digest: Digest;
  /** The asset that is moved; null if the operation names none. */
  readonly asset: number | null;
  /** What enters custody; below zero if it leaves. */
  readonly custody?: { readonly asset: number; readonly amount: bigint };
  /** What is paid into a contract. */
  readonly deposit: { readonly contract: number; readonly amount: bigint } | null;
  /** The account that is checked or settled, or whose estate or positions are closed. */
  readonly about: number | null;
  /** What each oracle reports. */
  readonly prices?: readonly bigint[];
}

/** By the byte that names the operation: its name, and how many bytes its fields take. */
const layouts = [
  [1, 'deposit', 54],
  [2, 'withdraw', 18],
  [3, 'transfer', 22],
  [4, 'trade', 52],
  [5, 'exercise', 12],
  [6, 'price', priceBytes],
  [7, 'series', 36],
  [8, 'settle', 8],
  [9, 'bid', 20],
  [10, 'fund', 16],
  [11, 'contract', contractBytes],
  [12, 'check', 4],
  [13, 'close', 4],
  [14, 'input', 22],
  [15, 'decide', 8],
  [16, 'step', 4],
  [17, 'terminate', 8],
  [18, 'collect', 0],
] as const;

/**
 * Bytes before the fields: version, chain, account, nonce, last slot, and the byte that names the operation.
 */
const headBytes = 1 + 4 + 4 + 8 + 8 + 1;

/** The number of signatures, and one of them with its account and scheme. */
const oneSignatureBytes = 1 + 4 + 1 + 64;

/**
 * Null for bytes that are no transaction. An operation of another module counts as signed by its sender
 * alone, and `declared` only gives its name.
 */
export function readTransaction(raw: Hex, declared: readonly Encoded[]): RawTransaction | null {
  const from = createNumberReader(raw);
  from.skip(1);
  const [chainId, account, nonce] = [from.small(4), from.small(4), from.wide(8)];
  from.skip(8);
  const tag = from.small(1);
  const [, kind, size] = layouts.find(([known]) => known === tag) ?? [
    tag,
    declared.find((operation) => operation.tag === tag)?.declared.name,
    raw.length / 2 - headBytes - oneSignatureBytes,
  ];
  if (kind === undefined) return null;
  const fields = from.take(
    typeof size === 'number' ? size : size(createNumberReader(raw.slice(2 * headBytes))),
  );
  const digest = sha256Hex(bytesAfter('clr/tx/1\0', raw.slice(0, 2 * headBytes) + fields));
  const signatures = from.items(() => {
    const signer = from.small(4);
    from.skip(1);
    return { account: signer, signature: from.take(64) };
  }, 1);
  const own = createNumberReader(fields);
  const first = { account, nonce };
  const common = {
    kind,
    chainId,
    signatures,
    digest,
    signers: [first],
    asset: null,
    deposit: null,
    about: null,
  };
  return { ...common, ...particulars(kind, own, first) };
}

function particulars(
  kind: string,
  from: RawReader,
  first: RawTransaction['signers'][number],
): Partial<RawTransaction> {
  switch (kind) {
    case 'deposit':
      from.skip(4);
      return { custody: { asset: from.small(2), amount: from.wide(16) } };
    case 'withdraw': {
      const asset = from.small(2);
      return { asset, custody: { asset, amount: -from.wide(16) } };
    }
    case 'transfer':
      from.skip(4);
      return { asset: from.small(2) };
    case 'input': {
      const [contract, asset] = [from.small(4), from.small(2)];
      return { asset, deposit: { contract, amount: from.wide(16) } };
    }
    case 'trade': {
      const [buyer, seller] = [from.small(4), from.small(4)];
      const sides = [buyer, seller].map((account) => ({ account, nonce: from.wide(8) }));
      // Nobody trades with itself, but somebody may try.
      return { signers: buyer === seller ? sides.slice(0, 1) : sides };
    }
    case 'contract':
      from.skip(4);
      return { signers: [first, ...readSigners(from, first.account)] };
    case 'price':
      return {
        signers: [first, ...readSigners(from, first.account)],
        prices: from.items(() => from.wide(16), 1),
      };
    case 'settle':
    case 'terminate':
      from.skip(4);
      return { about: from.small(4) };
    case 'check':
    case 'close':
      return { about: from.small(4) };
    default:
      return {};
  }
}

/** Oracles or parties. Only the one that sends uses up a nonce. */
function readSigners(from: RawReader, sender: number): RawTransaction['signers'] {
  const accounts = from.items(() => from.small(4), 1).filter((account) => account !== sender);
  return accounts.map((account) => ({ account, nonce: null }));
}

/** The code, the parties and the terms. */
function contractBytes(from: RawReader): number {
  from.skip(4);
  const parties = from.small(1);
  from.skip(4 * parties);
  return 4 + 1 + 4 * parties + 4 + from.small(4);
}

/** The oracles and their prices are lists. Volatility, interest rate and time follow. */
function priceBytes(from: RawReader): number {
  const reporters = from.small(1);
  from.skip(4 * reporters);
  return 1 + 4 * reporters + 1 + 16 * from.small(1) + 40;
}

export interface RawReceipt {
  readonly code: number;
  /** What a margin check found. */
  readonly checked?: RawCheck;
  /** Who took the positions of an estate, and what it got for that. */
  readonly sale?: { readonly winner: number; readonly demand: bigint };
  /** What the end of an auction or a settlement of the house cost, and who paid. */
  readonly closed?: RawClose;
  /** What a contract paid out. */
  readonly paid?: {
    readonly contract: number;
    readonly parts: readonly (RawPart & { readonly asset: number })[];
  };
}

export interface RawCheck {
  readonly account: number;
  readonly status: number;
  readonly equity: bigint;
  readonly maintenance: bigint;
  readonly initial: bigint;
}

export interface RawClose {
  readonly shortfall: bigint;
  readonly defaulter: bigint;
  readonly capital: bigint;
  readonly contributions: readonly RawPart[];
  readonly assessments: readonly RawPart[];
  readonly uncovered: bigint;
}

export interface RawPart {
  readonly account: number;
  readonly amount: bigint;
}

export function readReceipt(receipt: Hex): RawReceipt {
  const from = createNumberReader(receipt);
  from.skip(36);
  const code = from.small(2);
  from.skip(4);
  if (code !== 0) return { code };
  const tag = from.small(1);
  if (tag === 12) {
    const [account, status, equity] = [from.small(4), from.small(1), from.signed(16)];
    return { code, checked: { account, status, equity, maintenance: from.wide(16), initial: from.wide(16) } };
  }
  if ([11, 14, 15, 16].includes(tag)) {
    const contract = from.small(4);
    const part = () => ({ account: from.small(4), asset: from.small(2), amount: from.wide(16) });
    return { code, paid: { contract, parts: from.items(part) } };
  }
  if (tag === 8) {
    // Account, result and what is paid.
    from.skip(4 + 16 + 16);
    return from.small(1) === 1 ? { code, closed: readPayments(from) } : { code };
  }
  if (tag !== 13) return { code };
  from.skip(4);
  const sale = { winner: from.small(4), demand: from.signed(16) };
  // The penalty and what is returned.
  from.skip(16 + 16);
  return { code, sale, closed: readPayments(from) };
}

function readPayments(from: RawReader): RawClose {
  const [shortfall, defaulter, capital] = [from.wide(16), from.wide(16), from.wide(16)];
  const parts = () => from.items(() => ({ account: from.small(4), amount: from.wide(16) }));
  const [contributions, assessments] = [parts(), parts()];
  return { shortfall, defaulter, capital, contributions, assessments, uncovered: from.wide(16) };
}
