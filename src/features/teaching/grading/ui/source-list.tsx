/** The files and links that the teacher has added, each with a button that removes it. */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../../../app/widgets/button.tsx';
import { formatCount } from '../../../../core/text/names.ts';
import { isMadeFor, isPlayedOn, needsLink } from '../model/assignment.ts';
import { onOneLine } from '../model/reports.ts';
import { typedName } from '../model/sources/submission.ts';
import { hasUnsavedDecisions, type Inputs, type Source } from './inputs.ts';
import { listOwnDecisions, removeSource } from './remove-source.ts';
import { useFirst } from './table.tsx';
import type { ChangeInputs } from './use-grading.ts';

/** The number shown until the user asks for all. */
const FIRST_SOURCES = 6;

const DISCARD = 'You have not saved your decisions about this file. Discard them?';

interface SourceListProps {
  readonly inputs: Inputs;
  readonly change: ChangeInputs;
}

export function SourceList({ inputs, change }: SourceListProps): ReactNode {
  // The teacher's own files come first, so that a class of single files cannot hide them.
  const sorted = [...inputs.sources.entries()].sort(([, a], [, b]) => Number(!b.found) - Number(!a.found));
  const [shown, more] = useFirst(sorted, FIRST_SOURCES, 'file');
  const remove = (source: Source): void =>
    change((before) => {
      const losesDecisions = hasUnsavedDecisions(before) && listOwnDecisions(before, source).length > 0;
      return losesDecisions && !confirm(DISCARD) ? before : removeSource(before, source);
    });
  return (
    <div className="grading-sources actions">
      <ul className="actions" aria-label="What you have added">
        {shown.map(([at, source]) => {
          const label = onOneLine(describeSource(source, inputs));
          return (
            <li key={at}>
              <bdi>{label}</bdi>
              <IconButton
                icon={X}
                look="quiet"
                title="Remove"
                label={`Remove ${label}`}
                onClick={() => remove(source)}
              />
            </li>
          );
        })}
      </ul>
      {more}
    </div>
  );
}

function describeSource({ name, assignment, found = [] }: Source, inputs: Inputs): string {
  if (assignment === undefined) {
    // Many students give their file the same name.
    const student = found.length === 1 && found[0] ? typedName(found[0].file) : '';
    return student === '' ? name : `${name} (${student})`;
  }
  const { challenges } = assignment;
  const title =
    challenges.length === 1 ? `“${challenges[0]?.title}”` : formatCount(challenges.length, 'challenge');
  const isPlayed = inputs.found.some(({ file }) => {
    if (!file.ok) return false;
    // Last week's link may have the same title.
    const fits = needsLink(file.value) ? isPlayedOn : isMadeFor;
    return challenges.some((challenge) => fits(file.value, challenge));
  });
  return `Assignment: ${title}${isPlayed || inputs.found.length === 0 ? '' : ' (no submissions)'}`;
}
