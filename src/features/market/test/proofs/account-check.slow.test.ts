/**
 * The ten checks of a trader: on the published bundle of account 1004, and on bundles of false operators,
 * each of which exactly one check notices.
 */
import { describe, expect, it } from 'vitest';
import { commitments } from '../../../../../test/support/vectors.ts';
import { decode } from '../../../../core/ledger/bytes/encoding.ts';
import { accountKey } from '../../../../core/ledger/state/state-keys.ts';
import { remove, type Trie } from '../../../../core/ledger/trie/trie.ts';
import { type AccountCheck, checkAccount, type TraderKnowledge } from '../../model/proofs/account-check.ts';
import {
  type Bundle,
  bundleCodec,
  bundleFor,
  liabilitiesOf,
  type SumsIn,
} from '../../model/proofs/bundle.ts';
import type { Header } from '../../model/proofs/checkpoint.ts';
import { rootOf, type Sums, sumRoot } from '../../model/proofs/sum-tree.ts';
import { certify, publishedCertificate, validatorVerifier } from '../support/checkpoint.ts';
import {
  pricedState,
  pricedSums,
  publishedState,
  publishedSums,
  saltOf,
} from '../support/published-market.ts';

const { checkpoint, merkle_sum } = commitments();
const published = publishedCertificate();
const account = checkpoint.trader_bundle.account;
const trader: TraderKnowledge = {
  account,
  chainId: 77,
  validatorSet: checkpoint.validator_set_hash,
  height: published.header.height,
  time: published.header.time,
};

const names = [
  'issuer',
  'signatures',
  'age',
  'account',
  'records',
  'margin',
  'line',
  'custody',
  'sides',
  'shortfall',
];

function failed(checks: readonly AccountCheck[]): readonly string[] {
  return checks.filter(({ holds }) => !holds).map(({ name }) => name);
}

/** The checks that fail where the price has a record. */
function notices(bundle: Bundle): readonly string[] {
  return failed(checkAccount(bundle, trader, pricedSums, validatorVerifier));
}

function required<T>(value: T | null | undefined): T {
  if (value === null || value === undefined) throw new Error('expected a value');
  return value;
}

describe('the published bundle', () => {
  const liabilities = liabilitiesOf(publishedState, publishedSums, saltOf);
  const bundle = required(bundleFor(account, liabilities, published));

  it('follows from the state of the five accounts', () => {
    const { trader_bundle } = checkpoint;
    expect(publishedState.hash).toBe(published.header.stateRoot);
    expect(liabilities.lines.map(({ sums }) => Object.values(sums).map(String))).toEqual(
      merkle_sum.leaves.map(({ sums }) => sums),
    );
    expect(sumRoot(5, rootOf(liabilities.tree))).toBe(published.header.sumRoot);
    const { siblings_top_down: siblings, terminal } = trader_bundle.smt_proof;
    expect(bundle.records).toEqual([{ key: accountKey(account), proof: { siblings, terminal } }]);
    expect(terminal.value).toBe(trader_bundle.state_value);
    expect(bundle.place.index).toBe(trader_bundle.sum_proof_index);
  });

  it('passes all ten checks', () => {
    const checks = checkAccount(bundle, trader, publishedSums, validatorVerifier);
    expect(checks.map(({ name }) => name)).toEqual(names);
    expect(failed(checks)).toEqual([]);
    const found = Object.fromEntries(checks.map((check) => [check.name, check.found]));
    expect(found).toMatchObject({
      signatures: [0, 1, 3],
      custody: BigInt(checkpoint.reserve),
      sides: BigInt(merkle_sum.root_sums[1] ?? ''),
      shortfall: 0n,
    });
    expect(checkpoint.trader_bundle.expected).toEqual({
      reserve_equation: 'sum(cash)+guaranteeFund+sitg == custodyReserve',
      long_equals_short: true,
    });
  });

  it('is somebody else’s for any other trader', () => {
    const checks = checkAccount(bundle, { ...trader, account: 1005 }, publishedSums, validatorVerifier);
    expect(failed(checks)).toEqual(['account', 'margin', 'line']);
  });
});

/** What a false operator does differently. By default it does nothing wrong. */
interface Operator {
  readonly header?: Partial<Header>;
  readonly signers?: readonly number[];
  readonly validators?: string;
  /** The state from which the sum tree is certified. */
  readonly counted?: Trie;
  /** Sums that it changes in the tree. */
  readonly falsify?: (sums: Sums, account: number) => Sums;
}

function bundleOf({
  header,
  signers = [0, 1, 3],
  validators,
  counted,
  falsify = (sums) => sums,
}: Operator): Bundle {
  const sumsIn: SumsIn = (state, owner) => falsify(pricedSums(state, owner), owner);
  const liabilities = liabilitiesOf(pricedState, sumsIn, saltOf);
  const certified = counted ? liabilitiesOf(counted, sumsIn, saltOf) : liabilities;
  const certificate = certify(
    {
      ...published.header,
      stateRoot: pricedState.hash,
      sumRoot: sumRoot(certified.lines.length, rootOf(certified.tree)),
      ...header,
    },
    signers,
    validators,
  );
  return required(bundleFor(account, liabilities, certificate));
}

/** The bundle with another proof for the record at `index`. */
function withProof(index: number, change: (proof: Bundle['records'][number]['proof']) => object): Bundle {
  const bundle = bundleOf({});
  const records = bundle.records.map((record, at) =>
    at === index ? { ...record, proof: { ...record.proof, ...change(record.proof) } } : record,
  );
  return { ...bundle, records };
}

const { value: record } = checkpoint.trader_bundle.smt_proof.terminal;
const otherNonce = `0000000000000002${record?.slice(16)}`;

/** Changes the sums of one account. */
function of(owner: number, change: (sums: Sums) => Partial<Sums>): Operator {
  return { falsify: (sums, account) => (account === owner ? { ...sums, ...change(sums) } : sums) };
}

describe('exactly one check notices', () => {
  const honest = bundleOf({});

  it('nothing about an honest operator', () => {
    expect(notices(honest)).toEqual([]);
  });

  const controls: readonly (readonly [check: string, what: string, bundle: Bundle])[] = [
    ['issuer', 'validators that the trader does not know', bundleOf({ validators: 'other' })],
    ['issuer', 'another ledger', bundleOf({ header: { chainId: 78 } })],
    ['signatures', 'two signatures of four', bundleOf({ signers: [0, 1] })],
    [
      'signatures',
      'a header that was changed later',
      {
        ...honest,
        certificate: { ...honest.certificate, header: { ...honest.certificate.header, view: 4n } },
      },
    ],
    ['age', 'an old checkpoint', bundleOf({ header: { height: 41n } })],
    ['age', 'an old price', bundleOf({ header: { time: trader.time - 1n } })],
    [
      'account',
      'a record that is not in the state',
      withProof(0, () => ({ terminal: { kind: 'leaf', value: otherNonce } })),
    ],
    [
      'records',
      'a price with the proof of another state',
      withProof(1, ({ siblings }) => ({ siblings: siblings.toReversed() })),
    ],
    ['margin', 'a margin that is too low', bundleOf(of(account, () => ({ maintenance: 1n })))],
    [
      'line',
      'a sum tree without the trader',
      bundleOf({ counted: remove(pricedState, accountKey(account)) }),
    ],
    [
      'custody',
      'money that is gone',
      bundleOf({ header: { custodyReserve: published.header.custodyReserve - 1n } }),
    ],
    ['sides', 'an option that nobody sold', bundleOf(of(1001, ({ long }) => ({ long: long + 1n })))],
    ['shortfall', 'losses above the guarantee fund', bundleOf(of(1005, () => ({ shortfall: 10n ** 12n })))],
  ];

  it.each(controls)('%s: %s', (check, _, bundle) => {
    expect(notices(bundle)).toEqual([check]);
  });

  it('of each of the ten', () => {
    expect([...new Set(controls.map(([check]) => check))]).toEqual(names);
  });
});

describe('a bundle as bytes', () => {
  const bytes = bundleCodec.write(bundleOf({}));
  const passes = (digits: string) => {
    const decoded = decode(bundleCodec, digits);
    return 'ok' in decoded && notices(decoded.ok).length === 0;
  };

  it('passes the same checks', () => {
    expect(passes(bytes)).toBe(true);
  });

  it('does not pass with one digit changed, wherever it is', () => {
    const unnoticed: number[] = [];
    for (let at = 0; at < bytes.length; at += 41) {
      const other = bytes[at] === '0' ? '1' : '0';
      if (passes(bytes.slice(0, at) + other + bytes.slice(at + 1))) unnoticed.push(at);
    }
    expect(unnoticed).toEqual([]);
  });
});

it('a bundle without a record that the sums depend on proves neither', () => {
  const bundle = bundleOf({});
  expect(notices({ ...bundle, records: bundle.records.slice(0, 1) })).toEqual(['records', 'margin']);
});
