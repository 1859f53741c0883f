/** Has the replicas sign a true or false proof before the jump, and runs everybody's checks. */
import type { Problem } from '../../../../session/open/call.ts';
import { publishStatement } from '../../model/bugs/false-totals.ts';
import { type Day, members } from '../../model/day.ts';
import type { Proofs } from '../../model/picture.ts';
import {
  type CollateralAudit,
  type Falsification,
  falsify,
  readTotals,
} from '../../model/proofs/falsification.ts';
import { proofsOf } from '../proofs.ts';
import { certificationAt } from '../statement-for.ts';
import { runOpening } from './play.ts';

export async function auditCollateral(
  day: Day,
  falsification: Falsification,
): Promise<CollateralAudit | Problem> {
  const opening = await runOpening(day);
  if ('problem' in opening) return opening;
  const { cursor, loss } = opening.latest;
  const truth = certificationAt(opening.run, cursor);
  if ('problem' in truth) return truth;
  // An honest replica signs only what its ledger says, so the house needs a quorum of accomplices.
  const accomplices = truth.certificate.signatures.map(([signer]) => signer);
  const published = certificationAt(opening.run, cursor, (statement, bugs, replica) =>
    accomplices.includes(replica) ? falsify(statement, falsification) : publishStatement(statement, bugs),
  );
  if ('problem' in published) return published;

  const recorded = readTotals(truth.statement, falsification.account);
  const signed = readTotals(published.statement, falsification.account);
  const takenInSecret = falsification.kind === 'take' ? recorded.balance : 0n;
  const real = { ...recorded, custody: signed.custody - takenInSecret - loss.spentTwice };
  const proofs = proofsOf(published, members, truth.statement.liabilities.lines);
  const checks: CollateralAudit['checks'] = [
    ...listTraderChecks(proofs),
    { name: 'bank', noticedBy: real.custody < signed.custody ? ['auditor'] : [] },
  ];
  return { falsification, proofs, signed, real, spentTwice: loss.spentTwice, checks };
}

function listTraderChecks({ traders }: Proofs): CollateralAudit['checks'] {
  // A trader whose path misses the signed root learns nothing about the signed totals.
  const included = traders.filter(({ failed }) => !failed.includes('line'));
  const excluded = members.filter((member) => !included.some(({ account }) => account === member));
  const totals = (['custody', 'sides'] as const).map((name) => ({
    name,
    noticedBy: included.filter(({ failed }) => failed.includes(name)).map(({ account }) => account),
  }));
  return [{ name: 'line', noticedBy: excluded }, ...totals];
}
