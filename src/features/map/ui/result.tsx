/**
 * The latency of a placement, how it compares with the physical least, and the messages that it consists of.
 */

import { pairs, sum } from 'd3';
import type { ReactNode } from 'react';
import { Bar, Conclusion, LabCard } from '../../../app/lab/lab-page.tsx';
import { distanceKm } from '../../../core/scenario/places/distance.ts';
import { cityOf, onStraightFibre } from '../model/placement.ts';
import type { MapRun } from '../model/run.ts';
import { mapWords } from '../text/map.ts';
import { useRuns } from './use-runs.ts';

interface ResultProps {
  /** It is undefined while the run is computed. */
  readonly run: MapRun | undefined;
}

export function Result({
  run,
  protocol,
}: ResultProps & { readonly protocol: string | undefined }): ReactNode {
  if (run === undefined) return <Conclusion says={mapWords.running} isBusy />;
  const { placement, latency, quorum, connected, awaited } = run;
  const says = (
    <>
      <b>{mapWords.takes(latency)}</b> {mapWords.quorum(quorum, placement.replicas.length, protocol)}{' '}
      {awaited !== null && mapWords.awaited(awaited, cityOf(placement, awaited).name)}
      {latency === null && (connected < quorum ? mapWords.tooFew(connected) : mapWords.tooSlow)}
    </>
  );
  return <Conclusion says={says} />;
}

export function Latencies({ run }: ResultProps): ReactNode {
  return <LabCard title={mapWords.latencies}>{run && <LatencyBars run={run} />}</LabCard>;
}

function LatencyBars({ run }: { readonly run: MapRun }): ReactNode {
  const { placement, latency, least, remark } = run;
  const { value, loading } = useRuns([onStraightFibre(placement)]);
  const straight = loading ? null : (value?.[0]?.latency ?? null);
  const among = [latency, straight, least.time];
  return (
    <>
      <Bar name={mapWords.measured} value={latency} among={among} text={mapWords.time(latency)} />
      <Bar
        name={mapWords.straight}
        value={straight}
        among={among}
        text={loading ? '…' : mapWords.time(straight)}
      />
      <Bar name={mapWords.least} value={least.time} among={among} text={mapWords.time(least.time)} />
      {latency !== null && latency < least.time && placement.table !== null && <p>{mapWords.tooFast}</p>}
      <p className="hint">
        {mapWords.leastIs(least.city, least.km)} {remark}
      </p>
    </>
  );
}

/** The key to the numbers on the map. */
export function StepKey({ run }: { readonly run: MapRun }): ReactNode {
  return (
    <ol className="map-key flex-row small-text" aria-hidden>
      {[...run.steps.entries()].map(([at, { type, from, to }]) => (
        <li key={at} className="flex-line">
          <span className="map-number">{at + 1}</span>
          {type}, {mapWords.who(from)} → {mapWords.who(to)}
        </li>
      ))}
    </ol>
  );
}

export function StepTable({ run: { placement, steps, timerWait } }: { readonly run: MapRun }) {
  return (
    <table className="table large map-steps">
      <caption>{mapWords.steps}</caption>
      <tbody>
        {timerWait > 0 && (
          <tr>
            <td />
            <td colSpan={2}>{mapWords.timer}</td>
            <td className="is-number">{mapWords.time(timerWait)}</td>
          </tr>
        )}
        {[...steps.entries()].map(([at, { type, from, via, to, time }]) => {
          const way = [from, ...via, to].map((who) => cityOf(placement, who));
          return (
            <tr key={at}>
              <td>
                <span className="map-number">{at + 1}</span>
              </td>
              <td>
                {way[0]?.name} → {way.at(-1)?.name}
                <p className="hint">
                  {type}, {mapWords.who(from)} → {mapWords.who(to)} {via.length > 0 && mapWords.via(via)}
                </p>
              </td>
              <td className="is-number">{mapWords.km(sum(pairs(way, distanceKm)))}</td>
              <td className="is-number">{mapWords.time(time)}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
