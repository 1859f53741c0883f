/**
 * The lines of a proof, as far as they have been reached. The picture shows the current one. Pointing at
 * another line lights its part for a moment, if it is about the same picture.
 */

import { useActions } from '../../../../app/store/hooks/use-store.ts';
import { useNamed } from '../../../../app/widgets/names.ts';
import { isSameData } from '../../../../core/kernel/crypto/canonical.ts';
import { remoteKeys, useKeys } from '../../picture/ui/use-keys.ts';
import type { Shot } from '../model/played.ts';
import { currentShot, type OpenStep } from './lesson-actions.ts';
import { Prose } from './prose.tsx';
import './proof.css';

interface ProofProps {
  readonly open: OpenStep;
  /** Counted from 1. */
  readonly onLine: (line: number) => void;
}

export function Proof({ open, onLine }: ProofProps) {
  const named = useNamed();
  const { line, step, place } = open;
  const { title, lines = [] } = step.proof ?? {};
  const pointAt = usePreview(open);
  const walk = (isBack: boolean) => onLine(Math.max(1, Math.min(lines.length, isBack ? line - 1 : line + 1)));
  // The frame has the page keys, and a presenter has the arrows too.
  useKeys(place.presenting ? {} : { ...remoteKeys(walk), PageDown: null, PageUp: null });
  if (line === 0) return null;
  return (
    <section className="proof" lang={place.outline.language} aria-label={named(title)}>
      <h2>{named(title)}</h2>
      <ol>
        {lines.slice(0, line).map(({ caption }, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a line is known by its number.
          <li key={at} data-current={at + 1 === line || undefined}>
            <button
              type="button"
              aria-current={at + 1 === line ? 'step' : undefined}
              onClick={() => onLine(at + 1)}
              onPointerEnter={() => pointAt(at + 1)}
              onPointerLeave={() => pointAt(line)}
            >
              <b>{at + 1}</b>{' '}
              <span>
                <Prose text={caption} />
              </span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}

function usePreview(open: OpenStep): (line: number) => void {
  const { showLessonStep } = useActions();
  const pictureOf = ({ session, to, show, card, viewer }: Shot) => [session, to, show, card, viewer];
  return (line) => {
    const [shown, pointed] = [currentShot(open, false), currentShot({ ...open, line }, false)];
    if (isSameData(pictureOf(shown), pictureOf(pointed)))
      showLessonStep({ isAsking: false, pinnedSlot: pointed.slot, focus: pointed.focus });
  };
}
