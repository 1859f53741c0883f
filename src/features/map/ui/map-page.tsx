/** The page at `#/map`: replicas in cities, and what the distances between them cost. */

import { useSyncExternalStore } from 'react';
import { PictureCard, useOpenCard } from '../../../app/card/open-card.ts';
import { Choice } from '../../../app/lab/choice.tsx';
import { Fold, LabPage, NoFigure } from '../../../app/lab/lab-page.tsx';
import { NoticeFor } from '../../../app/parts/notice-for.tsx';
import { RunControls } from '../../../app/player/player.tsx';
import { usePlayed } from '../../../app/player/use-played.ts';
import { useRoute } from '../../../app/routes/use-route.ts';
import { usePage, useUi } from '../../../app/store/hooks/use-store.ts';
import { useReducedMotion } from '../../../app/store/hooks/use-theme.ts';
import { Alert } from '../../../app/widgets/alert.tsx';
import { Button } from '../../../app/widgets/button.tsx';
import { useMedia } from '../../../app/widgets/use-media.ts';
import { insideCityMs, usualStretch } from '../../../core/scenario/places/distance.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { offeredCuts, type Placement, presets } from '../model/placement.ts';
import { type MapRun, replicaProgress, stepsDone } from '../model/run.ts';
import { mapWords, momentWords } from '../text/map.ts';
import { entry } from './entry.tsx';
import { Cities, Cuts } from './places.tsx';
import { Latencies, Result, StepKey, StepTable } from './result.tsx';
import { linkedCities, route, showPlacement } from './route.ts';
import { TableLoader } from './table-loader.tsx';
import { Topologies } from './topologies.tsx';
import { useProtocols, useRuns } from './use-runs.ts';
import { World } from './world.tsx';
import './map.css';

const presetNames = ['building', 'continent', 'world', 'farClient'] as const;

export function MapPage() {
  const protocols = useProtocols();
  const { value: placement, problem: unread } = useRoute(route);
  const { value, problem, loading } = useRuns([placement]);
  const why = unread ?? problem;
  const refused = why === null ? null : mapWords.refused(mapWords.address, why);
  const run = value?.[0];
  // The replicas move at once, so the figures of the earlier run are hidden until the new one is ready.
  const current = loading ? undefined : run;
  const protocol = protocols.find(({ id }) => id === placement.protocol);
  return (
    <LabPage
      entry={{ ...entry, says: `${entry.says} ${mapWords.drag}` }}
      control={<PresetChoice placement={placement} />}
      controls={
        <>
          <ProtocolChoice placement={placement} protocols={protocols} />
          <CutChoice placement={placement} />
        </>
      }
      conclusion={problem === null && <Result run={current} protocol={protocol?.title} />}
      aside={problem === null && <Latencies run={current} />}
      details={<Details placement={placement} run={run} />}
    >
      {run ? (
        <>
          <Alert text={refused} />
          <MapPlayer placement={placement} run={run} isStale={loading} />
        </>
      ) : (
        <NoFigure problem={refused} />
      )}
    </LabPage>
  );
}

function Details({ placement, run }: { readonly placement: Placement; readonly run: MapRun | undefined }) {
  // The comparisons follow the finished run, so that the engine answers the main question first.
  const settled = run?.placement ?? placement;
  return (
    <>
      <Fold title={mapWords.why}>
        {mapWords.reasons.map((reason) => (
          <p key={reason}>{reason}</p>
        ))}
        {run && run.latency !== null && <StepTable run={run} />}
      </Fold>
      <Fold title={mapWords.compare}>
        <Topologies placement={placement} settled={settled} />
      </Fold>
      <Fold title={mapWords.cities}>
        <Cities placement={placement} />
        <Cuts placement={placement} />
      </Fold>
      <Fold title={mapWords.delays}>
        <Delays placement={placement} />
      </Fold>
      <Fold title={mapWords.simplifiedTitle}>
        <p>{mapWords.simplified}</p>
      </Fold>
    </>
  );
}

/** Where the delays come from: distances and a factor, or a measured table. */
function Delays({ placement }: { readonly placement: Placement }) {
  return (
    <div className="map-delays flex-column">
      {placement.table === null ? (
        <div className="lab-fields">
          <Choice
            label={mapWords.stretch}
            value={placement.stretch}
            options={[1, 1.3, 1.5, usualStretch, 3]}
            onChange={(stretch) => showPlacement({ ...placement, stretch })}
          />
          <p className="hint">{mapWords.inside(insideCityMs)}</p>
        </div>
      ) : (
        <div className="lab-fields">
          <p role="status">{mapWords.loaded(placement.table.cities.length)}</p>
          {placement.table.cities.length > linkedCities && <p className="hint">{mapWords.partlyLinked}</p>}
          <Button onClick={() => showPlacement({ ...placement, table: null })}>{mapWords.unload}</Button>
        </div>
      )}
      <TableLoader placement={placement} />
    </div>
  );
}

function PresetChoice({ placement }: { readonly placement: Placement }) {
  const matchesPreset = (name: keyof typeof presets) =>
    presets[name].client === placement.client && presets[name].replicas.join() === placement.replicas.join();
  return (
    <Choice<keyof typeof mapWords.presets>
      label={mapWords.placement}
      value={presetNames.find(matchesPreset) ?? 'own'}
      options={presetNames}
      textOf={(name) => mapWords.presets[name]}
      onChange={(name) =>
        name !== 'own' && showPlacement({ ...placement, ...presets[name], cuts: [], table: null })
      }
    />
  );
}

interface ProtocolChoiceProps {
  readonly placement: Placement;
  readonly protocols: readonly { readonly id: string; readonly title: string }[];
}

function ProtocolChoice({ placement, protocols }: ProtocolChoiceProps) {
  return (
    <Choice
      label={mapWords.protocol}
      isSegmented={false}
      value={placement.protocol}
      options={protocols.map(({ id }) => id)}
      textOf={(id) => protocols.find((protocol) => protocol.id === id)?.title ?? id}
      onChange={(protocol) => showPlacement({ ...placement, protocol })}
    />
  );
}

function CutChoice({ placement }: { readonly placement: Placement }) {
  const cuts = [[], ...offeredCuts(placement).map((cut) => [cut])];
  return (
    <Choice
      label={mapWords.cutOff}
      isSegmented={false}
      value={mapWords.cuts(placement.cuts)}
      options={cuts.map(mapWords.cuts)}
      onChange={(text) =>
        showPlacement({ ...placement, cuts: cuts.find((cut) => mapWords.cuts(cut) === text) ?? [] })
      }
    />
  );
}

interface MapPlayerProps {
  readonly placement: Placement;
  /** The latest run. For a moment after a change, it belongs to the placement before. */
  readonly run: MapRun;
  readonly isStale: boolean;
}

/** The payment plays on the map. A sentence follows the message that the answer has to wait for. */
function MapPlayer({ placement, run, isStale }: MapPlayerProps) {
  const isPhone = useMedia('(max-width: 459px)');
  const source = { kind: 'json', value: run.session } as const;
  // A still picture says most at the end, where it shows the whole path of the payment.
  const at = useReducedMotion() ? (run.endCursor ?? run.cursor) : run.cursor;
  const isOpen = usePlayed({ source, at, autoplay: true, speed: playbackSpeed(run) });
  const frame = useUi((state) => (isOpen && !isStale ? state.frame : null));
  const done = isStale ? -1 : stepsDone(run, frame?.at ?? -1);
  const card = useOpenCard();
  const standings = <Standings run={run} frame={frame} />;
  const beside = !isPhone && standings;
  return (
    <section className="player" aria-label="Run" aria-busy={frame === null}>
      <NoticeFor control="scenario" />
      <p className="lab-caption">{!isStale && momentWords(run, frame?.at ?? run.start)}</p>
      <div className="map-picture flex-fill" data-in-view>
        <World {...{ placement, run, frame, done, isPhone }} />
        {card === null ? beside : <PictureCard id={card}>{beside}</PictureCard>}
      </div>
      <StepKey run={run} />
      <RunControls from={run.cursor} to={run.endCursor ?? undefined} isOpen={frame !== null} />
      {isPhone && standings}
    </section>
  );
}

/** The slowest message between replicas takes about two seconds, and the payment at most about ten. */
function playbackSpeed({ latency, delta }: MapRun): number {
  return Math.max(0.45, (latency ?? 0) / delta / 11);
}

/** Beside the map: the time since the client paid, and how far each replica has come. */
function Standings({ run, frame }: { readonly run: MapRun; readonly frame: Frame | null }) {
  return (
    <div className="map-standings flex-column">
      <Waited run={run} isOpen={frame !== null} />
      <ul aria-label={mapWords.standings}>
        {frame?.replicas.map(({ id }) => {
          const { leads, isDone, phase, votes } = replicaProgress(frame, id, run.slot);
          return (
            <li key={id} className={isDone ? 'is-done' : undefined}>
              <b>{mapWords.who(id)}</b> {run.placement.replicas[id]}{' '}
              <span>
                {leads && `${mapWords.leader}, `}
                {votes === null ? phase : `${votes.label} ${votes.count}`}
              </span>
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function Waited({ run: { start, latency }, isOpen }: { readonly run: MapRun; readonly isOpen: boolean }) {
  const { clock } = usePage();
  const text = useSyncExternalStore(clock.subscribe, () =>
    mapWords.time(isOpen ? Math.max(0, Math.min(clock.time() - start, latency ?? Infinity)) : 0),
  );
  return (
    <p>
      {mapWords.waited} <strong>{text}</strong>
    </p>
  );
}
