/** What each party gains or loses during the day, including the auction's fee. */
import type { ReactNode } from 'react';
import { TableHead } from '../../../../app/widgets/table-head.tsx';
import type { Moment } from '../../model/outcome.ts';
import { roundResults } from '../../model/rounding.ts';
import { roleNames, resultWords as words } from '../../text/day.ts';
import { roundUsd } from '../../text/market.ts';

interface ResultsProps {
  readonly moment: Moment;
  readonly withoutFault: Moment | null;
}

export function Gains({ moment, withoutFault }: ResultsProps): ReactNode {
  const formatGain = (amount: bigint): string => `${amount > 0n ? '+' : ''}${roundUsd(amount)}`;
  const correctResults = withoutFault && roundResults(withoutFault);
  const columns = withoutFault ? [...words.columns, words.withoutFault] : words.columns;
  return (
    <>
      <table className="day-gains" aria-label={words.gains}>
        <TableHead names={[words.unit, ...columns]} />
        <tbody>
          {roundResults(moment).map(({ account, onCalls, fees, waterfall, gain }, at) => {
            const correct = correctResults?.[at];
            return (
              <tr key={account}>
                <th scope="row">{roleNames[account]}</th>
                <td>{formatGain(onCalls)}</td>
                <td>{formatGain(fees)}</td>
                <td>{formatGain(waterfall)}</td>
                <td>
                  <b>{formatGain(gain)}</b>
                </td>
                {correct && <td>{formatGain(correct.gain)}</td>}
              </tr>
            );
          })}
        </tbody>
      </table>
      <p className="small-text muted">{words.sums}</p>
    </>
  );
}
