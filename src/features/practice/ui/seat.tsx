/**
 * Draws all that one seat knows: the opened message, the steps before it, its state and its timers. It gets
 * no run and no key, so it cannot give either away.
 */
import { Timer } from 'lucide-react';
import { valueColour } from '../../../app/format/value-colours.ts';
import { withKeys } from '../../../app/widgets/keyed.ts';
import type { SeatTable } from '../model/pack/shown.ts';
import type { SeatView } from '../model/round.ts';
import { inTurn, SeatRing } from './seat-ring.tsx';
import '../../../app/card/card.css';
import '../../../app/parts/value-chip.css';
import './seat.css';

/** @param isNew the routine steps play before the message arrives */
export function Seat({ shown, isNew }: { readonly shown: SeatView; readonly isNew: boolean }) {
  const { input, earlier, assumption } = shown;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <section className={`seat scroll-shade${isNew ? ' is-new' : ''}`} aria-label="What you know" tabIndex={0}>
      <div className="seat-input">
        <h2>{input.from === null ? 'Just now' : 'Just arrived'}</h2>
        <div className="message-card">
          <header>
            {input.from === null && <Timer size="1.2em" aria-hidden="true" />}
            <h3>{input.title}</h3>
            {input.from !== null && <p>from R{input.from}</p>}
          </header>
          <p>
            <Chip value={input.value} /> {input.text}
          </p>
          {input.table && <Table table={input.table} />}
        </div>
      </div>
      <State {...shown} />
      <p className="seat-assumption">{assumption}</p>
      <SeatRing {...shown} />
      {earlier.length > 0 && (
        <div className="seat-earlier">
          <h2>Some earlier messages, oldest first</h2>
          <ol>
            {withKeys(earlier, ({ text }) => text).map(({ key, item }, turn) => (
              <li key={key} style={inTurn(turn)}>
                <Chip value={item.value} /> {item.text}
              </li>
            ))}
          </ol>
        </div>
      )}
    </section>
  );
}

function State({ facts, tables, timers, input }: SeatView) {
  return (
    <div className="seat-state">
      <h2>Your state{input.from !== null && ', before this message'}</h2>
      <div className="message-card">
        <ul className="seat-facts">
          {facts.map(({ name, value, text }) => (
            <li key={name}>
              <span>{name}</span> <Chip value={value} /> {text}
            </li>
          ))}
          <li>
            <span>{timers.length > 1 ? 'running timers:' : 'running timer:'}</span>{' '}
            {timers.join(', ') || 'none'}
          </li>
        </ul>
        {tables.map((table) => (
          <Table key={table.title} table={table} />
        ))}
      </div>
    </div>
  );
}

function Table({ table: { title, columns, rows } }: { readonly table: SeatTable }) {
  return (
    <div>
      <table className="seat-table">
        <thead>
          <tr>
            {[title, ...columns].map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {withKeys(rows, ({ label }) => label).map(({ key, item: { label, cells } }) => (
            <tr key={key}>
              <th scope="row">{label}</th>
              {cells.map(({ values, text }, column) => (
                <td key={columns[column]}>
                  {values.map((value) => (
                    <Chip key={value} value={value} />
                  ))}{' '}
                  {(text && <div>{text}</div>) ||
                    (values.length === 0 && <i className="seat-empty" role="img" aria-label="nothing" />)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Chip({ value }: { readonly value: string | undefined }) {
  if (value === undefined) return null;
  return (
    <span className="value-chip" data-colour={valueColour({ contested: [] }, value)}>
      {value}
    </span>
  );
}
