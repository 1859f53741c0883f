/** The way back from two stages to one. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../widgets/button.tsx';

export function BackButton({ onClick }: { readonly onClick: () => void }): ReactNode {
  return (
    <Button title="Close the comparison (Esc)" onClick={onClick}>
      <X size={16} /> Close the comparison
    </Button>
  );
}
