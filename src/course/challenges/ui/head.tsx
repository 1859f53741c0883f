/** Above the picture of a challenge: its goal, the checklist, the clock, and the judge's word. */
import { Check, Trophy, X } from 'lucide-react';
import { routes } from '../../../app/routes/routes.ts';
import { groupDigits } from '../../../core/text/names.ts';
import { lessonHeadings } from '../../path/ui/headings.ts';
import type { TryOutcome } from '../model/challenge-state.ts';
import { compareScores, scoreWords } from '../model/score.ts';
import { type GameView, scoreWithHints } from './game.ts';

export function Head({ game }: { readonly game: GameView }) {
  const { words, checklist, outcome, says, counted, ms } = game.standing;
  const { tries, endMs } = game.challenge;
  const [heading, rest] = outcome === null ? [] : verdicts[outcome](game);
  const lesson = lessonHeadings.find(({ id }) => id === game.challenge.lesson);
  const isCounted = outcome === 'solved' || outcome === 'tried';
  return (
    <div className="challenge-head flex-column" data-in-view>
      <h1 lang={game.challenge.language}>{words.task}</h1>
      <div className="challenge-goal flex-wrap">
        <ul aria-label="Checklist">
          {checklist.map(({ text, state }) => {
            const Mark = state === 'lost' ? X : Check;
            return (
              <li key={text} data-state={state}>
                <Mark size="1.25em" role="img" aria-label={`${state}:`} />{' '}
                <span lang={game.challenge.language}>{text}</span>
              </li>
            );
          })}
        </ul>
        <span className="challenge-clock">
          {tries > 1 && <strong>{`Try ${counted.tries + (isCounted ? 0 : 1)} of ${tries}`}</strong>}
          <progress aria-label="Time used" value={ms} max={endMs} />
          {outcome === null ? `The run ends in ${timeWords(endMs - ms)}` : `after ${timeWords(ms)}`}
        </span>
      </div>
      <output aria-label="Judgement" data-outcome={outcome}>
        {outcome === 'solved' && <Trophy className="challenge-trophy" size="1.8em" />}
        {outcome !== null && (
          <span>
            <strong>{heading}</strong> {says ?? rest}
            {outcome === 'failed' && lesson && (
              <a href={routes.lesson.hash({ lesson: lesson.id })}>Lesson: {lesson.title}</a>
            )}
          </span>
        )}
      </output>
    </div>
  );
}

/** "500 ms", "4.9 s", "20 min" */
export function timeWords(ms: number): string {
  if (ms < 1_000) return `${Math.round(ms)} ms`;
  return ms < 120_000 ? `${groupDigits(Math.floor(ms / 10) / 100)} s` : `${Math.round(ms / 60_000)} min`;
}

const verdicts: Readonly<Record<TryOutcome, (game: GameView) => readonly [string, string]>> = {
  solved: (game) => {
    const against = compareScores(scoreWithHints(game), game.challenge.par);
    const rank = against === 0 ? ' at par' : against < 0 ? ' below par' : '';
    return [`Solved${rank}, with ${scoreWords(scoreWithHints(game))}.`, ''];
  },
  failed: () => ['Not yet.', 'This try has missed the goal. Undo a few turns, or try again.'],
  tried: ({ standing }) => [`Try ${standing.counted.tries} counts.`, 'Now try it in another way.'],
  again: () => ['This is no new try.', 'An earlier one had the same acts.'],
};
