/** The list of challenges, or the open one. */
import { useState } from 'react';
import { useAsk } from '../../../app/store/hooks/use-ask.ts';
import { usePage, useUi } from '../../../app/store/hooks/use-store.ts';
import { solvedChallenges } from '../../path/ui/challenge-progress.ts';
import { beginChallenge } from './challenge-actions.ts';
import { ChallengeView } from './challenge-view.tsx';
import './challenges.css';

export function ChallengesTab() {
  const open = useUi((state) => state.challenge);
  return open === null ? <ChallengeList /> : <ChallengeView open={open} />;
}

function ChallengeList() {
  const { store, engine } = usePage();
  const challenges = useAsk('challenges', (asked) => asked.challenges()).value ?? [];
  const [problem, setProblem] = useState<string | null>(null);
  const solved = solvedChallenges();
  const next = challenges.find(({ id }) => !solved.includes(id))?.id;
  return (
    <section className="lessons" aria-label="Challenges">
      <p className="lessons-lead">Attack the protocol. Your run is replayed, and its verdicts grade it.</p>
      <ol className="lessons-list">
        {challenges.map((challenge) => (
          <li key={challenge.id} className="lessons-entry">
            <h3>{challenge.title}</h3>
            <p>{challenge.about[0]}</p>
            <div className="lessons-row">
              <button
                type="button"
                className={challenge.id === next ? 'button primary' : 'button'}
                aria-label={`Begin: ${challenge.title}`}
                onClick={async () =>
                  setProblem(await beginChallenge({ store, engine }, challenge, freshSeed()))
                }
              >
                Begin
              </button>
              <span className="hint">{solved.includes(challenge.id) ? 'solved' : ''}</span>
            </div>
          </li>
        ))}
      </ol>
      {problem !== null && (
        <p className="problem" role="alert">
          {problem}
        </p>
      )}
    </section>
  );
}

/** A new seed draws another liar. The session and the hand-in both contain it. */
function freshSeed(): number {
  return crypto.getRandomValues(new Uint32Array(1))[0] ?? 42;
}
