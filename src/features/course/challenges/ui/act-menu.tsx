/** The acts that are offered: in a menu beside the replica that they concern, or in the column. */

import { Button } from '../../../../app/widgets/button.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import { AnchoredPopover } from '../../../../app/widgets/popover.tsx';
import { useMedia } from '../../../../app/widgets/use-media.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { groupBy } from '../../../../core/kernel/maps/group-by.ts';
import { isSecondClick } from '../../frame/ui/double-click.ts';
import type { Offer, PlayerTurn } from '../model/challenge-state.ts';

interface OffersProps {
  readonly offers: readonly Offer[];
  readonly language: string | undefined;
  readonly onTurn: (turn: PlayerTurn) => void;
}

/** The open menu of a replica; `anchor` is the element that opened it. */
export interface OpenFaultMenu {
  readonly replica: ReplicaId;
  readonly anchor: Element;
}

interface MenuProps extends OpenFaultMenu, OffersProps {
  readonly onClose: () => void;
  /** Shows what this replica knows. It is free, and exists only while a liar is hidden. */
  readonly onLook: (() => void) | null;
}

export function ActMenu({ replica, anchor, offers, language, onTurn, onClose, onLook }: MenuProps) {
  const named = useNamed();
  const isNarrow = useMedia('(max-width: 760px)');
  const own = offers.filter((offer) => offer.replica === replica);
  return (
    <AnchoredPopover
      anchor={anchor}
      onClose={onClose}
      className="act-menu"
      aria-label={named(`Actions for R${replica}`)}
      side={isNarrow ? 'bottom' : 'right'}
      align={isNarrow ? 'center' : 'start'}
      sideOffset={12}
      onCloseAutoFocus={(close) => {
        close.preventDefault();
        if (document.activeElement !== document.body) return;
        anchor.closest<HTMLElement | SVGElement>('[tabindex], button')?.focus();
      }}
    >
      <strong>{named(`R${replica}`)}</strong>
      <Offers offers={own} language={language} onTurn={onTurn} />
      {onLook !== null && <Button onClick={onLook}>See what it knows (free)</Button>}
      {own.length === 0 && onLook === null && <p>No action is available for this replica right now.</p>}
      {[...new Set(own.flatMap(({ refused }) => refused ?? []))].map((why) => (
        <p key={why}>{named(why)}</p>
      ))}
    </AnchoredPopover>
  );
}

/** Offers with one label form a row, with a button for each choice. */
export function Offers({ offers, language, onTurn }: OffersProps) {
  const named = useNamed();
  const button = ({ turn, label, choice, refused }: Offer) => (
    <Button
      key={turn}
      aria-label={choice === null || language ? undefined : named(`${label} ${choice}`)}
      title={named(refused ?? undefined)}
      disabled={refused !== null}
      onClick={(click) => isSecondClick(click) || onTurn(turn)}
    >
      {/* The tooltip is English, so a translated name cannot be an attribute of the same element. */}
      {language ? (
        <span lang={language}>
          {choice !== null && <span className="visually-hidden">{named(label)} </span>}
          {named(choice ?? label)}
        </span>
      ) : (
        named(choice ?? label)
      )}
    </Button>
  );
  return [...groupBy(offers, ({ label }) => label)].map(([label, row]) => {
    if (row.every(({ choice }) => choice === null)) return row.map(button);
    return (
      <div key={label} className="act-row flex-line">
        <span lang={language}>{named(label)}</span>
        <div>{row.map(button)}</div>
      </div>
    );
  });
}
