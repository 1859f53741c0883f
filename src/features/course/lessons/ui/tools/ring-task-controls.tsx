/** The controls of a task whose options are on the ring: Undo, and the list of answers on request. */
import { Undo2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../../../../app/widgets/button.tsx';

interface RingTaskControlsProps {
  readonly canUndo: boolean;
  readonly onUndo: () => void;
  /** Null while the list is hidden. */
  readonly list: ReactNode | null;
  readonly onToggleList: () => void;
}

export function RingTaskControls({ canUndo, onUndo, list, onToggleList }: RingTaskControlsProps): ReactNode {
  const isListed = list !== null;
  return (
    <>
      <Button look="quiet task-undo" aria-disabled={!canUndo} onClick={onUndo}>
        <Undo2 size={16} />
        Undo
      </Button>
      {isListed && <div className="course-answers is-long">{list}</div>}
      <Button look="quiet task-help" aria-expanded={isListed} onClick={onToggleList}>
        {isListed ? 'Hide the list' : 'Stuck? Choose from a list'}
      </Button>
    </>
  );
}
