/** The screen of a challenge. */
import { IndexScreen } from '../../../app/parts/index-screen.tsx';

export function ChallengeScreen() {
  return <IndexScreen door="challenges" says="" />;
}
