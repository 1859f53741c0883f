/**
 * What the replica executed last, and the ways to the next command and to the next one that matters. A
 * refusal names what was missing, and the end of the run says whether everybody was paid.
 */

import { ChevronLeft, ChevronRight, ChevronsRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useDetailLive } from '../../../../app/stage/announcement-level.ts';
import { useActions, useUi } from '../../../../app/store/hooks/use-store.ts';
import { Button, LinkButton } from '../../../../app/widgets/button.tsx';
import { useNamed } from '../../../../app/widgets/names.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { isAllDone } from '../../../../session/frames/all-done.ts';
import type { PlayheadMove } from '../../../../session/playback/move.ts';
import type { MarketPicture } from '../../model/picture.ts';
import { commandWords, resultWords } from '../../text/commands.ts';
import { endWords } from '../../text/market.ts';

interface LastCommandProps {
  readonly replica: ReplicaId;
  readonly market: MarketPicture;
  readonly onTab: (tab: string) => void;
}

/** The tab that tells more about a kind of command. */
const tabs: Readonly<Record<string, readonly [tab: string, question: string]>> = {
  check: ['margin', 'Why?'],
  liquidated: ['defaults', 'Who pays?'],
  bid: ['defaults', 'Who pays?'],
  close: ['defaults', 'Who paid?'],
  settle: ['settlement', 'Who pays whom?'],
};

export function LastCommand({ replica, market, onTab }: LastCommandProps) {
  const named = useNamed();
  const isEnd = useUi(({ frame, info }) => frame !== null && info !== null && isAllDone(frame, info));
  const busy = useUi((state) => state.busy);
  const looking = useUi((state) => state.progress?.words);
  return (
    <div className="market-last flex-row">
      <MoveButton label="Previous command" move={{ kind: 'execution', target: replica, back: true }}>
        <ChevronLeft size={16} />
      </MoveButton>
      <MoveButton isOver={isEnd} move={{ kind: 'execution', target: replica }}>
        Next command <ChevronRight size={16} />
      </MoveButton>
      <MoveButton main isOver={isEnd} move={{ kind: 'turn', target: replica }}>
        Next turning point <ChevronsRight size={16} />
      </MoveButton>
      {looking !== undefined ? (
        <p>{named(looking)} …</p>
      ) : (
        <Outcome market={market} isEnd={isEnd} onTab={onTab} />
      )}
      {busy && <progress aria-label="The replicas are working" />}
    </div>
  );
}

interface OutcomeProps extends Omit<LastCommandProps, 'replica'> {
  readonly isEnd: boolean;
}

function Outcome({ market, isEnd, onTab }: OutcomeProps) {
  const named = useNamed();
  const { last, accounts } = market;
  const live = useDetailLive();
  if (last === null) return <p aria-live={live}>This replica has not executed any commands yet.</p>;
  const kind = last.row?.kind ?? '';
  const checked = accounts.find(({ account }) => account === last.row?.['account']);
  const more = tabs[kind === 'check' && checked?.status === 'liquidated' ? 'liquidated' : kind];
  return (
    <p aria-live={live}>
      {named(commandWords(last, market))} <strong>{named(resultWords(last, accounts))}</strong>{' '}
      {more !== undefined && last.refused === null && (
        <LinkButton onClick={() => onTab(more[0])}>{more[1]}</LinkButton>
      )}{' '}
      {isEnd && <strong>{named(endWords(market))}</strong>}
    </p>
  );
}

interface MoveButtonProps {
  readonly move: PlayheadMove;
  /** Only for a button without words. */
  readonly label?: string;
  readonly main?: boolean;
  /** Nothing is left to move to. */
  readonly isOver?: boolean;
  readonly children: ReactNode;
}

function MoveButton({ move, label, main = false, isOver = false, children }: MoveButtonProps) {
  const actions = useActions();
  const busy = useUi((state) => state.busy);
  return (
    <Button
      look={main ? 'primary' : ''}
      aria-label={label}
      title={isOver ? 'All commands are done' : label}
      aria-disabled={busy || isOver}
      onClick={() => void (isOver || actions.move(move))}
    >
      {children}
    </Button>
  );
}
