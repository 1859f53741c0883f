/** The bar below the picture. A spectator moves through the phases, and a player makes decisions. */
import type { ReactNode } from 'react';
import type { StoryPlayback } from '../../../app/lab/use-story.ts';
import { PlaybackBar } from '../../../app/player/playback-bar.tsx';
import { Button } from '../../../app/widgets/button.tsx';
import { PlaybackButtons } from '../../../app/widgets/playback-buttons.tsx';
import type { Story } from '../service/game-cache.ts';
import { questionWords, type RollupChoice, rollupChoices, rollupHeadings } from '../text/rollup.ts';
import { phasesOf } from './playback.ts';

interface BarProps {
  readonly playback: StoryPlayback;
  readonly story: Story | null;
  readonly onChoose: (choice: RollupChoice) => void;
  readonly onRestart: () => void;
  readonly children: ReactNode;
}

export function SpectatorBar({ story, playback, children }: BarProps): ReactNode {
  return (
    <PlaybackBar
      forwardName="Next"
      className="surface"
      disabled={story === null}
      phases={phasesOf(story?.scenes ?? [])}
      {...playback}
    >
      {children}
    </PlaybackBar>
  );
}

/** What the player must decide at this scene, or an empty text. */
export function findQuestion(story: Story | null, at: number): string {
  if (story === null || at !== story.scenes.length - 1) return '';
  return questionWords(story.choices[0] ?? 'next', story.searches.at(-1)?.middle?.step ?? 0);
}

/** The first choice stays the same element, so it keeps the keyboard's focus. */
export function DecisionBar(props: BarProps): ReactNode {
  const { story, children } = props;
  const { isPlaying, actions } = props.playback;
  const first = (isAtEnd(props) && story?.choices[0]) || 'next';
  const isEvenChoice = first === 'right' || first === 'books';
  return (
    <div className="player-controls rlp-decision surface flex-row" data-is-deciding={isAtEnd(props)}>
      <PlaybackButtons
        forwardName="Next"
        isPlaying={isPlaying}
        onToggle={isPlaying ? actions.pause : actions.play}
        onStep={actions.step}
      />
      {buttonsOf(props).map(([text, press], at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the position identifies the button
        <Button key={at} look={at === 0 && !isEvenChoice ? 'primary' : ''} onClick={press}>
          {text}
        </Button>
      ))}
      <b>{findQuestion(story, props.playback.position)}</b>
      {story?.end && isAtEnd(props) && children}
    </div>
  );
}

/** The player decides only after the last scene, and not during a pause before it. */
function isAtEnd({ story, playback }: BarProps): boolean {
  return story !== null && playback.position === playback.end;
}

function buttonsOf(props: BarProps): [string, () => void][] {
  const { story, onChoose, onRestart } = props;
  const { end, actions } = props.playback;
  if (story === null) return [];
  if (!isAtEnd(props)) return [[rollupHeadings.skip, () => actions.seek(end)]];
  if (story.end) return [[rollupHeadings.again, onRestart]];
  return story.choices.map((choice) => [rollupChoices[choice], () => onChoose(choice)]);
}
