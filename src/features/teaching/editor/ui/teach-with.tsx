/** The sandbox's command that makes a draft of its run, and opens it in the editor. */

import { GraduationCap } from 'lucide-react';
import { useState } from 'react';
import { usePage } from '../../../../app/store/hooks/use-store.ts';
import { selectCursor } from '../../../../app/store/state/state.ts';
import { DropDown } from '../../../../app/widgets/drop-down.tsx';
import { wholeSentence } from '../../../../core/text/names.ts';
import type { DraftKind } from '../model/review.ts';
import { editorCalls } from './calls.ts';
import './list.css';

const KINDS = [
  ['lesson', 'Students follow your run and predict how it ends.'],
  ['lecture', 'Your actions and notes become the steps of a presentation.'],
  ['challenge', 'Students start where you first acted, and must find your moves.'],
] as const;

export function CreateDraftMenu() {
  const { store, engine } = usePage();
  const [said, say] = useState('');
  const make = async (kind: DraftKind) => {
    const { info, actions } = store.getState();
    const cursor = selectCursor(store.getState());
    actions.pause();
    say(`Writing the ${kind} …`);
    const draft = await editorCalls(engine).draftOf(kind, info?.session, cursor);
    if ('problem' in draft) say(`This run cannot be turned into a ${kind}. ${wholeSentence(draft.problem)}`);
    else location.assign((await import('../../../course/path/ui/drafts.ts')).draftHash(draft.text));
  };
  const face = (
    <>
      <GraduationCap className="hdr-alone" size={16}>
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
      onOpenChange={() => say('')}
    >
      {KINDS.map(([kind, says]) => (
        <button key={kind} type="button" className="bare" onClick={() => void make(kind)}>
          <strong>Make a {kind}</strong> <span className="muted">{says}</span>
        </button>
      ))}
      <p role="status">{said}</p>
    </DropDown>
  );
}
