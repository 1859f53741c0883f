/** The layout of a picture, with the ring in it. Home uses it alone, and so loads no board. */
import type { ReactNode } from 'react';
import { type Gestures, GesturesContext } from '../stage/gestures/gestures.ts';
import { Stage } from '../stage/stage.tsx';
import './picture.css';

export interface RingPictureProps extends Gestures {
  /** Stands beside the ring, or below it. */
  readonly board?: ReactNode;
  /** Lies over the ring, in a box of the ring's size. */
  readonly children?: ReactNode;
}

export function RingPicture({ board, children, ...gestures }: RingPictureProps) {
  return (
    <GesturesContext.Provider value={gestures}>
      <div className="picture" data-in-view>
        <div className="picture-parts" data-figure={board ? 'Ring and board' : undefined}>
          <div className="picture-ring">
            <Stage isAlone={!board} />
            {children}
          </div>
          {board && <div className="picture-board">{board}</div>}
        </div>
      </div>
    </GesturesContext.Provider>
  );
}
