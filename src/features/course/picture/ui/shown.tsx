/**
 * What `show:` names in a lesson or a challenge: the ring, the board, the votes, the diagram, a loop, or a
 * figure of a lab. Until the run is in a loop, the ring stands in for it.
 */
import { type ReactNode, useContext, useState } from 'react';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { Button } from '../../../../app/widgets/button.tsx';
import { useMedia } from '../../../../app/widgets/use-media.ts';
import { RingKey } from './ring-key.tsx';
import './focus.css';
import { PictureCard, useOpenCard } from '../../../../app/card/open-card.ts';
import type { PictureProps } from '../../../../app/picture/picture.tsx';
import { fillParent, RingPicture, type RingPictureProps } from '../../../../app/picture/ring-picture.tsx';
import { featureUis } from '../../../../app/routes/features.ts';
import { OwnLabelsContext } from '../../../../app/stage/glyphs/additions.ts';
import { selectMainPart, useDescription } from '../../../../app/store/hooks/use-description.ts';
import { DiagramFigure } from '../../../../app/timeline/lazy-figure.ts';
import { lazyPart, lazyScreen } from '../../../../app/widgets/lazy-part.tsx';
import { Board, DecisionBoard } from './lazy-board.tsx';
import { Votes } from './votes.tsx';
import './shown.css';

interface ShownProps extends Omit<PictureProps, 'board'> {
  /** One of `shownNames` in src/features/course/script/service/shown-names.ts. */
  readonly name: string;
  /** The simulated time at which a diagram begins. */
  readonly since?: number | undefined;
}

const LoopFigure = lazyPart(() => import('../../../../app/loop/loop-figure.tsx'), 'LoopFigure');

const BOARDS = new Map<string, () => ReactNode>([
  ['board', Board],
  ['majorities', DecisionBoard],
  ['votes', () => <Votes />],
]);

const figures = new Map(
  [...featureUis.values()]
    .flatMap((ui) => Object.entries(ui.figures ?? {}))
    .map(([name, load]) => [name, lazyScreen(load, (Figure) => Figure)]),
);

/** It fills its box. Gestures and children belong to the ring, so they are left out where there is none. */
export function Shown({ name, since, ...ring }: ShownProps): ReactNode {
  const card = useOpenCard();
  const isPhone = useMedia('screen and (max-width: 760px)');
  const hasAccounts = useContext(OwnLabelsContext) !== null;
  // A projector's large text leaves no room for a ring with accounts beside a board.
  const isCrowded = useUi(({ isPresenting }) => isPresenting) && hasAccounts;
  const hasLoop = useUi(({ frame, landed }) => (landed ?? frame)?.loop !== undefined);
  if (name === 'loop' && hasLoop)
    return (
      <WithoutRing card={card}>
        <LoopFigure />
      </WithoutRing>
    );
  const Figure = BOARDS.get(name) ?? figures.get(name);
  if (Figure || name === 'diagram')
    return (
      <WithoutRing card={card}>{Figure ? <Figure /> : <DiagramFigure from={since} hasKey />}</WithoutRing>
    );
  // Without the board, only the key says what the values and slots are.
  if (name === 'ring' || name === 'loop') return <RingPicture {...ring} valueKey={<RingKey />} />;
  const board = name === 'ring and votes' ? <Votes namesLiars /> : <Board />;
  return isPhone || isCrowded ? (
    <OneAtATime {...ring} board={board} card={card} />
  ) : (
    <RingPicture {...ring} board={board} />
  );
}

interface WithoutRingProps {
  readonly card: string | null;
  readonly children: ReactNode;
}

function WithoutRing({ card, children }: WithoutRingProps): ReactNode {
  return (
    <div className="picture" data-in-view>
      <div className="picture-parts" ref={fillParent}>
        <div className="picture-board shown">{children}</div>
        <div className="picture-board">{card !== null && <PictureCard id={card} />}</div>
      </div>
    </div>
  );
}

/** Shows the ring or the board. The screen, the focus or the protocol chooses, until the learner switches. */
function OneAtATime({ board, card, ...ring }: RingPictureProps & Pick<WithoutRingProps, 'card'>): ReactNode {
  const description = useDescription();
  // A focus that points at nothing leaves the learner's choice alone.
  const focus = description.focus?.words || description.focus?.part ? description.focus : null;
  const [choice, setChoice] = useState<{ readonly focus: typeof focus; readonly isBoard: boolean }>();
  const main = useUi(selectMainPart);
  const first = description.first ?? focus?.part ?? (ring.onReplica ? 'ring' : main);
  const isBoard = choice?.focus === focus ? choice.isBoard : first === 'board';
  return (
    <div className="one-view">
      {isBoard ? (
        <WithoutRing card={card}>{board}</WithoutRing>
      ) : (
        <RingPicture {...ring} valueKey={<RingKey />} />
      )}
      <Button look="quiet" onClick={() => setChoice({ focus, isBoard: !isBoard })}>
        {isBoard ? 'Show ring' : 'Show board'}
      </Button>
    </div>
  );
}
