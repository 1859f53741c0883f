/**
 * The links between replicas as a table: cuts, messages in flight, and each link's own delay and loss. The
 * table is one tab stop. Each place decides what a press does.
 */

import { Scissors } from 'lucide-react';
import { type KeyboardEvent, useState } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Frame, LinkFrame } from '../../../session/frames/frame.ts';
import { endpointName, othersThan } from '../../format/names.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { onArrows } from '../../widgets/arrows.ts';
import { legAt } from '../../widgets/geometry/legs.ts';
import { linkExists } from '../../widgets/geometry/link-words.ts';
import { useNamed } from '../../widgets/names.ts';
import { TableHead } from '../../widgets/table-head.tsx';
import './link-matrix.css';

/** Sender and receiver. */
export type ReplicaLink = readonly [ReplicaId, ReplicaId];

interface LinkMatrixProps {
  readonly frame: Frame;
  /** Shows only the links from and to this replica. */
  readonly of?: ReplicaId;
  /** The link that is open in a form. */
  readonly open?: ReplicaLink;
  readonly onPress: (link: ReplicaLink, isCut: boolean) => void;
}

/** Minimum widths, CSS px. */
const [NAME_WIDTH, LINK_WIDTH] = [64, 28];

interface Row {
  readonly name: string;
  readonly links: readonly ReplicaLink[];
}

export function LinkMatrix({ frame, of, open, onPress }: LinkMatrixProps) {
  const named = useNamed();
  const ids = frame.replicas.map(({ id }) => id);
  const columns = of === undefined ? ids : othersThan(of, ids.length);
  const rows = of === undefined ? ids.map((from) => rowFrom(from, ids)) : matrixRows(of, columns);
  const [focused, setFocused] = useState(open?.join('>') ?? '');
  const neighbours = useUi((state) => state.info?.neighbours);
  const keys = rows.flatMap(({ links }) =>
    links.filter((link) => linkExists({ neighbours }, link)).map((link) => link.join('>')),
  );
  const stop = keys.includes(focused) ? focused : keys[0];
  return (
    <div className="table-scroll">
      <table
        className="table link-matrix"
        style={{ minWidth: NAME_WIDTH + columns.length * LINK_WIDTH }}
        onKeyDown={walk}
      >
        <caption className="visually-hidden">Links: senders in rows, receivers in columns</caption>
        <TableHead names={[of === undefined ? 'from \\ to' : '', ...columns.map(endpointName)].map(named)} />
        <tbody>
          {rows.map((row) => (
            <tr key={row.name}>
              <th scope="row">{named(row.name)}</th>
              {row.links.map((link) => {
                const key = link.join('>');
                if (!linkExists({ neighbours }, link)) return <td key={key}>–</td>;
                const state = linkState(frame, link);
                return (
                  <td key={key}>
                    <button
                      type="button"
                      aria-label={named(linkLabel(link, state))}
                      tabIndex={key === stop ? 0 : -1}
                      aria-pressed={open === undefined ? state.cut : key === open.join('>')}
                      onFocus={() => setFocused(key)}
                      onClick={() => onPress(link, state.cut)}
                    >
                      {state.cut ? <Scissors size={14} /> : state.flying || '·'}
                      {state.own !== null && <span>{ids.length <= MAX_WIDE ? state.own.shown : '*'}</span>}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function rowFrom(from: ReplicaId, ids: readonly ReplicaId[]): Row {
  return { name: endpointName(from), links: ids.map((to) => [from, to]) };
}

function matrixRows(replica: ReplicaId, others: readonly ReplicaId[]): readonly Row[] {
  return [
    { name: `${endpointName(replica)} to`, links: others.map((to) => [replica, to]) },
    { name: `${endpointName(replica)} from`, links: others.map((from) => [from, replica]) },
  ];
}

/** With more replicas than this, cells show a star for a link's own settings; the label has the details. */
const MAX_WIDE = 5;

interface LinkState {
  readonly cut: boolean;
  readonly flying: number;
  /** The link's own settings, as the cell shows them, "40–80 ms −25 %", and in words; null if it has none. */
  readonly own: { readonly shown: string; readonly said: string } | null;
}

function linkState({ at, inFlight, cuts, links }: Frame, [from, to]: ReplicaLink): LinkState {
  const own = links.find((link) => link.from === from && link.to === to);
  return {
    cut: cuts.some(([sender, receiver]) => sender === from && receiver === to),
    flying: inFlight
      .map((flight) => legAt(flight, at))
      .filter((flight) => flight.from === from && flight.to === to).length,
    own: own === undefined ? null : describeSettings(own),
  };
}

function describeSettings(link: LinkFrame): LinkState['own'] {
  const [shown, said] = [settingsWords(link, '−', '+'), settingsWords(link, 'loses ', 'doubles ')];
  return shown === '' ? null : { shown, said };
}

function settingsWords(
  { delay, lossRate, duplicateRate }: LinkFrame,
  loses: string,
  doubles: string,
): string {
  const time = delay === null ? null : [...new Set([delay.min / 1000, delay.max / 1000])].join('–');
  const share = (word: string, rate: number | null) =>
    rate ? `${word}${Number((rate * 100).toFixed(1))} %` : '';
  const parts = [time === null ? '' : `${time} ms`, share(loses, lossRate), share(doubles, duplicateRate)];
  return parts.filter((part) => part !== '').join(' ');
}

function linkLabel([from, to]: ReplicaLink, { cut, flying, own }: LinkState): string {
  const state = cut ? 'cut' : 'whole';
  const set = own === null ? '' : `, ${own.said}`;
  const onTheWay = flying > 0 ? `, ${flying} on the way` : '';
  return `${endpointName(from)} to ${endpointName(to)}, ${state}${set}${onTheWay}`;
}

const walk = onArrows<HTMLTableElement>({ x: step(0, 1), y: step(1, 0) });

/** Moves to the next link in the key's direction and skips places without one. */
function step(down: 0 | 1, right: 0 | 1) {
  return (by: 1 | -1, { target, currentTarget: { rows } }: KeyboardEvent<HTMLTableElement>) => {
    const cell = (target as HTMLElement).closest('td') as HTMLTableCellElement;
    const columns = rows[0]?.cells.length ?? 1;
    let [row, column] = [(cell.parentElement as HTMLTableRowElement).rowIndex, cell.cellIndex];
    let next: HTMLElement | null | undefined;
    do {
      row = (row + down * by + rows.length) % rows.length;
      column = (column + right * by + columns) % columns;
      next = rows[row]?.cells[column]?.querySelector('button');
    } while (next == null);
    next.focus();
  };
}
