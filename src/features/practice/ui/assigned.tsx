/**
 * A round that a teacher assigned: the student's name, the decisions and the hand-in. It shows no key and no
 * score, which wait for the teacher's link to the review.
 */

import { useState } from 'react';
import { Button } from '../../../app/widgets/button.tsx';
import { withKeys } from '../../../app/widgets/keyed.ts';
import type { HandIn } from '../../course/challenges/model/hand-in.ts';
import { copyHandIn, saveHandIn } from '../../course/challenges/ui/hand-in-form.tsx';
import { NameForm } from '../../course/challenges/ui/name-form.tsx';
import { player } from '../../course/challenges/ui/student.ts';
import { Frame, NotOpen } from '../../course/frame/ui/frame.tsx';
import { useSaveState } from '../../course/path/ui/course-site.ts';
import { type AssignedRound, createRoundHandIn, requestFor } from '../model/assigned.ts';
import { RoundHead } from './parts.tsx';
import { Round } from './round.tsx';
import { OVERVIEW, practiceRoute } from './route.ts';
import { saveAnswers, savedAnswers } from './saved-answers.ts';
import { useRound } from './use-round.ts';
import '../../course/challenges/ui/challenge.css';

export function Assigned({ assigned }: { readonly assigned: AssignedRound }) {
  const [name, setName] = useState(player.name.trim());
  if (name !== '') return <StudentRound assigned={assigned} name={name} />;
  const answer = (typed: string | null) => {
    if (typed === null) return practise(assigned);
    player.name = typed;
    setName(typed.trim());
  };
  return (
    <Frame
      navPage="learn"
      here={assigned.title}
      up={OVERVIEW}
      aside={null}
      head={
        <RoundHead title={assigned.title}>
          You will make six decisions, and you have only one try. The run always continues with the right
          action, whatever you choose. Your teacher will send a link to the right answers after grading.
        </RoundHead>
      }
      buttons={[]}
      busy={false}
      hasRun={false}
    >
      <NameForm hasMoves={false} answer={answer} />
    </Frame>
  );
}

function practise({ protocol, role }: AssignedRound): void {
  location.assign(practiceRoute.hash({ protocol, role }));
}

function StudentRound({ assigned, name }: { readonly assigned: AssignedRound; readonly name: string }) {
  const { value: round, problem } = useRound(requestFor(assigned, name));
  const [, render] = useState({});
  if (round === null) return <NotOpen navPage="learn" what="round" problem={problem} />;
  const answers = savedAnswers(assigned, name, round);
  if (answers.length === round.decisions.length)
    return (
      <HandInStep
        file={createRoundHandIn(assigned, name, round, answers)}
        labels={answers.map((answer, at) => round.decisions[at]?.choices[answer]?.text ?? '')}
      />
    );
  return (
    <Round
      {...{ round, answers }}
      here={`${assigned.title}, for ${name.slice(0, 40)}`}
      hidesKeys
      onAnswer={(choice) => {
        // Another tab may have answered this decision meanwhile.
        if (savedAnswers(assigned, name, round).length === answers.length)
          saveAnswers(assigned, name, round, [...answers, choice]);
        render({});
      }}
      onwards={{ label: 'Practise more', act: () => practise(assigned) }}
    />
  );
}

const NEXT_STEP = {
  saving: 'Your answers are being sent to the course site.',
  saved: 'The course site has your answers.',
  offline: 'Your answers will be sent when the connection is back. You can also hand them in yourself.',
  refused: 'Save the file or copy the link, and send it to your teacher.',
  newer: 'This visit is not saved. Save the file or copy the link, and send it to your teacher.',
  'no-credit': 'This visit does not count. Save the file or copy the link, and send it to your teacher.',
};

interface HandInStepProps {
  readonly file: HandIn;
  readonly labels: readonly string[];
}

function HandInStep({ file, labels }: HandInStepProps) {
  const { name, title, challenge } = file.handIn;
  const siteState = useSaveState(challenge);
  const [said, say] = useState('');
  const save = () => {
    saveHandIn(file);
    say('The file is saved. Send it to your teacher.');
  };
  const copy = async () => say(await copyHandIn(file));
  return (
    <Frame
      navPage="learn"
      here={title}
      up={OVERVIEW}
      aside={null}
      head={
        <RoundHead title="Hand in your answers">
          These are the decisions of <bdi>{name}</bdi>. After grading, your teacher will send a link to the
          right answers. Keep the file, because it opens your review in any browser.
        </RoundHead>
      }
      task={
        <div className="practice-choices">
          <p role="status">{said || NEXT_STEP[siteState ?? 'refused']}</p>
          <Button look="large" onClick={copy}>
            Copy it as a link
          </Button>
        </div>
      }
      ignoresDoubleClick
      buttons={[]}
      main={{ label: 'Save submission', act: save }}
      busy={false}
      hasRun={false}
    >
      <ol className="practice-answers">
        {withKeys(labels, String).map(({ key, item }) => (
          <li key={key}>{item}</li>
        ))}
      </ol>
    </Frame>
  );
}
