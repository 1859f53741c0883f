/** The mark of a message, as on the stage. Screen readers get the word beside it instead. */
import type { MessageSummary, Shape } from '../../core/kernel/present.ts';
import { valueColour } from '../format/value-colours.ts';
import { createLetterLookup, letterOfMessage } from '../format/values.ts';
import { useUi } from '../store/hooks/use-store.ts';
import '../widgets/marks.css';

interface MessageMarkProps {
  readonly type: string;
  /** A type alone has no value, and is neutral. */
  readonly summary?: MessageSummary;
}

export function MessageMark({ type, summary }: MessageMarkProps) {
  const style = useUi(({ info }) => info?.protocol.messages.find((message) => message.type === type));
  const colour = useUi(({ frame }) =>
    frame && summary
      ? valueColour(frame, letterOfMessage(frame, createLetterLookup(frame), summary))
      : 'neutral',
  );
  if (style === undefined) return null;
  const empty = summary?.hollow === true || style.hollow === true;
  return (
    <svg className="mark" data-colour={colour} viewBox="0 0 16 16" aria-hidden="true">
      <path className={empty ? 'mark-hollow' : 'mark-solid'} d={paths[style.shape]} />
      {style.double === true && <path className="mark-inner" d={paths[style.shape]} transform={inward} />}
    </svg>
  );
}

const inward = 'translate(8 8) scale(0.5) translate(-8 -8)';

const paths: Readonly<Record<Shape, string>> = {
  tag: 'M1.5 4H10l4.5 4L10 12H1.5z',
  'tag-left': 'M14.5 4H6L1.5 8 6 12h8.5z',
  square: 'M2.5 2.5h11v11h-11z',
  triangle: 'M8 2 14.5 13.5h-13z',
  disc: 'M8 2a6 6 0 1 0 0 12A6 6 0 1 0 8 2z',
  hexagon: 'M4.8 2.5h6.4L14.4 8l-3.2 5.5H4.8L1.6 8z',
  diamond: 'M8 1.2 14.8 8 8 14.8 1.2 8z',
  bar: 'M1.5 5.5h13v5h-13z',
};
