/** The picture of a run: the ring shows who talks, and the board what each one holds. It fills its box. */
import { Stage } from '../stage/stage.tsx';

export function Picture() {
  return <Stage />;
}
