/** The screen behind the link "Challenges". */
import { Cards } from '../../../app/parts/cards.tsx';
import { IndexScreen } from '../../../app/parts/index-screen.tsx';
import { challengeEntries } from './entries.ts';

export function ChallengesScreen() {
  return (
    <IndexScreen door="challenges" says="Now you are the attacker. You get a goal, and the run judges you.">
      <Cards entries={challengeEntries()} />
    </IndexScreen>
  );
}
