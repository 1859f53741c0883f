/**
 * The first stop of the Tab key. It skips the header and leads to the picture. It is a button
 * instead of a link, because the page's address holds the session.
 */
import { Button } from '../widgets/button.tsx';
import './skip-to-stage.css';

export const STAGE_ID = 'main-stage';

export function SkipToStage() {
  return (
    <Button
      look="primary visually-hidden skip-to-stage"
      onClick={() => document.getElementById(STAGE_ID)?.focus()}
    >
      Skip to the stage
    </Button>
  );
}

/** Gives the focus to the stage if the button that had it has gone away. */
export function restoreFocus(): void {
  if (document.activeElement === document.body)
    document.getElementById(STAGE_ID)?.focus({ preventScroll: true });
}
