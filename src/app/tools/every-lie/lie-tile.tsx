/** One lie: what each receiver hears, and what is decided. A click opens its run. */
import { ArrowRight, VolumeX } from 'lucide-react';
import { memo, type ReactNode } from 'react';
import { joinWithAnd } from '../../../core/text/names.ts';
import type { TriedLie } from '../../../session/every-lie/model/groups.ts';
import { describeLie } from '../../../session/every-lie/text/table.ts';
import type { OptionId } from '../../../session/frames/liar-choice.ts';
import { STAGE_ID } from '../../parts/skip-to-stage.tsx';
import { ValueChip } from '../../parts/value-chip.tsx';
import { useShownLetters } from '../../store/hooks/use-shown-letters.ts';
import { useActions } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';
import { nameTile } from './tile-words.ts';

interface TileProps {
  readonly lie: TriedLie;
  readonly letters: ReadonlyMap<OptionId, string | null>;
  /** False if the title of its group names the decision. */
  readonly showsDecision: boolean;
}

export const LieTile = memo(function LieTile({ lie, letters, showsDecision }: TileProps): ReactNode {
  const named = useNamed();
  const { choose, coverStage } = useActions();
  const { answer } = lie;
  const { outcome, winners } = nameTile(lie, useShownLetters());
  const heard = Object.entries(answer.hears).map(([id, option]) => ({
    name: named(`R${id}`),
    letter: letters.get(option) ?? null,
  }));
  const told = heard.map(({ name, letter }) => `${letter ?? 'nothing'} to ${name}`).join(', ');
  const decided = joinWithAnd(winners.map(({ name, byPayer }) => (byPayer ? named(byPayer) : name)));
  const label = `Send ${told}. Decided: ${decided || 'nothing'}. ${named(describeLie({ ...lie, outcome }))}`;
  const open = (): void => {
    document.getElementById(STAGE_ID)?.focus({ preventScroll: true });
    coverStage(null);
    void choose(answer);
  };
  return (
    <button type="button" className="lie-tile" aria-label={label} title={label} onClick={open}>
      {heard.map(({ name, letter }) => (
        <span key={name} className="lie-cell">
          <small>{name}</small>
          {letter === null ? <VolumeX size="1.2em" /> : <ValueChip name={letter} />}
        </span>
      ))}
      {showsDecision && winners.length > 0 && (
        <>
          <ArrowRight className="lie-arrow" size={14} />
          <span className="lie-cell">
            <small>{winners.length > 1 ? 'fork' : 'wins'}</small>
            <span className="lie-decided">
              {winners.map(({ name, byPayer }) =>
                byPayer ? <small key={name}>{named(byPayer)}</small> : <ValueChip key={name} name={name} />,
              )}
            </span>
          </span>
        </>
      )}
    </button>
  );
});
