/** Lets each trader check the newest certificate, and keeps the sums that it was shown. */
import { verifyEd25519 } from '../../../core/kernel/crypto/ed25519.ts';
import { getOrInsert } from '../../../core/kernel/maps/remembered.ts';
import { climb } from '../../../core/ledger/rfc6962.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import { createPricer } from '../model/margin/pricer.ts';
import type { Proof, Proofs } from '../model/picture.ts';
import { checkAccount } from '../model/proofs/account-check.ts';
import type { Bundle } from '../model/proofs/bundle.ts';
import type { ValidatorVerifier } from '../model/proofs/checkpoint.ts';
import { foldTree, readNode } from '../model/proofs/folded-tree.ts';
import { marketSums, nobody } from '../model/proofs/market-sums.ts';
import type { SumLeaf } from '../model/proofs/sum-tree.ts';
import { limits } from './limits.ts';
import { type Certification, certificationAt } from './statement-for.ts';

/** By the last execution before the moment. Real signatures are slow, and a lesson asks many times. */
const known = new WeakMap<object, Proofs | null>();

/** Null while there is no certificate. */
export function proofsAt(run: PageRun, cursor: number): Proofs | null {
  const { work } = run.recording.log;
  const count = work.executionsUpTo(cursor);
  const last = count === 0 ? undefined : work.executions.at(count - 1);
  if (last === undefined) return null;
  return getOrInsert(known, last, () => {
    const found = certificationAt(run, cursor);
    if ('problem' in found) return null;
    const { lines } = found.statement.liabilities;
    const owned = lines.filter(({ account, sums }) => account !== nobody && sums.cash > 0n);
    const accounts = owned.slice(0, limits.proofs).map(({ account }) => account);
    return proofsOf(found, accounts, lines);
  });
}

/** @param truth the lines that follow from the ledger */
export function proofsOf(
  { statement, certificate, refusers }: Certification,
  accounts: readonly number[],
  truth: readonly SumLeaf[],
): Proofs {
  const { chainId, validatorSet, custodyReserve, guaranteeFund, capital, sumRoot } = certificate.header;
  const [sumsIn, verifier] = [marketSums(createPricer()), verifyingOnce()];
  const traders = accounts.flatMap((account) => {
    const bundle = statement.bundleOf(account, certificate);
    if (bundle === null) return [];
    const trader = { account, chainId, validatorSet, height: 0n, time: 0n };
    const checks = checkAccount(bundle, trader, sumsIn, verifier);
    const hash = checks.find((check) => check.name === 'line')?.found ?? null;
    const failed = checks.filter(({ holds }) => !holds).map(({ name }) => name);
    const accepts = failed.length === 0;
    const siblings = bundle.place.siblings.map(readNode);
    return { account, parts: partsOf(bundle), siblings, hash, accepts, failed };
  });
  const signers = certificate.signatures.map(([signer]) => signer);
  const tree = foldTree(statement.books, truth, accounts);
  return { signers, refusers, tree, total: custodyReserve - guaranteeFund - capital, hash: sumRoot, traders };
}

function partsOf({ sums, place }: Bundle): Proof['parts'] {
  const parts = [{ cash: sums.cash, isOwn: true }];
  climb(place.siblings, place.index, place.size - 1, (sibling, isLeft) => {
    const { cash } = readNode(sibling);
    if (cash !== 0n) parts.splice(isLeft ? 0 : parts.length, 0, { cash, isOwn: false });
  });
  return parts;
}

/** All traders get the same signatures. */
function verifyingOnce(): ValidatorVerifier {
  const verified = new Map<string, boolean>();
  return {
    verify: ({ key, digest, signature }) =>
      getOrInsert(verified, key + digest + signature, () => verifyEd25519(key, digest, signature)),
  };
}
