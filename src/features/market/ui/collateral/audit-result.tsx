/** The signed tree, the debts against the money in custody, and the checks that fail. */
import { Check, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { Bar } from '../../../../app/lab/lab-page.tsx';
import type { CollateralAudit } from '../../model/proofs/falsification.ts';
import { checkQuestions, describeCheck, collateralWords as words } from '../../text/collateral.ts';
import { roleNames } from '../../text/day.ts';
import { roundUsd } from '../../text/market.ts';
import { ProofTree } from '../tree/proof-tree.tsx';

interface AuditProps {
  readonly audit: CollateralAudit;
}

interface ViewerProps extends AuditProps {
  /** The trader whose proof is traced through the tree. */
  readonly viewer: number;
  readonly onView: (account: number) => void;
}

export function AuditResult({ audit, viewer, onView }: ViewerProps): ReactNode {
  const { proofs, signed, checks } = audit;
  const traced = proofs.traders.find(({ account }) => account === viewer);
  return (
    <div className="collateral-result">
      <ProofTree
        proofs={proofs}
        traced={traced}
        onTrace={onView}
        nameOf={(account) => roleNames[account] ?? ''}
      />
      <div className="collateral-custody flex-column">
        <Totals audit={audit} />
        <p className="small-text muted">{words.debts(signed.custody - proofs.total)}</p>
        <ul className="collateral-checks flex-column">
          {checks.map((check) => {
            // The tree shows each trader's check of its own line.
            if (check.name === 'line') return null;
            const hasFailed = check.noticedBy.length > 0;
            return (
              <li key={check.name} className="flex-line" data-check={check.name} data-failed={hasFailed}>
                {hasFailed ? <X /> : <Check />}
                <p>
                  {checkQuestions[check.name]} <small>{describeCheck(check.name, check.noticedBy)}</small>
                </p>
              </li>
            );
          })}
        </ul>
      </div>
    </div>
  );
}

function Totals({ audit }: AuditProps): ReactNode {
  const among = [audit.signed, audit.real].flatMap(({ debts, custody }) => [debts, custody].map(Number));
  return (
    <div className="collateral-totals small-text">
      {(['signed', 'real'] as const).map((source) => {
        const { debts, custody } = audit[source];
        const names = words[source];
        return (
          <div key={source} className="flex-column" data-failed={custody < debts}>
            <b>{names.title}</b>
            <Bar name={names.debts} text={roundUsd(debts)} value={Number(debts)} among={among} />
            <Bar name={names.custody} text={roundUsd(custody)} value={Number(custody)} among={among} />
            <strong>{custody < debts ? names.gap(debts - custody) : words.covered}</strong>
          </div>
        );
      })}
    </div>
  );
}
