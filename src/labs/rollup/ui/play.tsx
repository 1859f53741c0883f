/** One story: what happened, what the visitor can do now, and the picture of the dispute. */
import { useEffect, useRef, useState } from 'react';
import { useOpener } from '../../../app/routes/use-opener.ts';
import { useActions } from '../../../app/store/hooks/use-store.ts';
import { type Game, type Moment, startGame } from '../game/game.ts';
import { isProved, stories } from '../model/play/stories.ts';
import {
  deedWords,
  moralWords,
  playsWords,
  questionWords,
  type RollupSide,
  rollupChoices,
  rollupHeadings,
} from '../text/rollup.ts';
import { type RollupLie, rollupLies, startWords } from '../text/stories.ts';
import { Dispute } from './dispute.tsx';
import { Levels } from './levels.tsx';
import { Outcome } from './outcome.tsx';
import { Simulated } from './simulated.tsx';

interface PlayProps {
  readonly side: RollupSide;
  readonly lie: RollupLie;
}

export function Play({ side, lie }: PlayProps) {
  const [round, setRound] = useState(0);
  return (
    <article className="rlp-play">
      <header className="rlp-about">
        <h2>{rollupLies[lie].name}</h2>
        <p className="hint">{playsWords(side)}</p>
        <a href="#/rollup">{rollupHeadings.others}</a>
      </header>
      {isProved(stories[lie]) && <Simulated />}
      <Story key={round} side={side} lie={lie} onRestart={() => setRound(round + 1)} />
    </article>
  );
}

interface StoryProps extends PlayProps {
  readonly onRestart: () => void;
}

function Story({ onRestart, ...props }: StoryProps) {
  const { side, lie } = props;
  const game = useRef<Game>(null);
  const [moment, setMoment] = useState<Moment | null>(null);
  // The page first says that 1,000 payments are executed, because that takes a moment.
  useEffect(() => {
    const timer = setTimeout(() => {
      game.current = startGame(lie, side, 1_000);
      setMoment(game.current.moment);
    }, 30);
    return () => clearTimeout(timer);
  }, [lie, side]);
  if (game.current === null || moment === null) return <p>{rollupHeadings.wait}</p>;
  return (
    <>
      <Narration {...props} moment={moment} />
      <Buttons game={game.current} moment={moment} onChange={setMoment} onRestart={onRestart} />
      {moment.end && <Outcome end={moment.end} side={side} />}
      <Dispute searches={moment.searches} side={side} />
      <Levels reached={moment.reached} isProved={isProved(stories[lie])} />
    </>
  );
}

function Narration({ side, lie, moment }: PlayProps & { readonly moment: Moment }) {
  const { deeds, choices, searches, tick, end } = moment;
  const step = searches.at(-1)?.middle?.step ?? 0;
  const question = end ? moralWords(end.moral) : questionWords(choices[0] ?? 'next', step);
  return (
    <div className="rlp-narration" role="status">
      {tick === 0 && <p>{startWords(lie, side)}</p>}
      <p>{deeds.map((deed) => deedWords(deed, side)).join(' ')}</p>
      {question !== '' && <p className="rlp-question">{question}</p>}
    </div>
  );
}

interface ButtonsProps {
  readonly game: Game;
  readonly moment: Moment;
  readonly onChange: (moment: Moment) => void;
  readonly onRestart: () => void;
}

/** The first button stays the same element, so the keyboard's focus stays on it. */
function Buttons({ game, moment, onChange, onRestart }: ButtonsProps) {
  const open = useOpener();
  const { move } = useActions();
  const toStage = async () => {
    const isOpen = await open((protocol) => game.runWith(protocol));
    if (isOpen) await move({ kind: 'time', target: game.startsAt });
  };
  const buttons = moment.end
    ? [
        { text: rollupHeadings.stage, press: () => void toStage() },
        { text: rollupHeadings.again, press: onRestart },
      ]
    : moment.choices.map((choice) => ({
        text: rollupChoices[choice],
        press() {
          game.choose(choice);
          onChange(game.moment);
        },
      }));
  const isEqual = moment.choices[0] === 'right' || moment.choices[0] === 'books';
  return (
    <div className="rlp-buttons">
      {buttons.map(({ text, press }, at) => (
        <button
          // biome-ignore lint/suspicious/noArrayIndexKey: the place is what stays
          key={at}
          type="button"
          className={`button ${at === 0 || (isEqual && at === 1) ? 'primary' : ''}`}
          onClick={press}
        >
          {text}
        </button>
      ))}
    </div>
  );
}
