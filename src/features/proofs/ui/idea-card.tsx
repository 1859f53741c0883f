/** The whole argument in a few sentences, with the drawing of its central step. */
import type { ReactNode } from 'react';
import { LabCard } from '../../../app/lab/lab-page.tsx';
import { GroupsDrawing } from '../../../app/parts/groups-drawing.tsx';
import type { ProofSheet } from '../service/proof-sheet.ts';
import { findCentral } from './lemmas.ts';
import { ScrollBox } from './scroll-box.tsx';

export function IdeaCard({ sheet }: { readonly sheet: ProofSheet }): ReactNode {
  const central = findCentral(sheet);
  const drawn = sheet.conditions.find(({ id }) => central?.draws?.includes(id));
  return (
    <LabCard title="The idea" className="safety-main">
      <ScrollBox label="The idea of the proof">
        <p className="safety-argument">{sheet.model.idea}</p>
        <div className="safety-drawings">{drawn && <GroupsDrawing groups={drawn.groups} />}</div>
      </ScrollBox>
    </LabCard>
  );
}
