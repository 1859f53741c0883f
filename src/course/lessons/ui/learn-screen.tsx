/** The screen behind the link "Learn". */
import { IndexScreen } from '../../../app/parts/index-screen.tsx';

export function LearnScreen() {
  return <IndexScreen door="learn" says="Each lesson shows one idea in a real run." />;
}
