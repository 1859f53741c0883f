/** The ways back to earlier code: the list in the File menu, and an offer after a stage was renamed. */
import { Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button, LinkButton } from '../../../app/widgets/button.tsx';
import { formatCount } from '../../../core/text/names.ts';
import type { StageDraft } from '../../course/path/model/progress.ts';
import { continueDraft, deleteVersion, findRelatedDrafts, replaceCode, useDrafts } from './drafts.ts';
import type { OpenedStage } from './stages.ts';

interface EarlierDraftsProps {
  readonly opened: OpenedStage;
  readonly code: string;
  readonly onRestore: () => void;
}

export function EarlierDrafts({
  opened: { draftKey, stage },
  code,
  onRestore,
}: EarlierDraftsProps): ReactNode {
  const drafts = useDrafts();
  const earlier = drafts[draftKey]?.earlier.filter((text) => text !== code) ?? [];
  const related = new Map(findRelatedDrafts(drafts, draftKey, stage).map((draft) => [draft.code, draft]));
  const entry = (name: string, text: string, restore: () => void): ReactNode => (
    <Button
      look="quiet"
      onClick={() => {
        restore();
        onRestore();
      }}
    >
      {name} ({formatCount(text.trimEnd().split('\n').length, 'line')})
    </Button>
  );
  return (
    <ul className="workshop-drafts">
      {earlier.map((text, index) => (
        <li key={text}>
          {entry(`Earlier draft ${index + 1}`, text, () => replaceCode(draftKey, text))}
          <Button
            look="quiet"
            aria-label={`Delete draft ${index + 1}`}
            onClick={() => confirm(`Delete earlier draft ${index + 1}?`) && deleteVersion(draftKey, text)}
          >
            <Trash2 size={16} />
          </Button>
        </li>
      ))}
      {[...related].map(([text, draft]) => (
        <li key={`related ${text}`}>
          {entry(`Your code for ${formatStage(draft)}`, text, () => continueDraft(draftKey, draft))}
        </li>
      ))}
    </ul>
  );
}

export function DraftOffer({
  opened: { draftKey, stage, source },
}: {
  readonly opened: OpenedStage;
}): ReactNode {
  const drafts = useDrafts();
  const [draft, ...others] = findRelatedDrafts(drafts, draftKey, stage);
  if (source !== 'teacher' || draft === undefined || draftKey in drafts) return null;
  return (
    <p className="workshop-note">
      You have written code for {formatStage(draft)}.
      {others.length > 0 && ' The File menu lists more drafts.'}{' '}
      <LinkButton onClick={() => continueDraft(draftKey, draft)}>Continue with that code</LinkButton>
    </p>
  );
}

function formatStage({ stage }: StageDraft): string {
  return stage === undefined ? 'an earlier link' : `“${stage.title}”`;
}
