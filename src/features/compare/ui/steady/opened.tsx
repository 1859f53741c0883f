/** The run behind a point. Beside it, the playhead moves across the busy times of its connections. */
import type { ReactNode } from 'react';
import { Conclusion, LabCard, LabPage } from '../../../../app/lab/lab-page.tsx';
import { Picture } from '../../../../app/picture/picture.tsx';
import { Player } from '../../../../app/player/player.tsx';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import type { Point } from '../../model/steady/point.ts';
import { limitWords, outcomeWords, runTitle, steadyWords } from '../../text/steady.ts';
import { steadyEntry } from '../entry.tsx';
import { BusyRows, TimeAxis } from './connections.tsx';

interface OpenedProps {
  readonly point: Point;
  /** The number of its line in the chart. */
  readonly series: number;
  /** The address of the chart. */
  readonly back: string;
}

export function OpenedRun({ point, series, back }: OpenedProps): ReactNode {
  const { span, cursors } = point.activity;
  const now = useUi(({ landed }) => landed?.at ?? span.from);
  // A run that failed opens at the moment of its failure.
  const at = point.outcome === 'steady' ? cursors.from : cursors.to;
  // Without phases of its own, the player would first simulate the whole run to find some.
  const phases = [{ name: steadyWords.start, from: cursors.from }];
  return (
    <LabPage
      entry={{ ...steadyEntry, title: runTitle(point) }}
      link={<a href={back}>{steadyWords.back}</a>}
      conclusion={
        <Conclusion says={<b>{limitWords(point)}</b>} isBroken={point.outcome === 'broken'}>
          <p>{outcomeWords(point)}</p>
        </Conclusion>
      }
    >
      <div className="lab-row steady-opened">
        <div className="lab-panel flex-column">
          <Player
            source={{ kind: 'json', value: point.session }}
            at={at}
            from={cursors.from}
            to={cursors.to}
            phases={phases}
          >
            <Picture board={false} />
          </Player>
        </div>
        <LabCard title={steadyWords.busy}>
          <div className="steady-runs flex-column" data-series={series}>
            <BusyRows point={point} span={span} now={now} />
            <TimeAxis length={span.to - span.from} />
          </div>
        </LabCard>
      </div>
    </LabPage>
  );
}
