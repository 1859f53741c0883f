/** What the asked replicas were told: a table with a row for each replica that spoke. */

import { Fragment } from 'react';
import { ValueChip } from '../../../../app/parts/value-chip.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { findContradiction, type LiarEvidence as Known } from '../model/challenge-state.ts';

interface EvidenceProps extends Known {
  readonly replicas: number;
  /** The player can still ask. */
  readonly isOpen: boolean;
}

export function Evidence({ statements, asked, replicas, isOpen }: EvidenceProps) {
  const named = useNamed();
  const ids = Array.from({ length: replicas }, (_, id) => id);
  const payments = new Map(statements.map(({ letter, payment }) => [letter, payment]));
  // Finding the contradiction is the player's task, so it is marked only afterwards.
  const conflicting = isOpen ? [] : findContradiction(statements);
  const cell = (from: number, to: number) => {
    const said = statements.find((statement) => statement.from === from && statement.to === to);
    if (said === undefined)
      return <td key={to}>{from === to ? '' : asked.includes(to) ? 'not yet' : '?'}</td>;
    return (
      <td key={to} data-conflicts={conflicting.includes(said)}>
        <b>
          {said.letter === null ? 'no-op' : <ValueChip name={said.letter} />}
          {named(` slot ${said.slot}`)}
        </b>
      </td>
    );
  };
  const [one, other] = conflicting;
  return (
    <section className="evidence flex-column" aria-label="Evidence" data-in-view>
      <h2>The first thing that each replica signed</h2>
      <table>
        <thead>
          <tr>
            <td />
            {ids.map((to) => (
              <th key={to} scope="col">
                <span>for</span>
                {named(` R${to}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {ids.map((from) => (
            <tr key={from}>
              <th scope="row">
                <span>by</span>
                {named(` R${from}`)}
              </th>
              {ids.map((to) => cell(from, to))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        {[...payments].map(
          ([letter, payment]) =>
            letter !== null && (
              <Fragment key={letter}>
                <ValueChip name={letter} /> {named(`pays ${payment}. `)}
              </Fragment>
            ),
        )}
        {one && other && named(`R${one.from} told R${one.to} and R${other.to} different things.`)}
        {asked.length < replicas && isOpen && 'Ask a replica to fill its column.'}
      </p>
    </section>
  );
}
