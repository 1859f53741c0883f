/**
 * Below the picture of a challenge: how to play and a prediction, later what happens, at last the hand-in.
 */
import { useState } from 'react';
import { Caption } from '../../../app/picture/caption.tsx';
import { download } from '../../../app/widgets/download.ts';
import { useSubmit } from '../../../app/widgets/use-submit.ts';
import { type Game, handInOf } from './game.ts';

interface TaskProps {
  readonly game: Game;
  readonly hint: string | undefined;
  readonly onPredict: (possible: boolean) => void;
}

export function Task({ game, hint, onPredict }: TaskProps) {
  const { challenge, predictions, outcome, moves, tries, trail, news } = game;
  if (outcome === 'solved') return <HandInForm game={game} />;
  if (hint !== undefined)
    return (
      <p role="status">
        <strong>Hint:</strong> {hint}
      </p>
    );
  if (news !== null) return <p role="status">{news}</p>;
  if (moves > 0 && challenge.goal.goal !== 'name-liar') return <Caption />;
  return (
    <div className="challenge-row">
      <p>{challenge.how}</p>
      {trail.length + tries.length === 0 && (
        <fieldset className="course-answers" aria-label={challenge.question}>
          <span>{challenge.question}</span>
          {[true, false].map((possible) => (
            <button
              key={String(possible)}
              type="button"
              className="button"
              aria-pressed={predictions.possible === possible}
              onClick={() => onPredict(possible)}
            >
              {possible ? 'Yes' : 'No'}
            </button>
          ))}
        </fieldset>
      )}
    </div>
  );
}

function HandInForm({ game }: { readonly game: Game }) {
  const [name, setName] = useState('');
  const onSubmit = useSubmit(() => {
    const text = `${JSON.stringify(handInOf(game, name.trim()), null, 2)}\n`;
    download(`hand-in-${game.challenge.id}.json`, text, 'application/json');
  });
  return (
    <form className="challenge-hand-in" onSubmit={onSubmit}>
      <label>
        For a course, your name{' '}
        <input
          className="input"
          value={name}
          maxLength={200}
          required
          onChange={({ target }) => setName(target.value)}
        />
      </label>
      <button type="submit" className="button">
        Save the hand-in
      </button>
    </form>
  );
}
