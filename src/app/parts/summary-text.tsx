/** What came of a run, or how two runs differ. Beyond the first few consequences, the rest is offered. */
import { type ReactNode, useState } from 'react';
import type { Summary } from '../../session/outcome/text/report.ts';
import { LinkButton } from '../widgets/button.tsx';
import { withChips } from './value-chip.tsx';

export function SummaryText({ summary: { result, told, rest } }: { readonly summary: Summary }): ReactNode {
  const [isExpanded, setExpanded] = useState(false);
  return (
    <>
      <strong>{withChips(result)}</strong> {withChips([...told, ...(isExpanded ? rest : [])].join(' '))}{' '}
      {rest.length > 0 && (
        <LinkButton aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? 'Show less' : `Show ${rest.length} more`}
        </LinkButton>
      )}
    </>
  );
}
