/** The screen behind the link "Challenges": all of them from easy to hard, with the par and one's best. */

import { Cards } from '../../../../app/parts/cards.tsx';
import { IndexScreen } from '../../../../app/parts/index-screen.tsx';
import type { NavEntry } from '../../../../app/routes/entry.ts';
import { abouts } from '../../../../app/routes/protocols.ts';
import { useRoute } from '../../../../app/routes/use-route.ts';
import { EmptyState } from '../../../../app/widgets/empty-state.tsx';
import { sentenceCase } from '../../../../core/text/names.ts';
import { compareScores, scoreWords } from '../../challenges/model/score.ts';
import { savedProgress, solvedChallenges } from '../../challenges/ui/challenge-progress.ts';
import { type ListedChallenge, levels } from '../../challenges/ui/contents.ts';
import { isLearnt } from '../../challenges/ui/next.ts';
import { ChallengeFilter, challengesRoute, filterChallenges } from './challenge-filter.tsx';
import { challengeEntry } from './entries.ts';

const SAYS = 'Reach each goal with as few liars and moves as you can. Par is the best known score.';

export function ChallengesScreen() {
  const solved = solvedChallenges();
  const filter = useRoute(challengesRoute).value;
  const shown = filterChallenges(filter, solved);
  const open = shown.filter(({ id }) => !solved.includes(id));
  const next = open.find(({ lesson }) => isLearnt(lesson)) ?? open[0];
  const start = next && (
    <a className="button large primary" href={challengeEntry(next).hash}>
      {solved.length === 0 ? 'Try the first challenge' : 'Try the next challenge'}
    </a>
  );
  return (
    <IndexScreen navPage="challenges" settings={Object.keys(filter)} says={SAYS} action={start}>
      <ChallengeFilter filter={filter} count={shown.length} />
      {shown.length === 0 && <EmptyState>No challenge matches this filter.</EmptyState>}
      {levels.map((level) => {
        const ofLevel = shown.filter((challenge) => challenge.level === level);
        const done = ofLevel.filter(({ id }) => solved.includes(id)).length;
        return (
          ofLevel.length > 0 && (
            <section key={level} className="challenge-shelf">
              <h2>
                {sentenceCase(level)} <small className="pill">{`${done} of ${ofLevel.length} solved`}</small>
              </h2>
              <Cards entries={ofLevel.map(withScores)} />
            </section>
          )
        );
      })}
    </IndexScreen>
  );
}

/** The card has no figure, because that would show the solution. */
function withScores(challenge: ListedChallenge): NavEntry {
  const { id, protocol, par } = challenge;
  const { best, game } = savedProgress(id) ?? {};
  const tags = [abouts.get(protocol)?.title ?? protocol, `Par: ${scoreWords(par)}`];
  if (best) tags.push(`Your best: ${scoreWords(best)}`);
  else if (game?.turns.length) tags.push('Continue your game');
  if (best && compareScores(best, par) <= 0) tags.push('Par reached');
  return { ...challengeEntry(challenge), tags };
}
