/**
 * The figures that lessons can show, under the usual load. They draw the usual protocols only up to that of
 * the lesson's run, so that a later one is not given away.
 */
import type { ReactNode } from 'react';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { Loading } from '../../../../app/widgets/loading.tsx';
import { usualLoad, usualSteps } from '../../model/steady/load.ts';
import { loadWords, steadyWords, stepText } from '../../text/steady.ts';
import { sizes } from '../route.ts';
import { Chart } from './chart.tsx';
import { Connections } from './connections.tsx';
import { usePoints } from './use-points.ts';

export function ThroughputFigure(): ReactNode {
  const last = useUi(({ info }) => info?.protocol.id);
  const steps = usualSteps.replicas;
  const loads = steps.map((replicas) => ({ ...usualLoad, replicas }));
  const { protocols, points, isBusy } = usePoints({ last }, loads);
  return (
    <div className="steady-lent flex-column" aria-busy={isBusy} data-figure="Throughput">
      <Chart measure="rate" axis="replicas" steps={steps} protocols={protocols} points={points} />
      <p className="hint">{loadWords(usualLoad, 'replicas')}</p>
    </div>
  );
}

/** With as many replicas as the lesson's run has, within the sizes of the lab. */
export function ConnectionsFigure(): ReactNode {
  const last = useUi(({ info }) => info?.protocol.id);
  const size = useUi(({ info }) => info?.replicas ?? usualLoad.replicas);
  const replicas = Math.min(Math.max(size, sizes.min), sizes.max);
  const { protocols, points, isBusy } = usePoints({ last }, [{ ...usualLoad, replicas }]);
  return (
    <div className="steady-lent flex-column" aria-busy={isBusy} data-figure="Busy connections">
      <h2>
        {steadyWords.busy} ({stepText('replicas', replicas)})
      </h2>
      {isBusy ? <Loading /> : <Connections protocols={protocols} points={points} />}
      <p className="hint">{loadWords(usualLoad, 'replicas')}</p>
    </div>
  );
}
