/** The picture of a run: the ring shows who talks, and the board what each one holds. It fills its box. */
import type { ReactNode } from 'react';
import { Board } from '../board/board.tsx';
import { type Gestures, GesturesContext } from '../stage/gestures.ts';
import { Stage } from '../stage/stage.tsx';
import './picture.css';

interface PictureProps extends Gestures {
  /** False shows the ring alone. */
  readonly board?: boolean;
  /** Lies over the ring, in a box of the ring's size. */
  readonly children?: ReactNode;
}

export function Picture({ board = true, children, ...gestures }: PictureProps) {
  return (
    <GesturesContext.Provider value={gestures}>
      <div className="picture" data-in-view>
        <div className="picture-parts" data-figure={board ? 'Ring and board' : undefined}>
          <div className="picture-ring">
            <Stage isAlone={!board} />
            {children}
          </div>
          {board && (
            <div className="picture-board">
              <Board />
            </div>
          )}
        </div>
      </div>
    </GesturesContext.Provider>
  );
}
