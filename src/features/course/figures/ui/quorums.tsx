/** The figure Quorums: the worst case for safety, the worst case for liveness, and their two inequalities. */
import type { ReactNode, SVGProps } from 'react';
import { starOutline } from '../../../../app/widgets/geometry/outlines.ts';
import { LIVE_TEXT } from '../../../../app/widgets/live-text.ts';
import {
  forkScenario,
  judgeQuorums,
  type QuorumValues,
  splitReplicas,
  stallScenario,
} from '../model/quorums.ts';
import {
  type AdjustableProps,
  Drawing,
  type DrawingBox,
  FigureRow,
  Outcome,
  type RunFigureProps,
  Slider,
  useParts,
  WatchButton,
} from './parts.tsx';

export function Quorums({ onWatch, isInLesson, isChanged, ...controls }: RunFigureProps<QuorumValues>) {
  const { values } = controls;
  const { n, f } = values;
  const { isSolvable } = judgeQuorums(values);
  const bound = useParts()('bound');
  return (
    <div className="fig-quorums flex-column">
      <WorstCases values={values} onWatch={onWatch} />
      <FigureRow title="Try other sizes">
        <div className="fig-controls flex-line">
          <Slider name="n" label="replicas n" {...controls} />
          <Slider name="f" label="liars f" {...controls} />
          <Slider name="q" label="quorum q" {...controls} />
        </div>
        <p className="fig-bound" {...bound}>
          {!isSolvable && (!isInLesson || isChanged)
            ? `No quorum size works for n = ${n} and f = ${f}.`
            : (!isInLesson || bound['aria-current']) && (
                <>
                  Both can hold only if <var>n ≥ 3f + 1</var>.
                </>
              )}
        </p>
      </FigureRow>
    </div>
  );
}

/** For a learner who is still to find the rule. It has no formulas, and the number of liars is given. */
export function PlainQuorums(controls: AdjustableProps<QuorumValues>): ReactNode {
  const { values } = controls;
  const { isSafe, isLive } = judgeQuorums(values);
  return (
    <div className="fig-quorums flex-column">
      <ForkRow values={values}>
        <Outcome part="safety" holds={isSafe} words={['No fork', 'A fork']} reason="if liars vote twice" />
      </ForkRow>
      <StallRow values={values}>
        <Outcome
          part="liveness"
          holds={isLive}
          words={['The bank pays', 'The bank stops']}
          reason="if liars do not vote"
        />
      </StallRow>
      <div className="fig-controls flex-line">
        <Slider name="n" label="replicas" {...controls} />
        <Slider name="q" label="quorum" {...controls} />
      </div>
      <p className="visually-hidden" {...LIVE_TEXT}>
        {`Liars ${isSafe ? 'cannot' : 'can'} cause a fork, and ${isLive ? 'cannot' : 'can'} stop the bank.`}
      </p>
    </div>
  );
}

interface AttackRowProps {
  readonly values: QuorumValues;
  /** The outcome of the attack. */
  readonly children: ReactNode;
}

function ForkRow({ values, children }: AttackRowProps): ReactNode {
  const { n, q } = values;
  return (
    <FigureRow title="What if the liars vote for both values?">
      <Drawing label={`Two quorums of ${q} among ${n} replicas: ${overlapText(values)}`}>
        {(box) => <TwoQuorums values={values} row={layOutRow(box, n)} />}
      </Drawing>
      {children}
    </FigureRow>
  );
}

function StallRow({ values, children }: AttackRowProps): ReactNode {
  const { n, q } = values;
  const { answering } = judgeQuorums(values);
  return (
    <FigureRow title="What if the liars stay silent?">
      <Drawing label={`${answering} replicas answer, and a quorum needs ${q}`}>
        {(box) => <SilentLiars values={values} row={layOutRow(box, n)} />}
      </Drawing>
      {children}
    </FigureRow>
  );
}

function WorstCases({
  values,
  onWatch,
}: Pick<RunFigureProps<QuorumValues>, 'values' | 'onWatch'>): ReactNode {
  const { n, f, q } = values;
  const { answering, isSafe, isLive } = judgeQuorums(values);
  const overlap = String(2 * q - n).replace('-', '−');
  const safety = isSafe ? `and ${overlap} > ${f}` : `but ${overlap} ≤ ${f}`;
  const liveness = isLive ? `and ${q} ≤ ${answering}` : `but ${q} > ${answering}`;
  return (
    <>
      <ForkRow values={values}>
        <Outcome
          part="safety"
          holds={isSafe}
          reason={
            <>
              We need <var>2q − n &gt; f</var>, {safety}.
            </>
          }
        >
          <WatchButton
            label={isSafe ? 'Watch the lie fail' : 'Watch this fork'}
            onClick={() => onWatch(forkScenario(values))}
          />
        </Outcome>
      </ForkRow>
      <StallRow values={values}>
        <Outcome
          part="liveness"
          holds={isLive}
          reason={
            <>
              We need <var>q ≤ n − f</var>, {liveness}.
            </>
          }
        >
          <WatchButton
            label={isLive ? 'Watch it decide' : 'Watch this stall'}
            onClick={() => onWatch(stallScenario(values))}
          />
        </Outcome>
      </StallRow>
      <p className="visually-hidden" {...LIVE_TEXT}>
        {`A quorum of ${q} among ${n} is ${isSafe ? 'safe' : 'unsafe'} and ${isLive ? 'live' : 'not live'}.`}
      </p>
    </>
  );
}

function overlapText(values: QuorumValues): string {
  const { shared, isSafe } = judgeQuorums(values);
  if (shared === 0) return 'no replica is in both quorums';
  const honest = shared - values.f;
  if (!isSafe) return `${shared === 1 ? 'only a liar is' : 'only liars are'} in both quorums`;
  return `${shared} replicas are in both, and ${honest} of them ${honest === 1 ? 'is' : 'are'} honest`;
}

/** A row of n places, with a line of text above it and one below. */
function layOutRow({ width, height, em }: DrawingBox, n: number) {
  const cell = Math.min((width - 4) / n, 7.5 * em);
  const half = Math.max(12, Math.min(height / 2 - 1.5 * em, 0.75 * cell, 3.6 * em));
  const [y, radius] = [height / 2, Math.min(0.39 * cell, Math.max(11, 0.64 * half))];
  const x = (place: number): number => width / 2 + (place - n / 2) * cell;
  /** The outline around some places. Two of them are shifted up and down, so that both can be seen. */
  const around = (first: number, count: number, shift: number) => ({
    x: x(first),
    y: y + half * (shift / 10 - 0.9),
    width: count * cell,
    height: 1.8 * half,
    rx: Math.min(0.7 * half, 0.4 * cell),
  });
  return { x, y, radius, around, above: y - half - 0.7 * em, below: y + half + 0.8 * em };
}

interface RowProps {
  readonly values: QuorumValues;
  readonly row: ReturnType<typeof layOutRow>;
}

function TwoQuorums({ values, row }: RowProps) {
  const { n, q } = values;
  const { a, liars, b } = splitReplicas(values);
  const { shared } = judgeQuorums(values);
  const parts = useParts();
  return (
    <>
      <g data-colour="valueA" {...parts('first quorum')}>
        <rect className="fig-set" {...row.around(0, q, -1)} />
        <text x={row.x(0.1)} y={row.above}>
          a quorum for A
        </text>
      </g>
      <g data-colour="valueB" {...parts('second quorum')}>
        <rect className="fig-set" {...row.around(n - q, q, 1)} />
        <text x={row.x(n - 0.1)} y={row.above} textAnchor="end">
          a quorum for B
        </text>
      </g>
      <g {...parts('overlap')}>
        <rect className="fig-overlap" fill="none" {...row.around(n - q, shared, 0)} />
        <text x={row.x(n / 2)} y={row.below} textAnchor="middle">
          {overlapText(values)}
        </text>
      </g>
      {[...a, ...liars, ...b].map((id, place) => {
        const [inFirst, inSecond, isLiar] = [place < q, place >= n - q, liars.includes(id)];
        const memberships = [
          inFirst && 'first quorum',
          inSecond && 'second quorum',
          inFirst && inSecond && 'overlap',
          isLiar ? 'liars' : inFirst && inSecond && 'honest',
        ] as const;
        const colour = a.includes(id) ? 'valueA' : 'valueB';
        const marks = parts(...memberships.filter((part) => part !== false));
        return (
          <Replica
            key={id}
            vote={a.includes(id) ? 'A' : 'B'}
            {...{ row, place, isLiar }}
            data-colour={colour}
            {...marks}
          />
        );
      })}
    </>
  );
}

function SilentLiars({ values, row }: RowProps) {
  const { n, f, q } = values;
  const { answering, isLive } = judgeQuorums(values);
  const parts = useParts();
  return (
    <>
      <g data-colour="valueA" {...parts('answering')}>
        <rect className={isLive ? 'fig-set' : 'fig-set is-absent'} {...row.around(0, q, 0)} />
        <text x={row.x(0.1)} y={row.above}>
          {isLive ? 'a quorum without the liars' : 'a quorum must wait for a liar'}
        </text>
        <text x={row.x(answering / 2)} y={row.below} textAnchor="middle">
          {answering} honest
        </text>
      </g>
      <g {...parts('silent')}>
        <text x={row.x(f > 1 ? n - f / 2 : n - 0.1)} y={row.below} textAnchor={f > 1 ? 'middle' : 'end'}>
          {f} silent
        </text>
      </g>
      {[...Array(n).keys()].map((id) =>
        id < answering ? (
          <Replica key={id} vote="A" row={row} place={id} data-colour="valueA" {...parts('answering')} />
        ) : (
          <Replica key={id} row={row} place={id} isLiar {...parts('silent')} />
        ),
      )}
    </>
  );
}

interface ReplicaProps extends SVGProps<SVGGElement>, Pick<RowProps, 'row'> {
  /** The value for which an honest replica votes. Replicas have no names, because any of them may lie. */
  readonly vote?: string;
  readonly place: number;
  readonly isLiar?: boolean;
}

function Replica({ vote, place, row, isLiar = false, ...attributes }: ReplicaProps) {
  return (
    <g
      className="fig-replica"
      textAnchor="middle"
      transform={`translate(${row.x(place + 0.5)} ${row.y})`}
      {...attributes}
    >
      {isLiar ? <path d={starOutline(row.radius)} /> : <circle r={row.radius} />}
      <text>{isLiar ? 'liar' : vote}</text>
    </g>
  );
}
