/**
 * The trader's ten checks on what the replicas of a run certify. Replicas sign the header of a checkpoint
 * that follows from their own state. With three equal headers of four there is a certificate.
 */
import { type Authenticator, createAuthenticator } from '../../../../core/kernel/crypto/authenticator.ts';
import type { Hex } from '../../../../core/kernel/ids.ts';
import { defaultChainId } from '../../../../core/ledger/keys.ts';
import type { Trie } from '../../../../core/ledger/trie/trie.ts';
import { type Published, publishStatement } from '../../model/bugs/false-totals.ts';
import { flawedPricer } from '../../model/bugs/flaws.ts';
import { createPricer } from '../../model/margin/pricer.ts';
import { checkAccount } from '../../model/proofs/account-check.ts';
import {
  type Certificate,
  headerHash,
  type ValidatorVerifier,
  validatorSetHash,
} from '../../model/proofs/checkpoint.ts';
import { marketSums } from '../../model/proofs/market-sums.ts';
import { statementOf } from '../../model/proofs/statement.ts';

/** One replica at the end of a run. */
export interface SavedProcess {
  readonly state: Trie;
  readonly bugs: readonly string[];
}

/** The checks that fail for at least one account; null if the replicas certify nothing. */
export async function failedChecks(processes: readonly SavedProcess[]): Promise<readonly string[] | null> {
  const authenticator = await createAuthenticator('ed25519', 7);
  const validators = processes.map((_, replica) => authenticator.publicKey(replica));
  const all = processes.map((saved, replica) => publish(saved, replica, validators));
  const hashes = all.map(({ header }) => headerHash(header));
  const common = all.find((_, replica) => hashes.filter((hash) => hash === hashes[replica]).length >= 3);
  if (common === undefined) return null;
  const digest = headerHash(common.header);
  const signatures = [...hashes.entries()]
    .filter(([, hash]) => hash === digest)
    .map(([replica]) => [replica, authenticator.sign(replica, digest)] as const);
  const certificate = { header: common.header, validators, signatures };
  const failed = common.liabilities.lines
    .slice(0, -1)
    .flatMap(({ account }) => failedFor(account, common, certificate, authenticator));
  return [...new Set(failed)];
}

function failedFor(
  account: number,
  { bundleOf }: Published,
  certificate: Certificate,
  authenticator: Authenticator,
): readonly string[] {
  const bundle = bundleOf(account, certificate);
  if (bundle === null) throw new Error(`expected a bundle for account ${account}`);
  const { chainId, validatorSet, height, time } = certificate.header;
  const verifier: ValidatorVerifier = {
    verify: ({ validator, digest, signature }) => authenticator.verify(validator, digest, signature),
  };
  // The trader computes with a pricer without mistakes.
  const trader = { account, chainId, validatorSet, height, time };
  const checks = checkAccount(bundle, trader, marketSums(createPricer()), verifier);
  return checks.filter(({ holds }) => !holds).map(({ name }) => name);
}

/** What a replica says about its state, with its own prices, margins and tree. */
function publish({ state, bugs }: SavedProcess, replica: number, validators: readonly Hex[]): Published {
  const statement = statementOf(
    { slot: 1, state, operations: [], receipts: [] },
    {
      chainId: defaultChainId,
      validatorSet: validatorSetHash(validators),
      secret: 'salt',
      pricer: flawedPricer(bugs, replica),
    },
  );
  return publishStatement(statement, bugs);
}
