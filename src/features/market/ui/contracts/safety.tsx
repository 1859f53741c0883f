/**
 * The same promise made safe in two ways, side by side: what each side must bring, at which prices that is
 * too little, and who then pays.
 */

import type { ReactNode } from 'react';
import { dollarWords } from '../../../../core/text/dollars.ts';
import { scenarios } from '../../model/margin/scenarios.ts';
import { larger } from '../../model/pricing/fixed-point.ts';
import { clearingWords, escrowWords, gapWords, savingWords } from '../../text/contracts.ts';
import type { ContractAnalysis, Secured } from './analysis.ts';

interface SafetyProps {
  readonly analysis: ContractAnalysis;
  /** The price on the last day that is looked at. */
  readonly price: bigint;
}

export function Safety({ analysis, price }: SafetyProps) {
  const { escrow, clearing, prices } = analysis;
  const debt = analysis.debtAt(price);
  const row = (name: string, of: (way: Secured, isEscrow: boolean) => ReactNode) => (
    <tr>
      <th scope="row">{name}</th>
      <td>{escrow ? of(escrow, true) : '–'}</td>
      <td>{clearing ? of(clearing, false) : '–'}</td>
    </tr>
  );
  const highest = `prices up to ${dollarWords(analysis.highest)}`;
  return (
    <section className="ctr-safety table-scroll" aria-label="What makes it safe">
      <p>The replicas run only the escrow. {compareCollateral(analysis)}</p>
      <table className="table large">
        <thead>
          <tr>
            <td />
            <th scope="col">
              With an <strong>escrow</strong>, both sides deposit in advance what they may owe.
            </th>
            <th scope="col">
              With a <strong>clearing house</strong>, both post margin for one bad day, and add more as they
              lose.
            </th>
          </tr>
        </thead>
        <tbody>
          {row('It covers', (_way, isEscrow) => (isEscrow ? highest : `a move of ${badDay} % in a day`))}
          {row('You put aside', ({ money }) => dollarWords(money.holder))}
          {row('The writer puts aside', ({ money }) => dollarWords(money.writer))}
          {row('It falls short', ({ gaps }) => gapWords(gaps, prices))}
          {row(`At ${dollarWords(price)}`, ({ missing }, isEscrow) =>
            isEscrow
              ? escrowWords(debt, analysis.payoutAt(price).unpaid)
              : clearingWords({ ...debt, missing: missing(price) }),
          )}
        </tbody>
      </table>
      <p className="hint">
        To keep things simple, all payments use the same price. The clearing house holds options that pay the
        same, and a payment that starts at one price is cleared as a steep slope. Nobody posts more margin
        than they can ever owe.
      </p>
    </section>
  );
}

/** The largest move whose whole loss the margin covers, in percent. */
const badDay = scenarios
  .filter(({ divisor }) => divisor === 1n)
  .reduce((max, { price }) => larger(max, price), 0n);

function compareCollateral({ escrow, clearing }: ContractAnalysis): string {
  if (escrow === null) return 'This contract is too large for one.';
  if (clearing === null) return 'A clearing house lists no options that pay the same.';
  const total = ({ money }: Secured) => money.holder + money.writer;
  return savingWords(total(escrow), total(clearing));
}
