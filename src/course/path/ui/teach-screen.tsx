/** The screen behind the link "Teach". */
import { IndexScreen } from '../../../app/parts/index-screen.tsx';

export function TeachScreen() {
  return <IndexScreen door="teach" says="Show a run in a lecture, or set it as homework." />;
}
