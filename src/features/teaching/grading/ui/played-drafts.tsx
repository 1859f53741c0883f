/** Offers the editor's drafts on which the submissions were played, so that their files are not needed. */
import type { ReactNode } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { customId, listOwnFiles } from '../../../course/path/model/custom-file.ts';
import { useAllDrafts } from '../../../course/path/ui/drafts.ts';
import { isAssignment } from '../model/assignment.ts';
import type { DroppedFile } from './drop.ts';
import type { Inputs } from './inputs.ts';

interface PlayedDraftsProps {
  readonly inputs: Inputs;
  readonly add: (files: readonly DroppedFile[]) => void;
}

export function PlayedDrafts({ inputs: { found, assignment }, add }: PlayedDraftsProps): ReactNode {
  const drafts = useAllDrafts();
  if (assignment.isSet) return null;
  const handIns = found.flatMap(({ file }) => (file.ok ? file.value.handIn : []));
  return drafts.map(({ id, text }) => {
    const ids = handIns.length > 0 && isAssignment(text) ? listOwnFiles(text).map((file) => file.id) : [];
    const played = handIns.find(({ challenge }) => ids.includes(challenge));
    const addDraft = (): void => add([{ path: `${customId(text)}.txt`, file: new Blob([text]) }]);
    return (
      played && (
        <p key={id} className="actions">
          These submissions were played on one of your drafts.
          <Button look="primary" onClick={addDraft}>
            Grade with your draft of “{played.title}”
          </Button>
        </p>
      )
    );
  });
}
