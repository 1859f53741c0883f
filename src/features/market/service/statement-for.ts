/**
 * The newest certificate that enough replicas signed, with what it proves to one account. A replica signs
 * what its own ledger says, so a replica with another state or another margin adds no signature.
 */

import { bugsAt } from '../../../assembly/ledger.ts';
import { moreThanTwoThirds } from '../../../core/kernel/cluster.ts';
import { type Authenticator, createEd25519 } from '../../../core/kernel/crypto/authenticator.ts';
import * as curve from '../../../core/kernel/crypto/ed25519.ts';
import type { Commit, Effect } from '../../../core/kernel/effect.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import { snapshotToTrie } from '../../../core/ledger/application.ts';
import { defaultChainId } from '../../../core/ledger/keys.ts';
import type { Problem } from '../../../session/open/call.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import { type Published, publishStatement } from '../model/bugs/false-totals.ts';
import { flawedPricer } from '../model/bugs/flaws.ts';
import { type AccountStatement, bundleCodec } from '../model/proofs/bundle.ts';
import { type Certificate, validatorSetHash } from '../model/proofs/checkpoint.ts';
import { type ExecutedSlot, type LedgerStatement, statementOf } from '../model/proofs/statement.ts';

export interface Certification {
  readonly statement: Published;
  readonly certificate: Certificate;
  /** The replicas that would publish another statement about the same execution. */
  readonly refusers: readonly ReplicaId[];
}

type Publish = (truth: LedgerStatement, bugs: readonly string[], replica: ReplicaId) => Published;

export function statementFor(run: PageRun, cursor: number, account: number): AccountStatement | Problem {
  const found = certificationAt(run, cursor);
  if ('problem' in found) return found;
  const { height, chainId, validatorSet } = found.certificate.header;
  const bundle = found.statement.bundleOf(account, found.certificate);
  if (bundle === null) return { problem: `account ${account} did not exist in slot ${height}` };
  return { bundle: bundleCodec.write(bundle), chainId, validatorSet };
}

/** Signatures of the run may be simulated ones, which prove nothing to a trader. These are real. */
let keys: { readonly seed: number; readonly real: Authenticator } | null = null;

/** @param publish turns a replica's true statement into the one that it signs */
export function certificationAt(
  run: PageRun,
  cursor: number,
  publish: Publish = publishStatement,
): Certification | Problem {
  const { recording, assembly, session } = run;
  const { plan } = assembly;
  if (keys?.seed !== session.seed) keys = { seed: session.seed, real: createEd25519(session.seed, curve) };
  const { publicKey, sign } = keys.real;
  const validators = Array.from({ length: plan.replicas }, (_, replica) => publicKey(replica));
  const ledger = {
    chainId: defaultChainId,
    validatorSet: validatorSetHash(validators),
    secret: `salt/${session.seed}`,
  };
  const minSigners = moreThanTwoThirds(plan.replicas);
  for (const { execution, replicas } of executionsBefore(cursor, (index) => recording.event(index))) {
    if (replicas.length < minSigners) continue;
    const statementAt = (replica: ReplicaId): Published => {
      const bugs = bugsAt(plan, replica);
      const truth = statementOf(execution, { ...ledger, pricer: flawedPricer(bugs, replica) });
      return publish(truth, bugs, replica);
    };
    const certified = certifiedBy(replicas, minSigners, statementAt);
    if (certified === null) continue;
    const { statement, signers } = certified;
    const signatures = signers.map((signer) => [signer, sign(signer, statement.digest)] as const);
    const refusers = [...validators.keys()].filter(
      (replica) => !signers.includes(replica) && statementAt(replica).digest !== statement.digest,
    );
    return { statement, certificate: { header: statement.header, validators, signatures }, refusers };
  }
  return { problem: `fewer than ${minSigners} replicas have signed the same ledger and totals so far` };
}

interface Executed {
  readonly execution: ExecutedSlot;
  /** The replicas that are known to have executed the slot with this result. */
  readonly replicas: readonly ReplicaId[];
}

/** All executions before a moment, from the newest to the oldest. */
function* executionsBefore(
  cursor: number,
  eventAt: (index: number) => TraceEvent | undefined,
): Generator<Executed> {
  const found = new Map<string, readonly ReplicaId[]>();
  for (let index = cursor - 1; index >= 0; index--) {
    const event = eventAt(index);
    if (event?.kind !== 'replica') continue;
    const { replica, applied, effects } = event;
    for (const { cause, slot, root, receipts, snapshot } of applied) {
      const isDecision = (effect: Effect): effect is Commit =>
        effect.kind === 'commit' && effect.slot === slot;
      const decision = effects.find(isDecision);
      if (cause !== 'commit' || decision === undefined) continue;
      const operations = decision.execute.map(({ operation }) => operation);
      const result = [slot, root, ...operations, ...receipts].join();
      const replicas = [...(found.get(result) ?? []), replica];
      found.set(result, replicas);
      yield { execution: { slot, state: snapshotToTrie(snapshot), operations, receipts }, replicas };
    }
  }
}

interface Certified {
  readonly statement: Published;
  /** Ascending. */
  readonly signers: readonly ReplicaId[];
}

/** The statement that at least `least` of these replicas make. */
function certifiedBy(
  replicas: readonly ReplicaId[],
  minSigners: number,
  statementAt: (replica: ReplicaId) => Published,
): Certified | null {
  const made = replicas.toSorted((a, b) => a - b).map((replica) => ({ replica, ...statementAt(replica) }));
  for (const statement of made) {
    const signers = made.filter(({ digest }) => digest === statement.digest).map(({ replica }) => replica);
    if (signers.length >= minSigners) return { statement, signers };
  }
  return null;
}
