/** One stop on the path through a chapter or a course. */
import { Check } from 'lucide-react';
import type { ReactNode } from 'react';

interface PathStopProps {
  readonly hash: string;
  readonly title: string;
  readonly language?: string | undefined;
  readonly state: string;
  /** Its number or icon. A tick replaces it once it is done. */
  readonly mark: ReactNode;
  readonly says?: string;
  readonly done?: boolean;
  readonly isNext?: boolean;
}

export function PathStop({ hash, title, language, state, mark, says, done, isNext }: PathStopProps) {
  return (
    <li>
      <a
        className="stop flex-line"
        href={hash}
        title={says}
        aria-current={isNext ? 'step' : undefined}
        data-done={done}
      >
        <span className="stop-mark">{done ? <Check size={16} /> : mark}</span>
        <span className="flex-fill" lang={language}>
          {title}
        </span>
        <span className="hint">{state}</span>
      </a>
    </li>
  );
}
