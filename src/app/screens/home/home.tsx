/** Home: what this is, a real run that plays, and one button. The cards below load after the run is shown. */

import { Pause, Play } from 'lucide-react';
import { useEffect } from 'react';
import { FIRST_LESSON } from '../../../course/path/model/first-lesson.ts';
import { HOME_SCENARIO } from '../../../course/path/model/home-run.ts';
import type { SessionSource } from '../../../session/run/sources.ts';
import { RingPicture } from '../../picture/ring-picture.tsx';
import { useHasEnded, usePlayed } from '../../player/use-played.ts';
import { SANDBOX, screenForHash } from '../../routes/screens.ts';
import { useActions, usePlaying, useUi } from '../../store/hooks/use-store.ts';
import { useReducedMotion } from '../../store/hooks/use-theme.ts';
import type { UiActions } from '../../store/state/state.ts';
import { Button } from '../../widgets/button.tsx';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import './home.css';

const HOME_RUN: SessionSource = { kind: 'checked', scenario: HOME_SCENARIO };

const REST_MS = 2500;

const Sections = lazyPart(() => import('./sections.tsx'), 'HomeSections', <div aria-busy />);

export function Home() {
  const isOpen = usePlayed({ source: HOME_RUN, autoplay: true });
  const problem = useUi((state) => state.notices.scenario?.text);
  return (
    <main className="reading home">
      <section className="hero">
        <div className="hero-words" data-in-view>
          <h1>
            Four computers, one ledger.
            <br />
            One of them lies.
          </h1>
          <p className="lead">
            Watch real consensus protocols run, one message at a time. Crash the replicas, cut them off, bribe
            them. See what breaks.
          </p>
          <p className="hero-ways flex-row">
            <a className="button large primary" href={`#/lesson/${FIRST_LESSON.id}`}>
              Start: {FIRST_LESSON.minutes} minutes
            </a>
            <a href={SANDBOX}>Open the sandbox</a>
          </p>
        </div>
        <figure className="hero-run surface flex-column" aria-busy={!isOpen && problem === undefined}>
          {isOpen ? <LiveRun /> : problem && <p role="alert">{problem}</p>}
        </figure>
      </section>
      {(isOpen || problem !== undefined) && <Sections />}
    </main>
  );
}

/** The run on Home. It is simulated like every other run, and begins again a moment after its end. */
function LiveRun() {
  const protocol = useUi((state) => state.info?.protocol.title);
  const playing = usePlaying();
  const hasEnded = useHasEnded();
  const actions = useActions();
  const repeats = !useReducedMotion() && hasEnded;
  useEffect(() => {
    if (!repeats) return;
    const timer = setTimeout(() => void playAgain(actions), REST_MS);
    return () => clearTimeout(timer);
  }, [repeats, actions]);
  const play = hasEnded ? () => void playAgain(actions) : actions.play;
  const Icon = playing ? Pause : Play;
  return (
    <>
      <RingPicture />
      <figcaption>
        A real run of {protocol}, in your browser
        <Button look="quiet" onClick={playing ? actions.pause : play}>
          <Icon size={14} /> {playing ? 'Pause' : 'Play'}
        </Button>
      </figcaption>
    </>
  );
}

/** The visitor may have gone to a lesson meanwhile, whose run must not play. */
async function playAgain(actions: UiActions): Promise<void> {
  if ((await actions.open(HOME_RUN)) && screenForHash(location.hash) === 'home') actions.play();
}
