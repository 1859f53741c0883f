/** One line of the feed: time, importance, sentence, and the rule with its paper. */

import { Mail } from 'lucide-react';
import type { FeedLine } from '../../session/frames/frame.ts';
import { inMs } from '../format/names.ts';
import { useActions } from '../store/hooks/use-store.ts';
import { LinkButton } from '../widgets/button.tsx';
import { WeightMark } from '../widgets/marks.tsx';
import { useNamed } from '../widgets/names.ts';

interface FeedRowProps {
  /** Undefined while the list gets shorter. */
  readonly line: FeedLine | undefined;
  readonly index: number;
  readonly count: number;
  /** Distance from the top of the list, px. */
  readonly top: number;
  readonly measure: (element: HTMLElement | null) => void;
  readonly current: boolean;
  /** True if the line above has the same time. */
  readonly sameTime: boolean;
  /** True for the list's only tab stop. */
  readonly stop: boolean;
}

export function FeedRow(props: FeedRowProps) {
  const named = useNamed();
  const { line, index, current, sameTime, stop } = props;
  const { move, select } = useActions();
  if (line === undefined) return null;
  const { message } = line;
  return (
    <li
      className={`feed-row is-${line.weight}${current ? ' is-current' : ''}`}
      ref={props.measure}
      data-index={index}
      aria-setsize={props.count}
      aria-posinset={index + 1}
      style={{ transform: `translateY(${props.top}px)` }}
    >
      {(!sameTime || current) && <time className="feed-time hint">{inMs(line.at)}</time>}
      <button
        type="button"
        className="feed-line list-row bare"
        data-row={index}
        tabIndex={stop ? 0 : -1}
        aria-current={current || undefined}
        onClick={() => void move({ kind: 'event', target: line.event + 1 })}
      >
        <WeightMark weight={line.weight} />
        <span className="feed-text">
          {weightWord[line.weight] !== '' && (
            <span className="visually-hidden">{weightWord[line.weight]}: </span>
          )}
          {named(line.sentence)}
          {line.rule !== null && <RuleText rule={line.rule} />}
        </span>
      </button>
      {current && message !== null && (
        <LinkButton
          look="feed-open"
          tabIndex={stop ? 0 : -1}
          onClick={() => select({ kind: 'message', id: message })}
        >
          <Mail size={14} /> Open the message
        </LinkButton>
      )}
    </li>
  );
}

/** "prepared · OSDI'99 §4.2" */
function RuleText({ rule }: { readonly rule: NonNullable<FeedLine['rule']> }) {
  return (
    <span className="feed-rule hint">
      {rule.title}
      {rule.source !== '' && <> · {rule.source}</>}
    </span>
  );
}

const weightWord: Readonly<Record<FeedLine['weight'], string>> = {
  quiet: '',
  normal: '',
  milestone: 'Milestone',
  fault: 'Fault',
  violation: 'Violation',
};
