/** One measure of the chosen protocols over the number of replicas. Each point opens its run. */
import { scaleLinear } from 'd3';
import { useRef } from 'react';
import { Choice } from '../../../app/lab/choice.tsx';
import { replaceAddress } from '../../../app/routes/history.ts';
import { Axes } from '../../../app/widgets/axes.tsx';
import { useSize } from '../../../app/widgets/use-size.ts';
import { type ComparedRun, competes, isRun, type MeasureName, measureNames } from '../model/result.ts';
import { compareWords, measureName, valueText } from '../text/compare.ts';
import { overtakingWords } from '../text/conclusion.ts';
import { createLink } from './number.tsx';
import { type CompareParams, hashOfShown } from './route.ts';
import { useResults } from './use-results.ts';

/** Small sizes stand closer, because most lines cross there. */
const SIZES = [4, 5, 7, 10, 13, 16];

/** In px. The names stand on the right. */
const [HEIGHT, LEFT, RIGHT, BELOW, LINE] = [300, 60, 100, 42, 16];

export function Growth(shown: CompareParams) {
  const { protocols, script, measure: name = 'messages' } = shown;
  const scripts = SIZES.map((replicas) => ({ ...script, replicas }));
  const { results, loading, progress } = useResults(protocols, scripts, { replays: false, probes: false });
  const runs = loading ? [] : results.filter(isRun).filter(competes);
  const series = protocols
    .map((id) => runs.filter(({ protocol }) => protocol.id === id))
    .filter(({ length }) => length > 0);
  return (
    <div className="compare-growth flex-column" aria-busy={loading}>
      <Choice
        isSegmented
        label={compareWords.measure}
        value={name}
        options={measureNames}
        textOf={(measure) => measureName(measure, script)}
        onChange={(measure) => replaceAddress(hashOfShown({ ...shown, measure }))}
      />
      <p>{loading ? `${progress} …` : overtakingWords(series, name).join(' ')}</p>
      <Plot series={series} name={name} protocols={protocols} />
    </div>
  );
}

interface PlotProps {
  readonly series: readonly (readonly ComparedRun[])[];
  readonly name: MeasureName;
  readonly protocols: readonly string[];
}

function Plot({ series, name, protocols }: PlotProps) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const amountOf = (run: ComparedRun | undefined): number => run?.measures[name].value ?? 0;
  const x = scaleLinear([Math.min(...SIZES) - 1, Math.max(...SIZES)], [LEFT, width - RIGHT]);
  const y = scaleLinear([0, Math.max(1, ...series.flat().map(amountOf))], [HEIGHT - BELOW, 12]).nice();
  const rising = series.toSorted((a, b) => amountOf(a.at(-1)) - amountOf(b.at(-1)));
  let free = HEIGHT;
  return (
    <div ref={box}>
      {/* biome-ignore lint/a11y/useSemanticElements: a drawing with links is a group, and no fieldset. */}
      <svg width={width} height={HEIGHT} role="group" aria-label={compareWords.measures[name]}>
        <Axes
          x={{ scale: x, ticks: SIZES, label: String }}
          y={{ scale: y, ticks: 4, label: (tick) => (Number.isInteger(tick) ? valueText(name, tick) : null) }}
          xName={compareWords.size}
        />
        {rising.map((runs) => {
          const { id, title } = runs[0]?.protocol ?? { id: '' };
          const points = runs.map((run) => [x(run.script.replicas), y(amountOf(run))] as const);
          free = Math.min(free - LINE, y(amountOf(runs.at(-1))));
          return (
            <g key={id} className={`compare-line is-${protocols.indexOf(id)}`}>
              <path d={`M${points.join('L')}`} />
              <text x={width - RIGHT + 10} y={free + 4}>
                {title}
              </text>
              {runs.map((run, index) => (
                <a key={run.script.replicas} {...createLink({ run, name, protocols })}>
                  <title>{valueText(name, amountOf(run))}</title>
                  <circle cx={points[index]?.[0]} cy={points[index]?.[1]} r={5} />
                </a>
              ))}
            </g>
          );
        })}
      </svg>
    </div>
  );
}
