/** The way back from two stages to one. */
import { X } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import { restoreFocus } from '../../parts/skip-to-stage.tsx';
import { Button } from '../../widgets/button.tsx';

export function BackButton({ onClick }: { readonly onClick: () => void }): ReactNode {
  // The buttons that open and close a comparison disappear when they are pressed.
  useEffect(() => {
    restoreFocus();
    return restoreFocus;
  }, []);
  return (
    <Button title="Close the comparison (Esc)" onClick={onClick}>
      <X size={16} /> Close the comparison
    </Button>
  );
}
