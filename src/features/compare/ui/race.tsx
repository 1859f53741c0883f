/** The runs below each other under one clock: each with its ring, its numbers and its phases. */
import { scaleLinear } from 'd3';
import { memo, useEffect, useMemo, useState } from 'react';
import { PlaybackBar, type PlayerActions } from '../../../app/player/playback-bar.tsx';
import { usePage } from '../../../app/store/hooks/use-store.ts';
import { useReducedMotion } from '../../../app/store/hooks/use-theme.ts';
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { busiestTime, phasesWithin, type ReplayPhase } from '../model/replay.ts';
import {
  type ComparedRun,
  type CompareResult,
  isRun,
  type MeasureName,
  runsWithLowest,
} from '../model/result.ts';
import { deltaMs, usualScript } from '../model/script.ts';
import {
  besideText,
  compareWords,
  measureName,
  noteWords,
  paperText,
  timeText,
  troubleWords,
} from '../text/compare.ts';
import { Lane } from './lane.tsx';
import { RunNumber } from './number.tsx';
import { Ring } from './ring.tsx';

interface RaceProps {
  readonly results: readonly CompareResult[];
  readonly protocols: readonly string[];
  readonly isBusy: boolean;
}

/** On the wall: one message delay, and a whole race at most. */
const DELAY_MS = 900;
const LONGEST_MS = 15_000;
/** The table in the details has the others. */
const MEASURES = ['latency', 'messages'] as const;

export function Race({ results, protocols, isBusy }: RaceProps) {
  const runs = results.filter(isRun);
  const { script = usualScript } = results[0] ?? {};
  const delay = 1000 * deltaMs[script.network];
  const answered = runs.filter(({ ending }) => ending === 'answered');
  // A run without an answer would squeeze the others.
  const longest = Math.max(
    delay,
    ...(answered.length > 0 ? answered : runs).map(({ span }) => span.to - span.from),
  );
  const end = 1.16 * longest;
  const lanes = useMemo(() => results.map(phasesOf), [results]);
  const max = Math.max(1, ...lanes.flat().map(({ messages }) => messages));
  const { at, isPlaying, actions } = useClock(results, end, delay, lanes);
  const hasPaper = runs.some((run) => paperText(run, 'messages') !== '');
  // Each lane names its own phases, so the bar names the times that they share.
  const ticks = scaleLinear([0, 0.9 * end], [0, 1]).ticks(4);
  return (
    <section
      className="lab-panel compare-race flex-column"
      aria-label={compareWords.clock}
      aria-busy={isBusy}
    >
      <ColourKey results={results} />
      <p className="compare-numbers compare-head muted" aria-hidden="true">
        <span />
        {MEASURES.map((name) => (
          <span key={name} data-measure={name}>
            {measureName(name, script)}{' '}
            {hasPaper && name === 'messages' && <small className="hint">{compareWords.besidePaper}</small>}
          </span>
        ))}
        <span>{compareWords.now}</span>
      </p>
      {results.map((result, index) => (
        <section key={result.protocol.id} className="compare-row" aria-label={result.protocol.title}>
          <div className="compare-numbers">
            <h3>{result.protocol.title}</h3>
            {isRun(result) && <Numbers run={result} among={results} protocols={protocols} />}
            <span className="small-text">
              {lanes[index]?.find(({ from, to }) => from <= at && at < to)?.type}
            </span>
          </div>
          {isRun(result) && (
            <p className="hint">
              {!result.protocol.toleratesLiars && compareWords.onlyCrashes} {noteWords(result).join(' ')}
            </p>
          )}
          <Track {...{ result, at, end, most: max }} />
        </section>
      ))}
      <PlaybackBar
        actions={actions}
        isPlaying={isPlaying}
        position={at}
        end={end}
        phases={ticks.map((from) => ({ name: from === 0 ? 'Start' : timeText(from), from }))}
        knots={[0, end].map((time) => ({ position: time, place: time }))}
        valueText={timeText(at)}
      />
    </section>
  );
}

function phasesOf(result: CompareResult): readonly ReplayPhase[] {
  return isRun(result) && result.replay ? phasesWithin(result.replay, result.span) : [];
}

/** Elsewhere a colour is a value, so the race names each colour that it uses. */
const ColourKey = memo(function ColourKey({ results }: Pick<RaceProps, 'results'>) {
  const used = new Set<string>(
    results
      .filter(isRun)
      .flatMap((run) =>
        phasesOf(run).flatMap(({ parts }) => parts.map(([type]) => run.replay?.hues[type] ?? 'neutral')),
      ),
  );
  return (
    <header className="compare-key flex-row">
      <h2>{compareWords.bars}</h2>
      {Object.entries(compareWords.hues(results[0]?.script.fault ?? 'none')).map(
        ([hue, name]) =>
          used.has(hue) && (
            <span key={hue} className={`hue-${hue}`}>
              {name}
            </span>
          ),
      )}
    </header>
  );
});

interface TrackProps {
  readonly result: CompareResult;
  readonly at: number;
  readonly end: number;
  readonly most: number;
}

function Track({ result, at, end, most }: TrackProps) {
  const trouble = troubleWords(result);
  if (!isRun(result) || result.replay === null) return <p className="compare-track">{trouble}</p>;
  const { replay } = result;
  return (
    <>
      <Ring run={result} replay={replay} at={at} />
      <div className="compare-track" style={{ '--at': at / end }}>
        <Lane run={result} replay={replay} end={end} most={most} />
        {trouble !== null && <p>{trouble}</p>}
      </div>
    </>
  );
}

function Numbers({
  run,
  among,
  protocols,
}: Pick<RaceProps, 'protocols'> & { run: ComparedRun; among: readonly CompareResult[] }) {
  const isBest = (name: MeasureName): boolean => runsWithLowest(among, name).includes(run);
  return MEASURES.map((name) => (
    <span key={name} data-measure={name}>
      <RunNumber run={run} name={name} protocols={protocols} isBest={isBest(name)} />{' '}
      <small className="hint">{besideText(run, name)}</small>
    </span>
  ));
}

/**
 * The one clock of all runs. It plays once when new results come, unless motion is unwanted.
 * @param still where the clock stands if it does not play
 */
function useClock(results: unknown, end: TimeUs, delay: TimeUs, lanes: readonly (readonly ReplayPhase[])[]) {
  const { loop } = usePage();
  const isStill = useReducedMotion();
  const opening = { results, at: isStill ? Math.min(end, busiestTime(lanes[0] ?? [])) : 0, plays: !isStill };
  const [clock, set] = useState(opening);
  if (clock.results !== results) set(opening);
  const isPlaying = clock.plays && clock.at < end;
  useEffect(() => {
    if (!isPlaying) return;
    const speed = Math.max(delay / DELAY_MS, end / LONGEST_MS);
    let before: number | undefined;
    return loop.run((now) => {
      const step = speed * (now - (before ?? now));
      before = now;
      set((last) => ({ ...last, at: Math.min(end, last.at + step) }));
      return true;
    });
  }, [loop, isPlaying, end, delay]);
  const go = (to: TimeUs, plays = false): void => set({ results, at: Math.max(0, Math.min(end, to)), plays });
  // A step ends where any lane begins a phase.
  const step = (back: boolean): void => {
    const starts = lanes.flat().map(({ from }) => from);
    if (back) go(Math.max(0, ...starts.filter((time) => time < clock.at)));
    else go(Math.min(end, ...starts.filter((time) => time > clock.at)));
  };
  const actions: PlayerActions = {
    play: () => go(clock.at < end ? clock.at : 0, true),
    pause: () => go(clock.at),
    replay: () => go(0, true),
    step,
    seek: (to) => go(to),
  };
  return { at: clock.at, isPlaying, actions };
}
