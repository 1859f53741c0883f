/** The screen behind the link "Labs". */
import { Cards } from '../../parts/cards.tsx';
import { IndexScreen } from '../../parts/index-screen.tsx';
import { labEntries } from '../../routes/lab-entries.ts';
import './labs.css';

export function LabsScreen() {
  return (
    <IndexScreen
      door="labs"
      says="Each lab answers one question with real runs. Change something, and watch."
    >
      <div className="labs-cards">
        <Cards entries={labEntries} />
      </div>
    </IndexScreen>
  );
}
