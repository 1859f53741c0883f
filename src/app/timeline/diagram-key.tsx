/** The key below a sequence diagram. */

import type { ReactNode } from 'react';
import { ValueChip } from '../parts/value-chip.tsx';
import { useNamed } from '../widgets/names.ts';
import type { KeyEntry } from './drawing/key-marks.ts';
import './diagram-key.css';

interface DiagramKeyProps {
  readonly entries: readonly KeyEntry[];
  readonly children?: ReactNode;
}

export function DiagramKey({ entries, children }: DiagramKeyProps): ReactNode {
  const named = useNamed();
  return (
    <p className="diagram-key hint flex-wrap">
      {children}
      {entries.map(({ words, letter, paths }) => (
        <span key={words}>
          {letter !== undefined && <ValueChip name={letter} />}
          {paths && (
            <svg viewBox="0 0 24 24" aria-hidden="true">
              {paths.map((path) => (
                <path key={path} d={path} />
              ))}
            </svg>
          )}{' '}
          {named(words)}
        </span>
      ))}
    </p>
  );
}
