/**
 * Describes the point of a beat to screen readers. A translated lesson mixes the teacher's labels with our
 * English words, so the text cannot be an `aria-label`, which has only one language.
 */

import type { ReactNode } from 'react';
import { useNamed } from '../../../../app/widgets/names.ts';
import type { Operand } from '../../../../core/kernel/shown/reason.ts';
import type { Explanation, ShownPart } from '../../../../session/frames/reason.ts';
import { describeExplanation } from '../../../../session/narration/text/reason.ts';

/** Stands before and after each text of the file. A line of a file cannot contain it. */
const BOUNDARY = '\n';

export function PointText({ point }: { readonly point: readonly Explanation[] }): ReactNode {
  const named = useNamed();
  const language = point.find((explanation) => explanation.language)?.language;
  const pieces = point.map(markExplanation).map(describeExplanation).join(' ').split(BOUNDARY);
  return (
    <p className="visually-hidden">
      {pieces.map((piece, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a text never change places.
        <span key={index} lang={index % 2 === 1 ? language : undefined}>
          {named(piece)}
        </span>
      ))}
    </p>
  );
}

function markExplanation(explanation: Explanation): Explanation {
  const { language, parts, outcome } = explanation;
  return language
    ? { ...explanation, parts: parts.map(markPart), outcome: mark(outcome.replace(/\.$/, '')) }
    : explanation;
}

function markPart(part: ShownPart): ShownPart {
  switch (part.form) {
    case 'comparison':
      return { ...part, left: markTexts(part.left), right: markTexts(part.right) };
    case 'change':
      return { ...part, before: markTexts(part.before), after: markTexts(part.after) };
    case 'quorums':
      return { ...part, first: markTexts(part.first), second: markTexts(part.second) };
    default:
      return markTexts(part);
  }
}

function markTexts<Side extends Pick<Operand, 'label' | 'text'>>(side: Side): Side {
  return { ...side, label: mark(side.label), text: mark(side.text) };
}

function mark(text = ''): string {
  return text && BOUNDARY + text + BOUNDARY;
}
