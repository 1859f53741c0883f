/**
 * A round that a teacher assigned: the student's name, the decisions, the hand-in, and only then the keys.
 * Each answer is saved like a move of a challenge, so a reload gives no second try.
 */

import { useState } from 'react';
import { Button } from '../../../app/widgets/button.tsx';
import { withKeys } from '../../../app/widgets/keyed.ts';
import type { HandIn } from '../../course/challenges/model/hand-in.ts';
import { seedOfName } from '../../course/challenges/model/seed.ts';
import { challengeProgress, noteGame } from '../../course/challenges/ui/challenge-progress.ts';
import { copyHandIn, LINK_COPIED, saveHandIn } from '../../course/challenges/ui/hand-in-form.tsx';
import { NameForm } from '../../course/challenges/ui/name-form.tsx';
import { player } from '../../course/challenges/ui/student.ts';
import { Frame, NotOpen } from '../../course/frame/ui/frame.tsx';
import { useSaveState } from '../../course/path/ui/course-site.ts';
import { mergeLessonProgress } from '../../course/path/ui/lesson-progress.ts';
import {
  type AssignedRound,
  createRoundHandIn,
  readAnswers,
  requestFor,
  roundDigest,
} from '../model/assigned.ts';
import type { PracticeRound } from '../model/round.ts';
import { RoundHead } from './parts.tsx';
import { noteRule } from './progress.ts';
import { Round } from './round.tsx';
import { OVERVIEW, practiceRoute } from './route.ts';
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
          action, whatever you choose. You can see the right answers after you have submitted yours.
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
  const seed = seedOfName(name, assigned.title);
  const { value: round, problem } = useRound(requestFor(assigned, name));
  const [, render] = useState({});
  const [showsKeys, setShowsKeys] = useState(false);
  if (round === null) return <NotOpen navPage="learn" what="round" problem={problem} />;
  const answers = savedAnswers(round, seed);
  if (answers.length === round.decisions.length && !showsKeys)
    return (
      <HandInStep
        file={createRoundHandIn(assigned, name, round, answers)}
        labels={answers.map((answer, at) => round.decisions[at]?.choices[answer]?.text ?? '')}
        onDone={() => setShowsKeys(true)}
      />
    );
  return (
    <Round
      {...{ round, answers }}
      here={`${assigned.title}, for ${name.slice(0, 40)}`}
      hidesKeys={!showsKeys}
      onAnswer={(choice) => {
        // Another tab may have answered this decision meanwhile.
        if (savedAnswers(round, seed).length === answers.length)
          saveAnswers(assigned, name, round, [...answers, choice]);
        render({});
      }}
      onwards={{ label: 'Practise more', act: () => practise(assigned) }}
    />
  );
}

function savedAnswers(round: PracticeRound, seed: number): readonly number[] {
  const rules = roundDigest(round);
  const saved = challengeProgress().games.findLast(({ game }) => game.seed === seed && game.rules === rules);
  return readAnswers(round, saved?.game.turns ?? []);
}

/** The missed rules and a course site's score would tell the keys, so both wait for the last answer. */
function saveAnswers(
  assigned: AssignedRound,
  name: string,
  round: PracticeRound,
  answers: readonly number[],
): void {
  const file = createRoundHandIn(assigned, name, round, answers);
  const { seed, turns, hints, rules } = file.handIn;
  noteGame(`${assigned.id}-${seed}`, { seed, turns, hints, rules });
  player.site?.take(file, true);
  if (answers.length < round.decisions.length) return;
  for (const [at, { rule, key }] of round.decisions.entries()) {
    const isRight = answers[at] === key;
    noteRule(rule.id, isRight);
    // A package scores a round like a lesson with six questions.
    if (player.site !== null)
      mergeLessonProgress({ [assigned.id]: { [at + 1]: isRight ? 'right' : 'wrong' } });
  }
}

const NEXT_STEP = {
  saving: 'Your answers are being sent to the course site.',
  saved: 'The course site has your answers.',
  offline: 'Your answers will be sent when the connection is back. You can also hand them in yourself.',
  refused: 'Save the file or copy the link. Then you can see the right answers.',
  newer: 'This visit is not saved. Save the file or copy the link to see the right answers.',
  'no-credit':
    'This visit does not change your score. Save the file or copy the link to see the right answers.',
};

interface HandInStepProps {
  readonly file: HandIn;
  readonly labels: readonly string[];
  readonly onDone: () => void;
}

function HandInStep({ file, labels, onDone }: HandInStepProps) {
  const { name, title, challenge } = file.handIn;
  const siteState = useSaveState(challenge);
  const [said, say] = useState('');
  const [isHandedIn, setHandedIn] = useState(false);
  const save = () => {
    saveHandIn(file);
    say('The file is saved. Send it to your teacher.');
    setHandedIn(true);
  };
  const copy = async () => {
    const result = await copyHandIn(file);
    say(result);
    if (result === LINK_COPIED) setHandedIn(true);
  };
  return (
    <Frame
      navPage="learn"
      here={title}
      up={OVERVIEW}
      aside={null}
      head={
        <RoundHead title="Hand in your answers">
          These are the decisions of <bdi>{name}</bdi>.
        </RoundHead>
      }
      task={
        <div className="practice-choices">
          <p role="status">{said || NEXT_STEP[siteState ?? 'refused']}</p>
          <Button look="large" onClick={save}>
            Save submission
          </Button>
          <Button look="large" onClick={copy}>
            Copy it as a link
          </Button>
        </div>
      }
      ignoresDoubleClick
      buttons={[]}
      main={{ label: 'Show the answers', act: isHandedIn || siteState === 'saved' ? onDone : null }}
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
