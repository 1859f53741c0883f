/** The links between replicas as a table: cuts, messages in flight, and each link's own delay and loss. */

import { Scissors } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Frame, LinkFrame } from '../../../session/frames/frame.ts';
import { endpointName } from '../../format/names.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { legAt } from '../../widgets/geometry/legs.ts';
import { linkExists } from '../../widgets/geometry/link-words.ts';
import { useNamed } from '../../widgets/names.ts';
import { TableHead } from '../../widgets/table-head.tsx';
import './link-matrix.css';

/** Sender and receiver. */
type ReplicaLink = readonly [ReplicaId, ReplicaId];

export function LinkMatrix({ frame }: { readonly frame: Frame }): ReactNode {
  const named = useNamed();
  const ids = frame.replicas.map(({ id }) => id);
  const neighbours = useUi((state) => state.info?.neighbours);
  const cell = (link: ReplicaLink): ReactNode => {
    if (!linkExists({ neighbours }, link)) return '–';
    const state = linkState(frame, link);
    const label = named(linkLabel(link, state));
    return (
      <span role="img" aria-label={label} title={label}>
        {state.cut ? <Scissors size={14} /> : state.flying || '·'}
        {state.own !== null && <span>{ids.length <= MAX_WIDE ? state.own.shown : '*'}</span>}
      </span>
    );
  };
  return (
    <table className="table link-matrix">
      <caption className="visually-hidden">Links: senders in rows, receivers in columns</caption>
      <TableHead names={['from \\ to', ...ids.map(endpointName)].map(named)} />
      <tbody>
        {ids.map((from) => (
          <tr key={from}>
            <th scope="row">{named(endpointName(from))}</th>
            {ids.map((to) => (
              <td key={to}>{cell([from, to])}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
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
