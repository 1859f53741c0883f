/** Offers the editor's drafts on which the submissions were played, so that their files are not needed. */
import { type ReactNode, useMemo } from 'react';
import { Button } from '../../../../app/widgets/button.tsx';
import { customId, listOwnFiles } from '../../../course/path/model/custom-file.ts';
import { useAllDrafts } from '../../../course/path/ui/drafts.ts';
import { countPlayers, isAssignment } from '../model/assignment.ts';
import type { DroppedFile } from './drop.ts';
import type { Inputs } from './inputs.ts';

interface PlayedDraftsProps {
  readonly inputs: Inputs;
  readonly add: (files: readonly DroppedFile[]) => void;
}

export function PlayedDrafts({ inputs: { found, assignment }, add }: PlayedDraftsProps): ReactNode {
  const drafts = useAllDrafts();
  const played = useMemo(() => countPlayers(found), [found]);
  if (assignment.isSet || played.size === 0) return null;
  return drafts
    .filter(({ text }) => isAssignment(text) && listOwnFiles(text).some(({ id }) => played.has(id)))
    .map(({ id, text }) => (
      <p key={id} className="actions">
        These submissions were played on one of your drafts.
        <Button
          look="primary"
          onClick={() => add([{ path: `${customId(text)}.txt`, file: new Blob([text]) }])}
        >
          Grade with “{/^# (.*)/m.exec(text)?.[1]}”
        </Button>
      </p>
    ));
}
