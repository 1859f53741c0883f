/**
 * The causes and consequences of an event or a message as a tree: causes from the first to the nearest, then
 * the event itself, then its consequences.
 */

import type { FeedLine } from '../../../session/frames/frame.ts';
import { formatCount, inMs } from '../../format/names.ts';
import { useActions } from '../../store/hooks/use-store.ts';
import { useNamed } from '../../widgets/names.ts';

/** Causes and consequences shown at first. */
const NEAREST = 5;

interface CauseTreeProps {
  /** The nearest cause first. */
  readonly causes: readonly FeedLine[];
  /** The text of the event or message itself. */
  readonly self: string;
  readonly consequences: readonly FeedLine[];
}

export function CauseTree({ causes, self, consequences }: CauseTreeProps) {
  const named = useNamed();
  const shown = causes.slice(0, NEAREST).toReversed();
  const earlier = causes.slice(NEAREST);
  const later = consequences.slice(NEAREST);
  return (
    <div>
      {earlier.length > 0 && <More lines={earlier} words={formatCount(earlier.length, 'earlier cause')} />}
      {causes.length === 0 && <p className="hint">It has no earlier cause in this run.</p>}
      <Nested lines={shown}>
        <strong className="inset">{named(self)}</strong>
        {consequences.length === 0 ? (
          <p className="hint">It has no known direct effect.</p>
        ) : (
          <ul className="tree-leaves">{consequences.slice(0, NEAREST).map(renderItem)}</ul>
        )}
        {later.length > 0 && (
          <More lines={later} words={`${formatCount(later.length, 'more event')} it caused`} />
        )}
      </Nested>
    </div>
  );
}

interface NestedProps {
  /** The first cause first. */
  readonly lines: readonly FeedLine[];
  readonly children: React.ReactNode;
}

function Nested({ lines, children }: NestedProps) {
  const [line, ...inner] = lines;
  return (
    <ul className="tree-level">
      <li>
        {line !== undefined && <TreeLine line={line} />}
        {line === undefined ? children : <Nested lines={inner}>{children}</Nested>}
      </li>
    </ul>
  );
}

function TreeLine({ line }: { readonly line: FeedLine }) {
  const named = useNamed();
  const { move } = useActions();
  return (
    <button
      type="button"
      className="tree-line list-row bare"
      onClick={() => void move({ kind: 'event', target: line.event + 1 })}
    >
      <span className="hint">
        event {line.event + 1}, {inMs(line.at)}
      </span>
      {named(line.sentence)}
    </button>
  );
}

function renderItem(line: FeedLine) {
  return (
    <li key={line.event}>
      <TreeLine line={line} />
    </li>
  );
}

function More({ lines, words }: { readonly lines: readonly FeedLine[]; readonly words: string }) {
  const named = useNamed();
  return (
    <details>
      <summary>{named(words)}</summary>
      <ul>{lines.map(renderItem)}</ul>
    </details>
  );
}
