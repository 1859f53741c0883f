/** The page at `#/worlds?army=three&tie=retreat`. With `play=2`, that world plays in the figure’s place. */
import * as v from 'valibot';
import { Choice } from '../../../app/lab/choice.tsx';
import { Conclusion, Fold, LabPage, NoFigure, Reasons } from '../../../app/lab/lab-page.tsx';
import { Player } from '../../../app/player/player.tsx';
import { defineRoute, numberAmong, wordAmong } from '../../../app/routes/route.ts';
import { useRoute } from '../../../app/routes/use-route.ts';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { featureCalls } from '../../../engine/feature-calls.ts';
import { armies, ties, type WorldsSettings } from '../model/worlds.ts';
import type { service } from '../service.ts';
import { answerWords, armyWords, lesson, proof, tieWords } from '../text/worlds.ts';
import { entry } from './entry.tsx';
import { Worlds } from './worlds.tsx';

const route = defineRoute(
  '/worlds',
  v.object({
    army: wordAmong(armies, 'three'),
    tie: wordAmong(ties, 'retreat'),
    play: numberAmong([0, 1, 2, 3], 0),
  }),
);

export function WorldsPage() {
  const { play, ...setting } = useRoute(route).value;
  const {
    value: worlds,
    problem,
    loading,
  } = useAsk(route.hash(setting), (engine) => featureCalls<typeof service>(engine, 'worlds').worlds(setting));
  const choose = (changes: Partial<WorldsSettings> & { readonly play?: number }): void => {
    const chosen = { ...setting, play, ...changes };
    location.hash = route.hash({ ...chosen, play: chosen.play || undefined });
  };
  const answer = worlds && answerWords(worlds);
  const played = worlds?.[play - 1];
  return (
    <LabPage
      entry={entry}
      control={
        <Choice
          label="Army"
          value={setting.army}
          options={armies}
          textOf={(army) => armyWords[army]}
          onChange={(army) => choose({ army })}
        />
      }
      controlParam="army"
      controls={<Choices {...{ setting, play, choose }} />}
      conclusion={
        <Conclusion
          says={answer?.says ?? problem ?? 'Simulating the three worlds …'}
          isBroken={worlds?.some(({ broken }) => broken.length > 0) === true}
          isBusy={loading}
        />
      }
      aside={<Reasons reasons={answer?.reasons ?? []} />}
      details={<Proof />}
    >
      {played ? (
        <Player source={{ kind: 'json', value: played.session }} autoplay />
      ) : worlds ? (
        <div className="lab-panel">
          <Worlds worlds={worlds} />
        </div>
      ) : (
        <NoFigure problem={problem} />
      )}
    </LabPage>
  );
}

interface ChoicesProps {
  readonly setting: WorldsSettings;
  readonly play: number;
  readonly choose: (changes: Partial<WorldsSettings> & { readonly play?: number }) => void;
}

function Choices({ setting: { army, tie }, play, choose }: ChoicesProps) {
  return (
    <>
      {army === 'three' && (
        <Choice
          label="In a tie, a lieutenant"
          value={tie}
          options={ties}
          textOf={(option) => tieWords[option]}
          onChange={(option) => choose({ tie: option })}
        />
      )}
      <Choice
        label="Play a world"
        value={play}
        options={[0, 1, 2, 3]}
        textOf={(option) => (option === 0 ? 'Side by side' : String(option))}
        onChange={(option) => choose({ play: option })}
      />
    </>
  );
}

function Proof() {
  return (
    <Fold title="Why no rule can work">
      <ol>
        {proof.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <p>
        Each world is a separate run. A lieutenant hears “the same” in two worlds if it receives the same
        messages from the same senders at the same times. The argument comes from Lamport, Shostak and Pease
        (1982, §2).
      </p>
      <a href={lesson.hash}>{lesson.title}</a>
    </Fold>
  );
}
