/** An assigned round after the teacher has graded it: the student's answers beside the right ones. */

import { useEffect, useState } from 'react';
import { FileButton } from '../../../app/widgets/fields/file-button.tsx';
import { limits } from '../../../core/scenario/limits.ts';
import { wholeSentence } from '../../../core/text/names.ts';
import { parseHandIn } from '../../course/challenges/model/hand-in.ts';
import { NameField } from '../../course/challenges/ui/name-form.tsx';
import { player } from '../../course/challenges/ui/student.ts';
import { Frame, NotOpen } from '../../course/frame/ui/frame.tsx';
import { type AssignedRound, readAnswers, requestFor } from '../model/assigned.ts';
import { mayReview } from '../model/review.ts';
import type { PracticeRound } from '../model/round.ts';
import { RoundHead } from './parts.tsx';
import { noteRule } from './progress.ts';
import { Round } from './round.tsx';
import { OVERVIEW, practiceRoute } from './route.ts';
import { savedAnswers } from './saved-answers.ts';
import { useRound } from './use-round.ts';
import '../../course/challenges/ui/challenge.css';

interface Student {
  readonly name: string;
  /** From the student's file. Without it, the answers that this browser has saved are shown. */
  readonly turns?: readonly string[];
}

interface ReviewProps {
  readonly assigned: AssignedRound;
  readonly codes: string;
}

export function Review({ assigned, codes }: ReviewProps) {
  const [student, setStudent] = useState<Student | null>(null);
  if (student === null) return <StudentForm assigned={assigned} codes={codes} onOpen={setStudent} />;
  return <StudentReview assigned={assigned} student={student} />;
}

function StudentForm({ assigned, codes, onOpen }: ReviewProps & { onOpen(student: Student): void }) {
  const [name, setName] = useState(player.name);
  const [problem, setProblem] = useState('');
  const open = (student: Student): void => {
    if (mayReview(codes, assigned, student.name)) onOpen(student);
    else setProblem(`Your teacher has graded no answers of “${student.name}”. Check the spelling.`);
  };
  const openFile = async (file: File): Promise<void> => {
    const read = parseHandIn(await file.slice(0, limits.scenarioCharacters).text());
    if (!read.ok) setProblem(wholeSentence(read.problem));
    else if (read.value.handIn.challenge === assigned.id && read.value.handIn.keyHash === assigned.keyHash)
      open(read.value.handIn);
    else setProblem('This submission is for another assignment.');
  };
  return (
    <Frame
      navPage="learn"
      here={assigned.title}
      up={OVERVIEW}
      aside={null}
      head={
        <RoundHead title="Review your round">
          Your teacher has released the answers of “{assigned.title}”.
        </RoundHead>
      }
      buttons={[]}
      busy={false}
      hasRun={false}
    >
      <form
        className="challenge-name"
        aria-label="Whose round"
        data-in-view
        onSubmit={(submit) => {
          submit.preventDefault();
          open({ name: name.trim() });
        }}
      >
        <p>
          Type the name or id that you played with. If you played in another browser or on a course site, open
          your submission, or else you will make the decisions again.
        </p>
        <NameField name={name} onChange={setName} />
        {problem !== '' && (
          <p className="problem" role="alert">
            {problem}
          </p>
        )}
        <div>
          <button type="submit" className="button large primary">
            Review
          </button>
          <FileButton look="large" label="Open a submission" aria-label="Your submission" onPick={openFile} />
        </div>
      </form>
    </Frame>
  );
}

interface StudentReviewProps {
  readonly assigned: AssignedRound;
  readonly student: Student;
}

function StudentReview({ assigned, student }: StudentReviewProps) {
  const { value: round, problem } = useRound(requestFor(assigned, student.name));
  if (round === null) return <NotOpen navPage="learn" what="round" problem={problem} />;
  return <JudgedRound assigned={assigned} student={student} round={round} />;
}

/** Decisions without an answer are asked again, and judged at once. */
function JudgedRound({ assigned, student, round }: StudentReviewProps & { readonly round: PracticeRound }) {
  const { name, turns } = student;
  const { protocol, role, title } = assigned;
  const [answers, setAnswers] = useState(() =>
    turns === undefined ? savedAnswers(assigned, name, round) : readAnswers(round, turns),
  );
  useEffect(() => {
    if (answers.length < round.decisions.length) return;
    for (const [at, { rule, key }] of round.decisions.entries()) noteRule(rule.id, answers[at] === key);
  }, [answers, round]);
  return (
    <Round
      round={round}
      here={`${title}, for ${name.slice(0, 40)}`}
      answers={answers}
      onAnswer={(choice) => setAnswers([...answers, choice])}
      onwards={{ label: 'Practise more', act: () => location.assign(practiceRoute.hash({ protocol, role })) }}
    />
  );
}
