/** The page at `#/throughput`: the rates of several protocols under a steady load, beside their cause. */
import type { ReactNode } from 'react';
import { Choice } from '../../../../app/lab/choice.tsx';
import { Conclusion, Fold, LabCard, LabPage, NoFigure } from '../../../../app/lab/lab-page.tsx';
import { replaceAddress } from '../../../../app/routes/history.ts';
import { useRoute } from '../../../../app/routes/use-route.ts';
import { LinkButton } from '../../../../app/widgets/button.tsx';
import { Loading } from '../../../../app/widgets/loading.tsx';
import { show } from '../../../../core/scenario/problem.ts';
import { axisNames, usualSteps } from '../../model/steady/load.ts';
import type { Point } from '../../model/steady/point.ts';
import { compareWords, valueText } from '../../text/compare.ts';
import { answerWords, loadWords, steadyWords } from '../../text/steady.ts';
import { entry, steadyEntry } from '../entry.tsx';
import { ProtocolChoice } from '../protocol-choice.tsx';
import { Chart } from './chart.tsx';
import { Connections } from './connections.tsx';
import { OpenedRun } from './opened.tsx';
import { type Address, formatHash, loadOf, route, stepParams, stepsOf } from './route.ts';
import { type Points, usePoints } from './use-points.ts';

const UPLINKS = [10, 25, 100];
const REQUEST_SIZES = [10_000, 50_000, 100_000];

export function SteadyPage(): ReactNode {
  const { value, problem: unread } = useRoute(route);
  const { run, ...address } = value;
  const { by: axis = 'replicas' } = address;
  const load = loadOf(address);
  const loads = stepsOf(address).map((step) => ({ ...load, [axis]: step }));
  // An address that cannot be read runs nothing in its place.
  const measured = usePoints({ ids: address.protocols }, unread === null ? loads : []);
  const { protocols, points, isBusy, isStopped } = measured;
  const opened = points.find((point) => point.protocol.id === run && point.load[axis] === load[axis]);
  if (opened) {
    const series = protocols.indexOf(opened.protocol.id);
    return <OpenedRun key={formatHash(value)} point={opened} series={series} back={formatHash(address)} />;
  }
  const isMissing = run !== undefined && !isBusy && !isStopped;
  const missing = isMissing ? `expected a protocol of the chart, found ${show(run)}, at "run"` : null;
  const problem = unread ?? measured.problem ?? missing;
  const answer = problem === null ? answerWords(points, axis) : compareWords.nothing;
  return (
    <LabPage
      entry={{ ...steadyEntry, title: steadyWords.titles[axis], says: loadWords(load, axis) }}
      control={
        <Choice
          label={steadyWords.axis}
          value={axis}
          options={axisNames}
          textOf={(name) => steadyWords.axes[name]}
          onChange={(by) => location.assign(formatHash({ ...address, by, n: undefined, clients: undefined }))}
        />
      }
      controlParam={['by', stepParams[axis], 'run']}
      controls={<Controls address={address} measured={measured} />}
      conclusion={
        <Conclusion
          says={isBusy || isStopped ? <Progress measured={measured} /> : <b>{answer}</b>}
          isBusy={isBusy}
        />
      }
      details={
        <Fold title={compareWords.how}>
          {steadyWords.reasons.map((reason) => (
            <p key={reason}>{reason}</p>
          ))}
        </Fold>
      }
    >
      {problem === null ? (
        <Figure address={address} measured={measured} />
      ) : (
        <NoFigure problem={compareWords.refused(problem)} />
      )}
    </LabPage>
  );
}

interface PartProps {
  readonly address: Address;
  readonly measured: Points;
}

/** It stays in the answer's line, so the chart does not move when it is complete. */
function Progress({ measured }: Pick<PartProps, 'measured'>): ReactNode {
  const { points, total, isStopped, toggle } = measured;
  return (
    <>
      {isStopped ? compareWords.stopped : compareWords.running}{' '}
      {/* A screen reader would repeat the whole answer for each point. */}
      {total > 0 && <span aria-hidden>{`${points.length} of ${total} runs are done.`}</span>}{' '}
      <LinkButton onClick={toggle}>{isStopped ? 'Continue' : 'Stop'}</LinkButton>
    </>
  );
}

function Figure({ address, measured: { protocols, points, isBusy } }: PartProps): ReactNode {
  const { by: axis = 'replicas' } = address;
  const param = stepParams[axis];
  const steps = stepsOf(address);
  const pointsAt = (step: number | undefined) => points.filter(({ load }) => load[axis] === step);
  const isComplete = (step: number): boolean => pointsAt(step).length === protocols.length;
  // Until the visitor selects a step, the connections follow the chart as it grows.
  const selected =
    address[param] ?? steps.findLast((step) => points.length > 0 && isComplete(step)) ?? steps[0];
  const linkTo = ({ protocol, load }: Point): string =>
    formatHash({ ...address, [param]: load[axis], run: protocol.id });
  const chart = { axis, steps, selected, protocols, points, linkTo };
  return (
    <div className="lab-row steady" aria-busy={isBusy}>
      <div className="lab-panel flex-column">
        <Chart measure="rate" {...chart} />
        {axis === 'clients' && <Chart measure="latency" {...chart} />}
      </div>
      <LabCard
        title={steadyWords.busy}
        controls={
          <Choice
            label={steadyWords.axes[axis]}
            value={selected}
            options={steps}
            onChange={(step) => replaceAddress(formatHash({ ...address, [param]: step }))}
          />
        }
      >
        {pointsAt(selected).length === 0 ? (
          isBusy && <Loading />
        ) : (
          <Connections protocols={protocols} points={pointsAt(selected)} linkTo={linkTo} />
        )}
      </LabCard>
    </div>
  );
}

/** Each setting changes the address. */
function Controls({ address, measured: { offer, protocols } }: PartProps): ReactNode {
  const load = loadOf(address);
  const fixed = address.by === 'clients' ? 'replicas' : 'clients';
  const change = (changes: Address): void => location.assign(formatHash({ ...address, ...changes }));
  return (
    <>
      <ProtocolChoice
        protocols={protocols}
        offered={offer?.all ?? []}
        onChange={(ids) => change({ protocols: [...ids] })}
      />
      <Choice
        label={steadyWords.axes[fixed]}
        value={load[fixed]}
        options={usualSteps[fixed]}
        onChange={(step) => change({ [stepParams[fixed]]: step })}
      />
      <Choice
        label={steadyWords.uplink}
        value={load.uplinkMbps}
        options={UPLINKS}
        textOf={(uplink) => `${uplink} Mbit/s`}
        isSegmented
        onChange={(uplink) => change({ uplink })}
      />
      <Choice
        label={steadyWords.size}
        value={load.requestBytes}
        options={REQUEST_SIZES}
        textOf={(bytes) => valueText('bytes', bytes)}
        onChange={(bytes) => change({ bytes })}
      />
      <a href={entry.hash}>{entry.title}</a>
    </>
  );
}
