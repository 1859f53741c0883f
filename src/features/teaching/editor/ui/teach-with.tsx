/** The sandbox's menu of the ways to teach with its run. */

import { GraduationCap } from 'lucide-react';
import { useState } from 'react';
import { DropDown } from '../../../../app/widgets/drop-down.tsx';
import { lazyPart } from '../../../../app/widgets/lazy-part.tsx';
import './list.css';

const ChallengeForm = lazyPart(() => import('./challenge-form.tsx'), 'ChallengeForm');
const DeckMenuItems = lazyPart(() => import('../../../deck/ui/menu-items.tsx'), 'DeckMenuItems');

export function CreateDraftMenu() {
  const [isOpen, setOpen] = useState(false);
  const [isMaking, setMaking] = useState(false);
  const face = (
    <>
      <GraduationCap size={16}>
        <title>Teach with it</title>
      </GraduationCap>
      <span className="hdr-wide">Teach with it</span>
    </>
  );
  return (
    <DropDown
      button={{ label: 'Teach with it', face }}
      look="quiet"
      label="Teach with it"
      className="write-list"
      align="start"
      open={isOpen}
      onOpenChange={(open) => {
        setOpen(open);
        setMaking(false);
      }}
    >
      {!isMaking && <DeckMenuItems onDone={() => setOpen(false)} />}
      {isMaking ? (
        <ChallengeForm />
      ) : (
        <button type="button" className="bare" onClick={() => setMaking(true)}>
          <strong>Make a challenge</strong>{' '}
          <span className="muted">Students get your tools, and must find your faults.</span>
        </button>
      )}
    </DropDown>
  );
}
