/** Above the picture of a challenge: its goal, the checklist, and the judge's word. */
import { Check } from 'lucide-react';
import { counted } from '../../../core/text/names.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import { checklist } from './checklist.ts';
import { type Game, movesOf, type Outcome } from './game.ts';

export function Head({ game, frame }: { readonly game: Game; readonly frame: Frame }) {
  const { challenge, outcome } = game;
  const [heading, rest] = outcome === null ? [] : words[outcome](game);
  return (
    <div className="challenge-head" data-in-view>
      <h1>{challenge.task}</h1>
      <ul aria-label="Checklist">
        {checklist(game, frame).map(([text, isDone]) => (
          <li key={text} className={isDone ? 'is-done' : undefined}>
            <Check size="1.25em" role="img" aria-label={isDone ? 'done:' : 'open:'} /> {text}
          </li>
        ))}
      </ul>
      <output aria-label="Judgement" data-outcome={outcome}>
        {outcome !== null && (
          <>
            <strong>{heading}</strong> {rest}
          </>
        )}
      </output>
    </div>
  );
}

const words: Readonly<Record<Outcome, (game: Game) => readonly [string, string]>> = {
  solved: (game) => [`Solved in ${counted(movesOf(game), 'move')}.`, game.challenge.lesson],
  missed: () => ['Not yet.', 'The run is over, and it has missed the goal. Undo a few turns, or try again.'],
  tried: ({ tries }) => [`Try ${tries.length}: the honest replicas still agree.`, 'Now try another lie.'],
  again: () => [
    'This run is no new try.',
    'It needs a lie that you have not told yet, before the payments are decided.',
  ],
  innocent: ({ predictions }) => [
    `R${predictions.liar} is honest.`,
    'It has signed nothing that contradicts itself.',
  ],
};
