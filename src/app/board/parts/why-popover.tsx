/** Says why a part of the board is as it is, in a small box beside it. */

import { useEffect } from 'react';
import type { BoardVotes } from '../../../core/kernel/board.ts';
import { weightOf } from '../../../core/kernel/members.ts';
import { endpointNames, groupDigits, pluralOf, wholeSentence } from '../../../core/text/names.ts';
import { waitingWords } from '../../../core/text/waiting.ts';
import type { BoardWhy } from '../../../session/frames/board.ts';
import type { BlockRequest } from '../../../session/frames/requests.ts';
import { nameRequest } from '../../format/requests.ts';
import { useActions } from '../../store/hooks/use-store.ts';
import { withKeys } from '../../widgets/keyed.ts';
import { useNamed } from '../../widgets/names.ts';
import { AnchoredPopover } from '../../widgets/popover.tsx';
import './why-popover.css';

export interface WhyPopoverProps {
  readonly anchor: Element;
  readonly why: BoardWhy;
  /** Default: below. */
  readonly side?: 'left' | undefined;
  readonly onClose: () => void;
}

/** More voters are counted, and not named. */
const MAX_NAMED = 8;

/** Further requests of a block are listed, but not announced. */
const MAX_SPOKEN = 8;

/** The focus stays on the board, so that the arrow keys go on to the next cell. The answer is announced. */
export function WhyPopover({ anchor, why, side, onClose }: WhyPopoverProps) {
  const named = useNamed();
  const { announce } = useActions();
  const { title, meaning, rule, requests = [] } = why;
  const reasons = listReasons(why).map(named);
  const listed = requests
    .slice(0, MAX_SPOKEN)
    .map((request) => named(`${nameRequest(request)}${describeFate(request)}.`));
  const spoken = [`${named(title)}.`, ...listed, ...reasons].join(' ');
  useEffect(() => announce(spoken), [announce, spoken]);
  const stay = (focusing: Event) => focusing.preventDefault();
  return (
    <AnchoredPopover
      anchor={anchor}
      onClose={onClose}
      className="pop board-why"
      aria-label={named(title)}
      side={side ?? 'bottom'}
      sideOffset={6}
      onOpenAutoFocus={stay}
      onCloseAutoFocus={stay}
      onInteractOutside={(act) => anchor.closest('svg')?.contains(act.target as Node) && stay(act)}
    >
      <strong>{named(title)}</strong>
      {requests.length > 0 && (
        <ol className="board-why-requests" aria-label="Its requests">
          {withKeys(requests, nameRequest).map(({ key, item: request }) => (
            <li key={key}>
              {request.refusal === undefined ? (
                named(nameRequest(request))
              ) : (
                <s>{named(nameRequest(request))}</s>
              )}
              <b>{named(describeFate(request))}</b>
            </li>
          ))}
        </ol>
      )}
      {meaning !== '' && <p className="board-why-aside">{named(meaning)}</p>}
      {reasons.map((reason) => (
        <p key={reason}>{reason}</p>
      ))}
      {rule !== null && (
        <p className="board-why-aside">
          Rule “{rule.title}”{rule.source !== '' && `: ${rule.source}`}
        </p>
      )}
    </AnchoredPopover>
  );
}

/** ", back from block 1′, refused: not enough balance". Empty for a request that has gone its usual way. */
function describeFate({ refusal, returnedFrom, isSkipped }: BlockRequest): string {
  const parts = [
    returnedFrom !== undefined && `back from ${returnedFrom}`,
    refusal !== undefined && `refused: ${refusal}`,
    isSkipped && 'skipped',
  ];
  return parts.map((part) => (part ? `, ${part}` : '')).join('');
}

function listReasons({ event, votes, waiting }: BoardWhy): readonly string[] {
  const waitsForMore = waiting !== null && !('needs' in waiting && waiting.type === votes?.type);
  return [
    event ? `At ${event.at}: ${event.words}` : 'It has been so since the start.',
    ...(votes === null ? [] : [votesWords(votes)]),
    ...(waitsForMore ? [`It waits: ${wholeSentence(waitingWords(waiting))}`] : []),
  ];
}

/** "COMMITs: it has 2 and needs 3. They are from R1 and R3." */
function votesWords(votes: BoardVotes): string {
  const { type, from, needed, weights } = votes;
  const has = `${weights ? 'a weight of ' : ''}${groupDigits(weightOf(votes, from))}`;
  const who = from.length > 0 && from.length <= MAX_NAMED ? `, from ${endpointNames(from)}` : '';
  return `${pluralOf(type)}: it has ${has}${who}. It needs ${groupDigits(needed)}.`;
}
