/** A button below the ring that continues the story of a fault. */

import type { LucideIcon } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { STAGE_ID } from '../parts/skip-to-stage.tsx';
import { Button } from '../widgets/button.tsx';
import { useNamed } from '../widgets/names.ts';
import './foot-button.css';

interface FootButtonProps {
  readonly icon: LucideIcon;
  readonly label: string;
  /** The label on a narrow stage. */
  readonly shortLabel: string;
  readonly onPress: () => Promise<unknown>;
}

export function FootButton({ icon: Icon, label, shortLabel, onPress }: FootButtonProps): ReactNode {
  const named = useNamed();
  const [isBusy, setBusy] = useState(false);
  const press = async (): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    await onPress();
    setBusy(false);
  };
  return (
    <Button ref={keepFocus} look="foot-button" aria-busy={isBusy} onClick={() => void press()}>
      <Icon size={14} />
      <span className="foot-button-label">{named(label)}</span>
      <span className="foot-button-short-label">{named(shortLabel)}</span>
    </Button>
  );
}

/** The button disappears when it has done its job, and the keyboard must not lose its place. */
function keepFocus(button: HTMLButtonElement | null): () => void {
  return () => {
    if (document.activeElement === button) document.getElementById(STAGE_ID)?.focus();
  };
}
