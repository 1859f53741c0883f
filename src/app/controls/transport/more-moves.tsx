/** The rarer controls of the transport: a step back, redo, moves to a goal, the speed, and the slot. */
import { ChevronLeft } from 'lucide-react';
import { DropDown } from '../../widgets/drop-down.tsx';
import { MoveButton } from './move-button.tsx';
import { SlotChoice } from './slot-choice.tsx';
import { SpeedControl } from './speed.tsx';
import { UndoButton } from './undo.tsx';
import { Until } from './until.tsx';

export function MoreMoves() {
  return (
    <DropDown button={{ label: 'More moves', face: 'More' }} look="quiet" label="More moves">
      <div className="transport-more">
        <div className="transport-group">
          <MoveButton move={{ kind: 'step', back: true }} title="One event back (←)">
            <ChevronLeft size={16} aria-hidden="true" /> Back one step
          </MoveButton>
          <UndoButton of="redo" />
        </div>
        <Until />
        <SpeedControl />
        <SlotChoice />
      </div>
    </DropDown>
  );
}
