/** One fault: its sentence, and the buttons that compare the run without it and that remove it. */
import { Columns2, Settings2, X } from 'lucide-react';
import type { MouseEvent, ReactNode } from 'react';
import type { FaultSentence } from '../../../session/frames/fault-sentence.ts';
import { STAGE_ID } from '../../parts/skip-to-stage.tsx';
import { useActions } from '../../store/hooks/use-store.ts';
import { IconButton } from '../../widgets/button.tsx';
import { TOOL_ICONS } from '../../widgets/fault-icons.ts';
import { useNamed } from '../../widgets/names.ts';
import { FaultEffect } from '../outcome/outcome.tsx';
import { ChoiceButton } from './choice-button.tsx';
import './sentences.css';

interface FaultRowProps {
  readonly sentence: FaultSentence;
  /** True for the user's last fault, which stays in view while the list scrolls. */
  readonly isNewest: boolean;
  readonly onLeave?: (() => void) | undefined;
}

export function FaultRow({ sentence, isNewest, onLeave }: FaultRowProps): ReactNode {
  const named = useNamed();
  const { compareWithout, removeFault } = useActions();
  const { id, key, name, tool, parts } = sentence;
  const Icon = tool === null ? Settings2 : TOOL_ICONS[tool];
  const compare = (): void => {
    onLeave?.();
    void compareWithout(id);
  };
  const remove = ({ currentTarget }: MouseEvent): void => {
    // The button goes away with its fault, and a list of only faults with the last one.
    const list = currentTarget.closest<HTMLElement>('.story-list');
    const isLast =
      list?.matches('.has-only-faults') &&
      list.querySelectorAll('.fault-row, .story-list-head [aria-expanded]').length === 1;
    if (isLast) onLeave?.();
    (isLast ? document.getElementById(STAGE_ID) : list)?.focus({ preventScroll: true });
    void removeFault(key);
  };
  return (
    <li className="fault-row" data-pinned={isNewest || undefined}>
      <Icon size={16} />
      <p>
        <span className="fault-sentence">
          {parts.map((part, index) =>
            typeof part === 'string' ? (
              named(part.slice(findPunctuationAfter(parts, index - 1).length))
            ) : (
              <span key={part.name}>
                <ChoiceButton id={id} choice={part} />
                {findPunctuationAfter(parts, index)}
              </span>
            ),
          )}
        </span>{' '}
        <FaultEffect id={id} />
      </p>
      <IconButton
        icon={Columns2}
        look="quiet"
        label={named(`Without this fault: ${name}`)}
        title={named(`Compare this run with the run without ${name}`)}
        onClick={compare}
      />
      <IconButton
        icon={X}
        look="quiet"
        label={named(`Remove ${name}`)}
        title="Remove this fault"
        onClick={remove}
      />
    </li>
  );
}

/** The comma or stop after a choice, which must not begin a line. Empty for any other part. */
function findPunctuationAfter(parts: FaultSentence['parts'], index: number): string {
  const next = parts[index + 1];
  if (typeof parts[index] !== 'object' || typeof next !== 'string') return '';
  return /^[,.:;]/.exec(next)?.[0] ?? '';
}
