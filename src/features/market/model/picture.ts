/**
 * The market in the state of one replica, as data for the page. Amounts and prices are in the smallest unit
 * of USD. Times are in seconds since the start of the ledger.
 */
import type { Digest, ReplicaId, Slot } from '../../../core/kernel/ids.ts';
import type { OperationRow } from '../../../core/kernel/operation.ts';
import type { AccountCheck } from './proofs/account-check.ts';
import type { FoldedTree } from './proofs/folded-tree.ts';

export interface MarketPicture {
  readonly replica: ReplicaId;
  /** The last slot that this replica has executed. */
  readonly slot: Slot;
  readonly root: Digest;
  /** The last command that it executed; null for none. */
  readonly last: ExecutedCommand | null;
  /** The last command of each of its latest slots, the newest first. */
  readonly recent: readonly (ExecutedCommand & { readonly slot: Slot })[];
  /** What each member has in the guarantee fund. */
  readonly fund: readonly (readonly [account: number, amount: bigint])[];
  /** The last round of the oracles; null before the first one. */
  readonly quote: PriceQuote | null;
  /** The price of one bitcoin in the round before; null if there was none. */
  readonly priceBefore: bigint | null;
  /**
   * Ascending by number, without those that never had anything. Of very many, only those that need the
   * largest part of what they have as margin.
   */
  readonly accounts: readonly Trader[];
  /** Ascending by expiry and strike. */
  readonly series: readonly ListedOption[];
  /** Ascending by code. */
  readonly contracts: readonly HeldContract[];
  /** The account that was asked for, or the one that is nearest to a call for more; null without a price. */
  readonly risk: Risk | null;
  /** Traders who could not pay: running auctions first, then closed ones from the newest. */
  readonly defaults: readonly Default[];
  /** The newest first. */
  readonly settlements: readonly Settlement[];
}

/** A contract that holds money without the clearing house. */
export interface HeldContract {
  /** Such as "C1". */
  readonly code: string;
  /** The account in each role, such as "holder". */
  readonly parties: readonly { readonly party: string; readonly account: number }[];
  /** By asset number, in its smallest unit. */
  readonly held: readonly { readonly account: number; readonly asset: number; readonly amount: bigint }[];
  /** What comes next, if it comes in time. */
  readonly awaited: readonly ('price' | { readonly account: number; readonly does: 'pay' | 'decide' })[];
  /** What the deposit of an account did not cover when it was due. */
  readonly unpaid: HeldContract['held'];
  /** Then it goes on by itself; null once it is closed. */
  readonly until: number | null;
}

export interface ExecutedCommand {
  /** Null for bytes that nobody can read. */
  readonly row: OperationRow | null;
  /** "account 1003 buys 1 P54 from account 1001 for 1,549.58 USD each" */
  readonly text: string;
  /** Null if the ledger carried it out. */
  readonly refused: CommandRefusal | null;
}

export interface CommandRefusal {
  /** Such as "E_MARGIN". */
  readonly code: string;
  readonly reason: string;
  /** What was missing, in the smallest unit of USD. */
  readonly missing?: bigint;
}

export interface PriceQuote {
  /** The price of one bitcoin. */
  readonly spot: bigint;
  /** By how many percent the price may move in a year. */
  readonly volatility: number;
  /** The interest rate, with 18 decimals. */
  readonly rate: bigint;
  readonly time: number;
}

export interface Trader {
  readonly account: number;
  /** Below zero if it has a debt. */
  readonly cash: bigint;
  /** Winnings that are not paid yet; absent: none. */
  readonly claimed?: bigint;
  /** In the smallest unit of BTC; absent: none. */
  readonly bitcoins?: bigint;
  readonly positions: readonly OptionPosition[];
  readonly status: 'normal' | 'restricted' | 'called' | 'liquidated';
  /** The number of the command by which a called account must have its margin. */
  readonly deadline?: number;
  /** Cash, claims and positions together. Null before the first price. */
  readonly equity: bigint | null;
  /** The least equity, below which the account is called for more. */
  readonly maintenance: bigint;
  /** The equity that trades and withdrawals must leave. */
  readonly initial: bigint;
}

export interface OptionPosition {
  readonly option: OptionTerms;
  /** Contracts on one bitcoin each: negative for contracts sold. */
  readonly quantity: bigint;
}

export interface OptionTerms {
  /** Such as "C66". */
  readonly code: string;
  /** A call is the right to buy, a put is the right to sell. */
  readonly kind: 'call' | 'put';
  readonly strike: bigint;
  readonly expiry: number;
}

export interface ListedOption extends OptionTerms {
  /** Null without a price of bitcoin, and after the expiry. */
  readonly price: bigint | null;
  /** How many contracts are held, and as many are sold. */
  readonly open: bigint;
}

/** What the next day may bring to one account. */
export interface Risk {
  readonly account: number;
  readonly outcomes: readonly ScenarioLoss[];
  /** The place of the outcome that decides the margin; null if none loses anything. */
  readonly worst: number | null;
}

export interface ScenarioLoss {
  /** Changes of the price of bitcoin and of its volatility, in percent. */
  readonly price: number;
  readonly volatility: number;
  /** Below zero for a gain. */
  readonly loss: bigint;
  /** The loss counts for the margin only in part, because such a day is rare: 3 for a third. */
  readonly divisor: number;
  /** What the account would lack if it lost this, and who would pay it. */
  readonly bill: Bill;
}

/** Who pays an amount that a trader cannot pay, in this order. */
export interface Bill {
  readonly missing: bigint;
  readonly payers: readonly Payer[];
}

export interface Payer {
  /**
   * The trader's own contribution to the guarantee fund, the clearing house's capital, the other members'
   * contributions, the members once more, and nobody: then those who won receive less.
   */
  readonly who: 'trader' | 'house' | 'members' | 'again' | 'nobody';
  readonly has: bigint;
  readonly pays: bigint;
  readonly shares: readonly { readonly account: number; readonly amount: bigint }[];
}

/** A trader who could not pay, and the sale of its positions. */
export interface Default {
  readonly account: number;
  /** The number of the command with which it lost its options. */
  readonly opened: number;
  /** The slot that ended the auction; null while it runs. */
  readonly closed: Slot | null;
  readonly cash: bigint;
  readonly positions: readonly OptionPosition[];
  /** What its options and claims were worth at the auction: below zero for promises. */
  readonly worth: bigint;
  /** The initial margin that its positions needed then. */
  readonly margin: bigint;
  /** The highest demand that could win. */
  readonly reserve: bigint;
  /** Who takes the positions, and what it gets for that; account 0 if nobody bids. */
  readonly buyer: number;
  readonly demand: bigint;
  readonly returned: bigint;
  readonly penalty: bigint;
  readonly bill: Bill;
}

/** All options that expire at one time. */
export interface Settlement {
  readonly time: number;
  /** The price of bitcoin that counts; null before the time has come. */
  readonly price: bigint | null;
  /** What those who lost have paid in and those who won have not received yet. */
  readonly pot: bigint;
  /** Ascending by account. */
  readonly parts: readonly SettledPart[];
  /** What the clearing house lacked for promises that it had taken over, each time that it settled. */
  readonly bills?: readonly Bill[];
}

export interface SettledPart {
  readonly account: number;
  /** What its options are worth: below zero if it has to pay. At today's price before the time has come. */
  readonly result: bigint;
  /** `open`: still has the options. `owed`: waits for its money. `done`: has paid or was paid. */
  readonly state: 'open' | 'owed' | 'done';
  /** What it had won and did not get; absent: nothing. */
  readonly cut?: bigint;
}

/** A certificate, and what each trader's own check makes of it. */
export interface Proofs {
  readonly signers: readonly ReplicaId[];
  /** The replicas that compute another root or total from the same ledger. */
  readonly refusers: readonly ReplicaId[];
  readonly tree: FoldedTree;
  /** The USD that all accounts are owed, by the certificate. */
  readonly total: bigint;
  /** The signed root of the sum tree. */
  readonly hash: Digest;
  /** The first few accounts that have USD. */
  readonly traders: readonly Proof[];
}

export interface Proof {
  readonly account: number;
  /** Its own USD and the sums that it is shown, from left to right in the tree. Sums of 0 are left out. */
  readonly parts: readonly { readonly cash: bigint; readonly isOwn: boolean }[];
  /** The nodes beside its path to the root, as it is shown them. */
  readonly siblings: readonly ProofNode[];
  /** The root that it computes from these sums; null if a sum is out of range. */
  readonly hash: Digest | null;
  /** All its checks hold. */
  readonly accepts: boolean;
  readonly failed: readonly AccountCheck['name'][];
}

export interface ProofNode {
  readonly hash: Digest;
  readonly cash: bigint;
}
