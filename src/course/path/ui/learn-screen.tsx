/** The screen behind the link "Learn". */
import { Cards } from '../../../app/parts/cards.tsx';
import { IndexScreen } from '../../../app/parts/index-screen.tsx';
import { lessonEntries } from './entries.ts';

export function LearnScreen() {
  return (
    <IndexScreen door="learn" says="Each lesson shows one idea in a real run.">
      <Cards entries={lessonEntries()} />
    </IndexScreen>
  );
}
