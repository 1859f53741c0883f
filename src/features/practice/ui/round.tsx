/** Leads through a round: its decisions in turn, a refuting run on request, and then the whole run. */
import { useState } from 'react';
import { type Press, Progress } from '../../course/frame/ui/frame.tsx';
import type { CourseLink } from '../../course/path/ui/linked.ts';
import type { PracticeDecision, PracticeRound } from '../model/round.ts';
import { DecisionStep } from './decision.tsx';
import { OVERVIEW } from './route.ts';
import { Refutation, WholeRun } from './runs.tsx';
import './round.css';

interface RoundProps {
  readonly round: PracticeRound;
  readonly here: string;
  readonly up?: CourseLink;
  /** The index of each choice that was made. An answer is final. */
  readonly answers: readonly number[];
  readonly onAnswer?: (choice: number, decision: PracticeDecision) => void;
  /** The decision to open with. The default is the first without an answer. */
  readonly startAt?: number;
  readonly onGo?: (at: number) => void;
  /** No answer is judged. The caller takes over after the last one. */
  readonly hidesKeys?: boolean;
  /** The main button below the whole run. */
  readonly onwards: Press;
}

export function Round(props: RoundProps) {
  const { round, here, up = OVERVIEW, answers, onAnswer, hidesKeys, onwards } = props;
  const [at, setAt] = useState(props.startAt ?? answers.length);
  const goTo = (to: number): void => {
    setAt(to);
    props.onGo?.(to);
  };
  const [isRefuting, setRefuting] = useState(false);
  const { decisions } = round;
  const [decision, answer] = [decisions[at], answers[at]];
  const progress = <Progress shares={decisions.map((_, index) => Number(index <= at))} />;
  const frame = { navPage: 'learn', here, up, aside: null, progress, ignoresDoubleClick: true } as const;
  if (decision === undefined) return <WholeRun {...{ frame, round, answers, onwards }} onGo={goTo} />;
  const run = decision.choices[answer ?? -1]?.refutation;
  if (isRefuting && run) return <Refutation frame={frame} run={run} onClose={() => setRefuting(false)} />;
  return (
    <DecisionStep
      key={at}
      {...{ frame, decision, answer, at }}
      count={decisions.length}
      hidesKey={hidesKeys === true}
      onAnswer={(choice) => {
        onAnswer?.(choice, decision);
        if (hidesKeys) goTo(at + 1);
      }}
      onGo={goTo}
      onRefute={() => setRefuting(true)}
    />
  );
}
