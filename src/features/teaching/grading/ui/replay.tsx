/**
 * One hand-in as its author saw it, turn by turn. It leaves the teacher's own game of the challenge alone.
 */

import type { ReactNode } from 'react';
import { Caption } from '../../../../app/picture/caption.tsx';
import { UnknownAddress } from '../../../../app/routes/unknown-address.ts';
import type { ChallengeState } from '../../../course/challenges/model/challenge-state.ts';
import type { Grade } from '../../../course/challenges/model/grade.ts';
import { scoreWords } from '../../../course/challenges/model/score.ts';
import { challenges } from '../../../course/challenges/ui/built-in.ts';
import { type GameView, scoreWithHints, showGame } from '../../../course/challenges/ui/game.ts';
import { Head } from '../../../course/challenges/ui/head.tsx';
import { GamePicture } from '../../../course/challenges/ui/picture.tsx';
import { Frame, NotOpen } from '../../../course/frame/ui/frame.tsx';
import { usePlay } from '../../../course/frame/ui/use-play.ts';
import { ANSWER_KEYS, HOMEWORK } from '../../../course/path/model/ready-class.ts';
import type { CourseLink } from '../../../course/path/ui/linked.ts';
import { type AssignedRound, readAnswers, requestFor } from '../../../practice/model/assigned.ts';
import { Round } from '../../../practice/ui/round.tsx';
import { useRound } from '../../../practice/ui/use-round.ts';
import { onOneLine } from '../model/reports.ts';
import { GRADE } from './table.tsx';
import '../../../course/challenges/ui/challenge.css';

type Game = Pick<GameView, 'challenge' | 'seed' | 'hints' | 'turns'>;

type ReplayProps = Game & {
  readonly name: string;
  readonly grade: Grade;
};

type RoundReplayProps = Pick<ReplayProps, 'name' | 'turns'> & { readonly assigned: AssignedRound };

export function RoundReplay({ assigned, name, turns }: RoundReplayProps) {
  const { value: round, problem } = useRound(requestFor(assigned, name));
  if (round === null) return <NotOpen navPage="teach" what="submission" problem={problem} />;
  return (
    <Round
      round={round}
      here={`Submission of ${onOneLine(name).slice(0, 40)}`}
      up={{ label: 'Grade submissions', hash: GRADE }}
      answers={readAnswers(round, turns)}
      onwards={{ label: 'All submissions', act: () => location.assign(GRADE) }}
    />
  );
}

export function Replay({ name, grade, ...whole }: ReplayProps): ReactNode {
  return (
    <GameReplay
      whole={whole}
      title={`Submission of ${onOneLine(name).slice(0, 40)}`}
      summary={`${grade.solved ? 'Solved' : 'Not solved'}: ${grade.because}.`}
      exit={{ label: 'All submissions', hash: GRADE }}
    />
  );
}

/**
 * The solution of the homework with which a ready class ends. A released address names none, and means the
 * first.
 */
export function HomeworkKey({ homework }: { readonly homework: string | null }): ReactNode {
  const key = homework ? ANSWER_KEYS.find((candidate) => candidate.id === homework) : HOMEWORK;
  if (key === undefined) return <UnknownAddress />;
  const { id, seed, turns } = key;
  const challenge = challenges.find((candidate) => candidate.id === id);
  // The last hint spells out the solution.
  const hint = challenge?.head.lines.findLast(({ key }) => key === 'hint');
  return (
    challenge && (
      <GameReplay
        whole={{ challenge, seed, turns: [...turns], hints: 0 }}
        title={`Answer key: ${challenge.title}`}
        summary={hint?.text ?? ''}
        exit={{ label: 'To the class', hash: '#/teach' }}
      />
    )
  );
}

interface GameReplayProps {
  readonly whole: Game;
  readonly title: string;
  /** Shown after the last turn. */
  readonly summary: string;
  readonly exit: CourseLink;
}

/** It opens at the end of the game. */
function GameReplay({ whole, title, summary, exit }: GameReplayProps): ReactNode {
  const { challenge, seed, hints, turns } = whole;
  const key = JSON.stringify([challenge.text, seed, hints, turns]);
  const {
    state: game,
    problem,
    busy,
    change,
  } = usePlay<GameView>(key, (page) => showGame(page, { ...whole, playsOn: true }), 'replay');
  if (game === null) return <NotOpen navPage="teach" what="submission" problem={problem} />;
  const at = game.turns.length;
  const next = turns[at];
  const goTo = (count: number, before?: ChallengeState) => () =>
    change((page) => showGame(page, { ...whole, turns: turns.slice(0, count), playsOn: true }, before));
  const onwards = goTo(at + 1, game.standing);
  return (
    <Frame
      navPage="teach"
      here={title}
      aside={null}
      head={
        <Head game={game} scores={<strong>{scoreWords(scoreWithHints(game))}</strong>}>
          {game.standing.outcome === null && <Caption />}
        </Head>
      }
      task={<p>{next === undefined ? summary : `Next: ${next} (turn ${at + 1} of ${turns.length})`}</p>}
      buttons={[
        { label: exit.label, act: () => location.assign(exit.hash) },
        { label: 'Previous', act: at === 0 ? null : goTo(at - 1) },
      ]}
      main={
        next === undefined ? { label: 'From the start', act: goTo(0) } : { label: 'Next turn', act: onwards }
      }
      busy={busy}
    >
      <div className="challenge-table">
        <GamePicture game={game} />
      </div>
    </Frame>
  );
}
