/** The screen of a lesson. */
import { IndexScreen } from '../../../app/parts/index-screen.tsx';

export function LessonScreen() {
  return <IndexScreen door="learn" says="" />;
}
