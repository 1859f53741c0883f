/** The Network tab: the links, and the messages in flight. */

import type { ReactNode } from 'react';
import type { Region } from '../../../core/scenario/types.ts';
import { topologyWords } from '../../../core/text/topology.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { whyNoGst } from '../../controls/settings/gst.ts';
import { endpointName, formatCount } from '../../format/names.ts';
import { CsvButton, type DataTable } from '../../parts/export/csv-button.tsx';
import { useUi } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';
import { FlightList } from '../evidence/flight-list.tsx';
import { LinkMatrix } from './link-matrix.tsx';
import '../inspector.css';

/** With more replicas than this, a list of cuts replaces the matrix. */
const maxMatrixSize = 10;

export function NetworkTab() {
  const named = useNamed();
  const frame = useUi((state) => state.frame);
  const info = useUi((state) => state.info);
  if (frame === null || info === null) return null;
  if (frame.viewer !== undefined) return <InLocalView viewer={frame.viewer} />;
  const { min, max } = info.delayMs;
  return (
    <>
      <section className="insp-section">
        <h3 className="visually-hidden">Links</h3>
        {frame.replicas.length <= maxMatrixSize ? (
          <div className="insp-links">
            <LinkMatrix frame={frame} />
            <p className="hint">
              Each number counts messages in flight. − is the share that is lost, + the share that arrives
              twice. To change a link, use Drop on its sender, and change “Lose” in the fault’s sentence.
            </p>
            <CsvButton name="Links" data={() => linksTable(frame)} />
          </div>
        ) : (
          <CutList cuts={frame.cuts} />
        )}
        <p>
          {min === max ? `A message takes ${min} ms` : `A message takes ${min} to ${max} ms`}
          {sharesWords(info)} unless its link was set otherwise;{' '}
          {frame.cuts.length === 0 ? 'no link is cut.' : `${formatCount(frame.cuts.length, 'link')} cut.`}
        </p>
        <UplinkNote info={info} />
        <GstNote info={info} />
        {info.topology !== undefined && <p>{named(topologyWords(info.topology))}</p>}
        {info.neighbours !== undefined && (
          <p className="hint">Simplified: routes adapt at once, and liars pass messages on unchanged.</p>
        )}
        {info.bandwidthMbps !== undefined && <p>A link carries {info.bandwidthMbps} Mbit/s.</p>}
        {info.regions !== undefined && (
          <p>
            Regions:{' '}
            {info.regions.map((region) => `${region.name}: ${named(listMembers(region))}`).join('; ')}.
          </p>
        )}
      </section>
      <FlightList />
    </>
  );
}

/** "Frankfurt: R0, R1, c0" */
function listMembers({ replicas, clients }: Region): string {
  return [...replicas.map(endpointName), ...clients.map((client) => `c${client}`)].join(', ');
}

/** A replica does not know the network's settings. Empty lists would suggest that there are no cuts. */
function InLocalView({ viewer }: { readonly viewer: number }) {
  const named = useNamed();
  return (
    <>
      <section className="insp-section">
        <h3>Links</h3>
        <p className="hint">
          {named(`R${viewer}`)} cannot know what the network does, because a cut link, a slow link and a
          silent replica look the same to it.
        </p>
      </section>
      <FlightList />
    </>
  );
}

/** ", 10 % are lost, 5 % arrive twice,"; empty if the network loses and duplicates nothing. */
function sharesWords({ lossRate, duplicateRate }: RunInfo): string {
  const lost = lossRate > 0 ? `, ${formatPercent(lossRate)} % are lost` : '';
  const twice = duplicateRate > 0 ? `, ${formatPercent(duplicateRate)} % arrive twice` : '';
  return `${lost}${twice}${lost + twice === '' ? '' : ','}`;
}

/** 0.125 as "12.5". */
function formatPercent(rate: number): string {
  return String(Number((rate * 100).toFixed(3)));
}

function CutList({ cuts }: { readonly cuts: readonly (readonly [string | number, string | number])[] }) {
  const named = useNamed();
  if (cuts.length === 0) return null;
  const names = cuts.slice(0, 40).map(([from, to]) => `${endpointName(from)} → ${endpointName(to)}`);
  return (
    <p className="hint">
      {named(`${names.join(', ')}${cuts.length > 40 ? ` and ${cuts.length - 40} more` : ''}`)}
    </p>
  );
}

/** The links' own settings as rows for CSV. A cell is empty where a link has the network's setting. */
export function linksTable({ replicas, cuts, links, inFlight }: Frame): DataTable {
  const ids = replicas.map(({ id }) => id);
  const pairs = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => [from, to] as const));
  return {
    columns: [
      'from',
      'to',
      'cut',
      'messages',
      'least_delay_ms',
      'most_delay_ms',
      'loss_rate',
      'duplicate_rate',
    ],
    rows: pairs.map(([from, to]) => {
      const isHere = (link: { readonly from: unknown; readonly to: unknown }) =>
        link.from === from && link.to === to;
      const { delay = null, lossRate = null, duplicateRate = null } = links.find(isHere) ?? {};
      const isCut = cuts.some(([sender, other]) => sender === from && other === to);
      const delays = delay === null ? [null, null] : [delay.min / 1000, delay.max / 1000];
      const flying = inFlight.filter(isHere).length;
      return [
        endpointName(from),
        endpointName(to),
        isCut ? 'yes' : 'no',
        flying,
        ...delays,
        lossRate,
        duplicateRate,
      ];
    }),
  };
}

function UplinkNote({ info: { uplinkMbps, neighbours } }: { readonly info: RunInfo }): ReactNode {
  if (uplinkMbps === undefined)
    return neighbours === undefined && <p>In Settings, you can limit how fast each replica sends.</p>;
  return (
    <p>
      Before that, a message queues for its sender’s uplink of {uplinkMbps} Mbit/s. The copies of a broadcast
      finish together. Simplified: receiving and computing take no time, and clients send for free.
    </p>
  );
}

function GstNote({ info }: { readonly info: RunInfo }): ReactNode {
  if (info.gst === undefined)
    return whyNoGst(info) === null && <p>In Settings, you can make the network unstable until GST.</p>;
  return (
    <p>
      The network becomes stable at {info.gst.atMs} ms, the global stabilisation time (GST). From then on, a
      message takes at most Δ = {info.gst.deltaMs} ms. The replicas do not know when this happens.
    </p>
  );
}
