/** Shows how far a long simulation has got, with a button that stops it. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { groupDigits } from '../format/names.ts';
import { Button } from '../widgets/button.tsx';
import './simulating.css';

interface SimulatingProps {
  /** "Looking for the next view change" */
  readonly words: string;
  readonly events: number;
  /** Follows the number of events. */
  readonly children?: ReactNode;
  readonly stopTitle?: string;
  readonly onStop: () => void;
}

export function Simulating({ words, events, children, stopTitle, onStop }: SimulatingProps): ReactNode {
  return (
    <div className="simulating">
      <progress aria-label={words} />
      <p>
        {words}: {groupDigits(events)} events{children}
      </p>
      <Button title={stopTitle} onClick={onStop}>
        <X size={16} /> Stop
      </Button>
    </div>
  );
}
