/** The screen behind the link "Challenges". */
import { IndexScreen } from '../../../app/parts/index-screen.tsx';

export function ChallengesScreen() {
  return <IndexScreen door="challenges" says="You get a goal, and the run judges you." />;
}
