/** The screen behind the link "Labs". */
import { IndexScreen } from '../../parts/index-screen.tsx';

export function LabsScreen() {
  return <IndexScreen door="labs" says="Each lab answers one question." />;
}
