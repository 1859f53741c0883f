/** The texts of the lab's proof of collateral. */
import type {
  Checker,
  CollateralAudit,
  CollateralCheck,
  Falsification,
} from '../model/proofs/falsification.ts';
import { nameInSentence, usd } from './day.ts';

export const collateralWords = {
  idea:
    'To prove that it holds its traders’ money, a clearing house puts all balances into a tree of sums and ' +
    'hashes. Its replicas sign the root.',
  market: 'Open the market',
  signing: 'The replicas are signing their books…',
  falsification: 'The house',
  account: 'Account',
  balance: 'False balance, USD',
  fault: 'Fault during the trade',
  noFault: 'None',
  signed: {
    title: 'What everybody sees',
    debts: 'Signed debts',
    custody: 'Signed custody',
    gap: (amount: bigint): string => `Debts ${usd(amount)} too high`,
  },
  real: {
    title: 'What no trader sees',
    debts: 'Real debts',
    custody: 'At the bank',
    gap: (amount: bigint): string => `${usd(amount)} missing`,
  },
  covered: 'Fully covered',
  method:
    'These are the market’s books before its price jumps. Honest replicas refuse false books, so we give a ' +
    'lying house three accomplices. The money at the bank is the deposits, less what was paid out or taken.',
  debts: (reserves: bigint): string =>
    `The debts are the tree’s total, plus ${usd(reserves)} of fund and capital.`,
} as const;

export const falsificationNames: Readonly<Record<Falsification['kind'], string>> = {
  none: 'Is honest',
  balance: 'Falsifies a balance',
  hide: 'Hides an account',
  take: 'Takes money',
};

type TotalsCheck = Exclude<CollateralCheck, 'line'>;

export const checkQuestions: Readonly<Record<TotalsCheck, string>> = {
  custody: 'Do the signed debts equal the signed custody?',
  sides: 'Does every call have a buyer and a seller?',
  bank: 'Is the signed custody really at the bank?',
};

const runBy: Readonly<Record<TotalsCheck, string>> = {
  custody: 'Any trader can check this.',
  sides: 'Any trader can check this.',
  bank: 'An auditor sees the bank account, but not the real debts.',
};

function nameChecker(checker: Checker): string {
  return checker === 'auditor' ? 'an auditor' : nameInSentence(checker);
}

export function describeCheck(name: TotalsCheck, noticedBy: readonly Checker[]): string {
  const [first] = noticedBy;
  if (first === undefined) return `Yes. ${runBy[name]}`;
  if (noticedBy.length > 1) return 'No. Any of the other traders notices this.';
  return `No. Only ${nameChecker(first)} notices this.`;
}

/** What the house and the replicas have done. */
export function describeFalsification(audit: CollateralAudit): string {
  const fork = ` These books still count ${usd(audit.spentTwice)} that the fork’s other side paid out.`;
  return describeHouse(audit) + (audit.spentTwice > 0n ? fork : '');
}

function describeHouse({ falsification: { kind, account }, signed, real }: CollateralAudit): string {
  const owner = nameInSentence(account);
  if (kind === 'hide') return `The house leaves out ${owner}’s account, and takes its ${usd(real.balance)}.`;
  if (kind === 'take')
    return `The house takes ${owner}’s ${usd(real.balance)}, and leaves the books unchanged.`;
  if (signed.balance === real.balance) return 'The house lists every balance as it stands in the ledger.';
  const lists = `The house lists ${usd(signed.balance)} for ${owner} instead of ${usd(real.balance)}`;
  return signed.balance < real.balance
    ? `${lists}, and takes the difference.`
    : `${lists}, but takes nothing.`;
}

/** Who would have to run a check for the proof to fail. */
export function describeDetection({ checks }: CollateralAudit): string {
  const checkers = [...new Set(checks.flatMap(({ noticedBy }) => noticedBy))];
  if (checkers.length === 0) return 'All checks pass.';
  if (checks.some(({ noticedBy }) => noticedBy.length > 1)) return 'Any trader who checks will notice.';
  return `Nobody notices unless ${checkers.map(nameChecker).join(' or ')} checks.`;
}

export const sharedBugNote = 'No check notices the bug, because the books record its payment correctly.';
