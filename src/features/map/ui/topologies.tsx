/** The same payment in every topology, side by side. A click puts a topology on the map. */
import { pointRadial } from 'd3';
import { Choice } from '../../../app/lab/choice.tsx';
import { Bar } from '../../../app/lab/lab-page.tsx';
import { topologyWords } from '../../../core/text/topology.ts';
import { type Placement, topologyKinds, topologyOf } from '../model/placement.ts';
import type { MapRun } from '../model/run.ts';
import { mapWords } from '../text/map.ts';
import { hashOfPlacement, showPlacement } from './route.ts';
import { useRuns } from './use-runs.ts';

export function Topologies({ placement, settled }: Readonly<Record<'placement' | 'settled', Placement>>) {
  const { value: runs, loading } = useRuns(topologyKinds.map((topology) => ({ ...settled, topology })));
  return (
    <>
      <div className="lab-fields">
        <Choice
          label={mapWords.bandwidth}
          value={placement.bandwidthMbps}
          options={[0, 100, 10, 1, 0.1]}
          textOf={mapWords.mbps}
          onChange={(bandwidthMbps) => showPlacement({ ...placement, bandwidthMbps })}
        />
        <Choice
          label={mapWords.fanOut}
          value={placement.fanOut}
          options={[1, 2, 3, 4, 6]}
          onChange={(fanOut) => showPlacement({ ...placement, fanOut })}
        />
      </div>
      <div className="map-topologies" aria-busy={loading}>
        {runs?.map((run) => {
          const { topology } = run.placement;
          const bar = (key: keyof typeof mapWords.columns, text: string) => (
            <Bar
              name={mapWords.columns[key]}
              text={text}
              value={run[key]}
              among={runs.map((other) => other[key])}
            />
          );
          return (
            <a
              key={topology}
              className="inset map-card"
              href={hashOfPlacement({ ...placement, topology })}
              aria-current={topology === placement.topology}
            >
              <div className="flex-fill">
                <Graph run={run} />
                <h3>{mapWords.topologies[topology]}</h3>
                <p className="hint">{topologyWords(topologyOf(run.placement))}</p>
              </div>
              {bar('latency', mapWords.time(run.latency))}
              {bar('messages', mapWords.count(run.messages))}
              {bar('bytes', mapWords.bytes(run.bytes))}
            </a>
          );
        })}
      </div>
      <p className="hint">{mapWords.counted}</p>
    </>
  );
}

/** The replicas in a circle, with the hub of a star in the middle. */
function Graph({ run: { neighbours, placement } }: { readonly run: MapRun }) {
  const hubs = placement.topology === 'star' ? 1 : 0;
  const point = (id: number) =>
    pointRadial((2 * Math.PI * id) / (neighbours.length - hubs), id < hubs ? 0 : 26);
  const links = neighbours.flatMap((others, a) =>
    others.filter((b) => a < b).map((b) => `M${point(a)}L${point(b)}`),
  );
  return (
    <svg className={`map-graph is-${placement.topology}`} viewBox="-30 -30 60 60" aria-hidden="true">
      <path d={links.join('')} />
      {[...neighbours.keys()].map((id) => (
        <circle key={id} cx={point(id)[0]} cy={point(id)[1]} r={3} />
      ))}
    </svg>
  );
}
