/** One story, which the visitor watches or plays. The sentence and the picture come from the same scene. */

import type { ReactNode } from 'react';
import * as v from 'valibot';
import { Choice } from '../../../app/lab/choice.tsx';
import { Conclusion, Fold, LabPage } from '../../../app/lab/lab-page.tsx';
import { Player } from '../../../app/player/player.tsx';
import { useEntryState } from '../../../app/routes/kept.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { Button } from '../../../app/widgets/button.tsx';
import { emptyScene } from '../game/scene.ts';
import type { StoryScene } from '../game/story-scenes.ts';
import type { Decisions, Story } from '../service/game-cache.ts';
import { levelsOf, withdrawalWords } from '../text/compared.ts';
import { waitingWords } from '../text/picture.ts';
import {
  deedWords,
  lossWords,
  moralWords,
  type RollupChoice,
  rollupChoices,
  rollupHeadings,
  rollupPurpose,
  rollupSides,
} from '../text/rollup.ts';
import { type RollupLie, rollupLies, simulatedProof, startWords } from '../text/stories.ts';
import { DecisionBar, findQuestion, SpectatorBar } from './bars.tsx';
import { rollupCalls } from './calls.ts';
import { entry } from './entry.tsx';
import { Links } from './links.tsx';
import { RollupPicture } from './picture/picture.tsx';
import { usePlayback, waitingFor } from './playback.ts';
import { route } from './route.ts';

type PlayProps = Omit<Decisions, 'choices'>;

const lies = Object.keys(rollupLies) as RollupLie[];
const NO_SCENES: Story['scenes'] = [];
const choiceNames = Object.keys(rollupChoices) as RollupChoice[];
const gameSchema = v.object({
  id: v.string(),
  choices: v.array(v.picklist(choiceNames)),
  seen: v.number(),
  isOrdered: v.boolean(),
});

export function Play({ side, lie }: PlayProps): ReactNode {
  const id = `${side}/${lie}`;
  const fresh = { id, choices: [], seen: 0, isOrdered: false };
  const [kept, keep] = useEntryState('rollup game', gameSchema, fresh);
  const current = kept.id === id ? kept : fresh;
  const { choices, seen, isOrdered } = current;
  const decisions = { side, lie, choices };
  const { value, problem, loading } = useAsk(JSON.stringify(decisions), async (engine) => {
    const answer = await rollupCalls(engine).story(decisions);
    return 'problem' in answer ? answer : { ...answer, id, seen };
  });
  const story = value?.id === id ? value : null;
  const scenes = story?.scenes ?? NO_SCENES;
  const playback = usePlayback(scenes, story?.seen ?? 0, side !== null);
  const scene = scenes[playback.position];
  const isOpening = playback.position <= 0;
  const end = scene?.isResult && story?.end;
  const says = end ? (
    <>
      {moralWords(end.moral)} <b>{lossWords(end.gains, side)}</b>
    </>
  ) : (
    scene && (
      <>
        {narrate(scene, decisions)}
        {/* A screen reader hears the scene and its question as one announcement. */}
        <span className="visually-hidden"> {findQuestion(story, playback.position)}</span>
      </>
    )
  );
  const Bar = side === null ? SpectatorBar : DecisionBar;
  return (
    <LabPage
      entry={entry}
      link={<Links here="" />}
      conclusion={<Conclusion says={problem ?? says ?? rollupHeadings.wait} isBusy={loading} />}
      details={story && <Details side={side} lie={lie} story={story} at={playback.position} />}
    >
      {isOrdered ? (
        <Ordered decisions={decisions} onBack={() => keep({ ...current, isOrdered: false })} />
      ) : (
        <>
          <RollupPicture scene={scene ?? { ...emptyScene, replicas: [] }} isOpening={isOpening}>
            <Controls side={side} lie={lie} isOpening={isOpening} />
          </RollupPicture>
          <Bar
            playback={playback}
            story={story}
            onChoose={(choice) =>
              loading || keep({ ...fresh, choices: [...choices, choice], seen: scenes.length })
            }
            onRestart={() => (choices.length > 0 ? keep(fresh) : playback.actions.replay())}
          >
            <Button
              look="quiet"
              onClick={() => {
                playback.actions.pause();
                keep({ ...current, isOrdered: true });
              }}
            >
              {rollupHeadings.stage}
            </Button>
          </Bar>
        </>
      )}
    </LabPage>
  );
}

function narrate(scene: StoryScene, { side, lie }: PlayProps): string {
  const { event } = scene;
  if (event.did === 'start') return startWords(lie, side);
  return event.did === 'tick' ? waitingWords[waitingFor(scene)] : deedWords(event, side);
}

function Controls({ side, lie, isOpening }: PlayProps & { readonly isOpening: boolean }): ReactNode {
  const role = side ?? 'spectator';
  return (
    <div className="rlp-settings surface box">
      <Choice
        label={rollupHeadings.lie}
        value={lie}
        options={lies}
        textOf={(id) => rollupLies[id].name}
        onChange={(choice) => location.assign(route.hash({ part: role, choice }))}
      />
      <Choice
        label={rollupHeadings.side}
        value={role}
        options={['spectator', 'watcher', 'sequencer'] as const}
        textOf={(id) => (id === 'spectator' ? rollupHeadings.spectator : rollupSides[id])}
        onChange={(part) => location.assign(route.hash({ part, choice: lie }))}
      />
      {isOpening && <p className="muted">{rollupPurpose}</p>}
    </div>
  );
}

function Details({
  story,
  at,
  ...play
}: PlayProps & { readonly story: Story; readonly at: number }): ReactNode {
  const told = new Set(story.scenes.slice(0, at + 1).map((scene) => narrate(scene, play)));
  return (
    <>
      <Fold title={rollupHeadings.history}>
        <p>{rollupLies[play.lie].says}</p>
        <ol>
          {[...told].map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ol>
      </Fold>
      <Fold title={rollupHeadings.purpose}>
        <p>{rollupPurpose}</p>
        {story.isProved && <p>{simulatedProof}</p>}
      </Fold>
      <Fold title={rollupHeadings.levels}>
        {levelsOf(story.isProved).map(({ level, name, says, risk, real }) => (
          <p key={level}>
            <strong>{`${name}${withdrawalWords.tick(story.reached[level])}.`}</strong> {says} {risk}{' '}
            {withdrawalWords.real(real)}
          </p>
        ))}
        <p>{withdrawalWords.clock}</p>
      </Fold>
    </>
  );
}

/** Four replicas order the rows that the decisions have made. */
function Ordered({ decisions, onBack }: { readonly decisions: Decisions; readonly onBack: () => void }) {
  const { value, problem } = useAsk('once', (engine) => rollupCalls(engine).run(decisions));
  return (
    <>
      <p>
        <Button onClick={onBack}>{rollupHeadings.back}</Button>
        {problem}
      </p>
      {value !== null && <Player source={value.source} at={value.at} autoplay speed={2} />}
    </>
  );
}
