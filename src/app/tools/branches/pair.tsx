/**
 * What two runs side by side show besides their stages: their outcomes, one difference with buttons to the
 * others, and above each stage its name and its guarantees.
 */

import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { formatCount, sentenceCase } from '../../../core/text/names.ts';
import type { BranchDifference } from '../../../session/branches/compare.ts';
import { answeredWords, unplayedWords } from '../../../session/branches/text/beside.ts';
import { divergenceWords, type SideWords } from '../../../session/branches/text/differences.ts';
import { leftOutWords } from '../../../session/branches/text/fault-names.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import { IndicatorFace, useJudgedMoment } from '../../guarantees/indicator.tsx';
import { type JudgedMoment, STATUS_OF } from '../../guarantees/status.ts';
import { useActions, useCursor, useUi } from '../../store/hooks/use-store.ts';
import { branchName, comparedWords, sideWords } from '../../store/playback/branch-names.ts';
import { reachedDifferences, shownDifference } from '../../store/playback/step-differences.ts';
import { selectCursor, type UiState } from '../../store/state/state.ts';
import type { Beside } from '../../store/state/tools.ts';
import { Button, IconButton } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { BackButton } from './back-button.tsx';
import { BesideStage } from './beside-stage.tsx';
import { differingSeats } from './differing.ts';
import { Marks } from './marks.tsx';
import { useBesideFrame } from './other-store.ts';
import { PairHeadline } from './pair-headline.tsx';
import './branches.css';

/** The first difference explains the outcome. A later one is shown only if the user has stepped to it. */
function selectShownDifference(state: UiState): BranchDifference | null {
  if (state.beside?.simulated !== undefined) return null;
  const all = state.beside?.comparison?.differences ?? [];
  const differences = state.beside?.walkedTo === state.displayTime ? all : all.slice(0, 1);
  return shownDifference(differences, { cursor: selectCursor(state), at: state.displayTime });
}

/** @param tellsFuture if false, the outcomes appear only when the open run has ended */
export function PairHead({ tellsFuture }: { readonly tellsFuture: boolean }): ReactNode {
  const named = useNamed();
  const beside = useUi((state) => state.beside);
  const info = useUi((state) => state.info);
  const cursor = useCursor();
  const at = useUi((state) => state.displayTime);
  const shown = useUi(selectShownDifference);
  const isAtChoice = useUi(({ stopped }) => stopped?.kind === 'choice');
  const { walkDifference, standBeside } = useActions();
  if (beside === null || info === null) return null;
  const reached = reachedDifferences(beside.comparison?.differences ?? [], { cursor, at });
  return (
    <section className="pair-head flex-line" aria-label="Two runs compared">
      <div className="pair-sentence">
        <PairHeadline branch={beside.branch} sides={nameSides(beside, info)} tellsFuture={tellsFuture} />
        <p className="hint">
          {shown === null ? named(comparedWords(beside)) : <Difference beside={beside} difference={shown} />}
        </p>
        {isAtChoice && (
          <p className="hint">
            Deliver sends what is selected for the liar. Close the comparison to change it.
          </p>
        )}
        {listOmissions(info, beside).map((sentence) => (
          <p key={sentence} className="hint">
            {named(sentence)}
          </p>
        ))}
      </div>
      <span className="ctl-field flex-inline">
        <IconButton
          icon={ChevronLeft}
          label="Previous difference"
          title="Previous difference (Shift n)"
          aria-disabled={reached === 0}
          onClick={() => void walkDifference(true)}
        />
        <Button
          aria-label="Next difference"
          title="Next difference (n)"
          onClick={() => void walkDifference(false)}
        >
          <span className="pair-word">Next difference</span> <ChevronRight size={16} />
        </Button>
      </span>
      <BackButton onClick={() => void standBeside(null)} />
    </section>
  );
}

function nameSides({ without, info: other }: Beside, info: RunInfo): SideWords {
  if (without) return { here: `With ${without.fault.name}`, there: 'Without it' };
  if (other) return { here: `In ${info.protocol.title}`, there: `In ${other.protocol.title}` };
  return { here: 'Here', there: 'There' };
}

interface DifferenceProps {
  readonly beside: Beside;
  readonly difference: BranchDifference;
}

function Difference({ beside, difference }: DifferenceProps): ReactNode {
  const named = useNamed();
  const index = beside.comparison?.differences.indexOf(difference) ?? 0;
  return (
    <>
      <strong>{index === 0 ? 'First difference' : `Difference ${index + 1}`}:</strong>{' '}
      {named(divergenceWords(difference.what, sideWords(beside)))}
    </>
  );
}

/** What one of the two runs could not play of the other one's commands. */
function listOmissions(info: RunInfo, { info: other, without }: Beside): readonly string[] {
  if (without !== undefined) return [leftOutWords(without.leftOut) ?? []].flat();
  if (other === undefined) return [];
  return [info, other].flatMap(({ unplayed, protocol }) =>
    unplayed ? unplayedWords(unplayed, protocol.title) : [],
  );
}

export function HereTitle(): ReactNode {
  const beside = useUi((state) => state.beside);
  const info = useUi((state) => state.info);
  const moment = useJudgedMoment();
  if (beside === null || info === null) return null;
  return (
    <div className="pair-name flex-line">
      <RunName side="here" beside={beside} info={info} />
      {moment && <Outcome moment={moment} />}
    </div>
  );
}

export function HereMarks(): ReactNode {
  const frame = useUi((state) => state.frame);
  const other = useBesideFrame();
  const isSameProtocol = useUi(({ beside }) => beside?.info === undefined);
  const focus = useUi(selectShownDifference)?.where ?? null;
  if (frame === null || other === null) return null;
  return <Marks frame={frame} differing={differingSeats(frame, other, isSameProtocol)} focus={focus} />;
}

export function OtherStage(): ReactNode {
  const beside = useUi((state) => state.beside);
  const info = useUi((state) => state.info);
  const here = useUi((state) => state.frame);
  const focus = useUi(selectShownDifference)?.where ?? null;
  const frame = useBesideFrame();
  const { switchBranch } = useActions();
  if (beside === null || info === null) return null;
  const { branch, landed, without } = beside;
  const isBranch = info.branches.some(({ id }) => id === branch);
  const name = without ? `Without ${without.fault.name}` : sentenceCase(branchName({ id: branch }));
  return (
    <section className="stages-seat" aria-label={`${name}, for comparison`}>
      <div className="pair-name flex-line">
        <RunName side="there" beside={beside} info={info} />
        {isBranch && <Button onClick={() => void switchBranch(branch)}>Switch to it</Button>}
        {landed && <Outcome moment={{ ...landed, info: beside.info ?? info }} />}
      </div>
      <BesideStage>
        {frame && here && (
          <Marks frame={frame} differing={differingSeats(frame, here, !beside.info)} focus={focus} />
        )}
      </BesideStage>
    </section>
  );
}

interface RunNameProps {
  readonly side: 'here' | 'there';
  readonly beside: Beside;
  readonly info: RunInfo;
}

/** Which fault, protocol or branch a stage shows. */
function RunName({ side, beside, info }: RunNameProps): ReactNode {
  const named = useNamed();
  const isHere = side === 'here';
  if (beside.without !== undefined)
    return (
      <p>
        <strong>{named(isHere ? `With ${beside.without.fault.name}` : 'Without it')}</strong>
      </p>
    );
  const branch = info.branches.find(({ id, current }) => (isHere ? current : id === beside.branch));
  if (branch === undefined) return null;
  const run = beside.info && (isHere ? info : beside.info);
  return (
    <p>
      <strong>{sentenceCase(side)}:</strong>{' '}
      {run ? `${run.protocol.title}, n = ${run.replicas}` : branchName(branch)}{' '}
      {isHere && <span className="tag">open</span>}
      {!run && <span className="hint"> {named(branch.differs)}</span>}
    </p>
  );
}

/** The guarantees of one run, how many messages it has sent, and how many requests it has answered. */
function Outcome({ moment }: { readonly moment: JudgedMoment }): ReactNode {
  const named = useNamed();
  const { sent } = moment.frame;
  return (
    <p className="pair-guarantees flex-line">
      {(['safety', 'liveness'] as const).map((topic) => (
        <span key={topic} className={`flex-inline status-${STATUS_OF[topic](moment).state}`}>
          <IndicatorFace topic={topic} moment={moment} />
        </span>
      ))}
      {sent !== undefined && <strong className="pair-sent">{formatCount(sent, 'message')} sent</strong>}
      <span>{named(answeredWords(moment.frame))}</span>
    </p>
  );
}
