/** The text of a challenge: its goal, the checklist, the score and the clock, and the result of a try. */

import { Check, X } from 'lucide-react';
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { abouts } from '../../../app/routes/protocols.ts';
import { routes } from '../../../app/routes/routes.ts';
import { useNamed } from '../../../app/widgets/names.ts';
import { groupDigits } from '../../../core/text/names.ts';
import { Feedback } from '../../frame/ui/answers.tsx';
import { lessonHeadings } from '../../path/ui/headings.ts';
import type { Challenge } from '../model/challenge.ts';
import type { TryOutcome } from '../model/challenge-state.ts';
import { compareScores, scoreWords } from '../model/score.ts';
import { type GameView, scoreWithHints } from './game.ts';

interface HeadProps {
  readonly game: GameView;
  readonly scores: ReactNode;
  /** What happens now. */
  readonly children: ReactNode;
}

/** It scrolls by itself, so that the actions below it stay in sight. */
export function Head({ game, scores, children }: HeadProps): ReactNode {
  const named = useNamed();
  const { words, checklist, outcome, counted, ms } = game.standing;
  const { tries, endMs, language } = game.challenge;
  const isCounted = outcome === 'solved' || outcome === 'tried';
  const box = useRef<HTMLElement>(null);
  const news = useRef<HTMLDivElement>(null);
  const [played, aside] = [game.turns.length, game.aside];
  // biome-ignore lint/correctness/useExhaustiveDependencies: the end of a turn brings new text.
  useLayoutEffect(() => {
    box.current?.scrollTo({ top: played > 0 || aside ? (news.current?.offsetTop ?? 0) : 0 });
  }, [played, aside, outcome, ms]);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <section className="challenge-head flex-column scroll-shade" aria-label="Goal" tabIndex={0} ref={box}>
      <Subject {...game.challenge} />
      <h1 lang={language}>{named(words.task)}</h1>
      <div className="challenge-goal">
        <ul aria-label="Checklist">
          {checklist.map(({ text, state }) => {
            const Mark = state === 'lost' ? X : Check;
            return (
              <li key={text} data-state={state}>
                <Mark size="1.25em" role="img" aria-label={`${state}:`} />{' '}
                <span lang={language}>{named(text)}</span>
              </li>
            );
          })}
        </ul>
        <p className="challenge-scores flex-wrap">
          {tries > 1 && <strong>{`Try ${counted.tries + (isCounted ? 0 : 1)} of ${tries}`}</strong>}
          {scores}
          <span>{outcome === null ? `run: ${timeWords(endMs - ms)} left` : `after ${timeWords(ms)}`}</span>
        </p>
      </div>
      <div className="challenge-news" ref={news}>
        <div role="status" aria-label="Judgement" data-outcome={outcome}>
          {outcome !== null && <Judgement game={game} outcome={outcome} />}
        </div>
        {children}
      </div>
    </section>
  );
}

function Subject({ protocol, lesson: id }: Challenge): ReactNode {
  const name = abouts.get(protocol)?.title;
  const lesson = lessonHeadings.find((heading) => heading.id === id);
  if (name === undefined) return null;
  return (
    <p className="hint">
      {name}
      {lesson && ' · '}
      {lesson && <a href={routes.lesson.hash({ lesson: id })}>Take the lesson</a>}
    </p>
  );
}

function Judgement({ game, outcome }: { readonly game: GameView; readonly outcome: TryOutcome }): ReactNode {
  const named = useNamed();
  const [title, rest] = verdicts[outcome](game);
  const lesson = lessonHeadings.find(({ id }) => id === game.challenge.lesson);
  return (
    <Feedback isRight={outcome === 'solved' || outcome === 'tried'} title={named(title)}>
      <p lang={game.standing.says ? game.standing.language : undefined}>
        {named(game.standing.says ?? rest)}
      </p>
      {outcome === 'failed' && lesson && (
        <a href={routes.lesson.hash({ lesson: lesson.id })}>Lesson: {lesson.title}</a>
      )}
    </Feedback>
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
    return [`Solved${rank}, with ${scoreWords(scoreWithHints(game))}`, ''];
  },
  failed: () => ['This try did not reach the goal', 'Undo a few turns, or try again.'],
  tried: ({ standing }) => [`Try ${standing.counted.tries} counts`, 'Now try a different approach.'],
  again: () => ['This try does not count', 'You used the same actions in an earlier try.'],
};
