/** The words of one line of a listing, with its phrases to strike out and its numbers to change. */

import { Minus, Plus } from 'lucide-react';
import { Fragment, type KeyboardEvent, type ReactNode } from 'react';
import type { Threshold } from '../../core/kernel/shown/listing.ts';
import type { LinePart, LineWords, Phrase } from '../../core/text/listing.ts';
import { fieldName } from '../../core/text/names.ts';
import { IconButton } from '../widgets/button.tsx';
import { Named } from '../widgets/names.ts';
import './listing.css';

/** The rules as they are set, and the ways to change them. What has no handler is plain text. */
export interface RuleSettings {
  readonly thresholds: Readonly<Record<string, Threshold>>;
  /** The names of the planted bugs. */
  readonly dropped: readonly string[];
  readonly onStrike?: (bug: string, isStruck: boolean) => void;
  /** Absent: every phrase can be struck out. */
  readonly canStrike?: (bug: string) => boolean;
  readonly steppers?: Steppers;
}

interface Steppers {
  readonly max: number;
  readonly onChange: (name: string, value: number) => void;
  /** The reason why the numbers cannot be changed in this run. */
  readonly whyFixed?: string | undefined;
}

interface LineTextProps {
  readonly line: LineWords;
  readonly settings: RuleSettings;
}

export function LineText({ line, settings }: LineTextProps): ReactNode {
  const show = (parts: readonly LinePart[]): ReactNode =>
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a line never change their order.
    parts.map((part, index) => <Fragment key={index}>{showPart(part, settings)}</Fragment>);
  if (line.when.length === 0) return <p className="listing-words">{show(line.action)}</p>;
  return (
    <p className="listing-words">
      <b>When</b> {show(line.when)}, <span className="listing-action">{show(line.action)}</span>
    </p>
  );
}

function showPart(part: LinePart, settings: RuleSettings): ReactNode {
  if (part.kind === 'phrase') return showPhrase(part, settings);
  if (part.kind === 'threshold') return showThreshold(part.name, settings);
  return part.kind === 'code' ? <code>{part.text}</code> : <Named text={part.text} />;
}

function showPhrase({ text, bug }: Phrase, { dropped, onStrike, canStrike }: RuleSettings): ReactNode {
  const isStruck = dropped.includes(bug);
  const words = isStruck ? <del>{text}</del> : text;
  if (onStrike === undefined || canStrike?.(bug) === false) return words;
  const onKeyDown = (press: KeyboardEvent): void => {
    if (press.key !== ' ' && press.key !== 'Enter') return;
    press.preventDefault();
    press.stopPropagation();
    onStrike(bug, !isStruck);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a native control cannot wrap with its sentence.
    <span
      role="checkbox"
      className="listing-phrase"
      data-rule={bug}
      tabIndex={0}
      aria-checked={!isStruck}
      onClick={() => onStrike(bug, !isStruck)}
      onKeyDown={onKeyDown}
    >
      {words}
    </span>
  );
}

function showThreshold(name: string, { thresholds, steppers }: RuleSettings): ReactNode {
  const threshold = thresholds[name];
  if (threshold === undefined) return `‹${name}›`;
  const { value, paper } = threshold;
  if (steppers === undefined) return <b data-threshold={name}>{value}</b>;
  const { max, onChange, whyFixed } = steppers;
  const label = fieldName(name);
  const button = (next: number): ReactNode => {
    const isAllowed = whyFixed === undefined && next >= 1 && next <= max;
    // A button that is really disabled would lose the focus at the end of the range.
    return (
      <IconButton
        icon={next < value ? Minus : Plus}
        look="quiet"
        label={`${next < value ? 'Lower' : 'Raise'} the ${label}`}
        aria-disabled={!isAllowed}
        onClick={() => isAllowed && onChange(name, next)}
      />
    );
  };
  return (
    <span className="listing-number" data-threshold={name} data-changed={value !== paper} title={whyFixed}>
      {button(Math.min(value - 1, max))}
      {/* Back at the paper's number, the caption or the answer speaks instead. */}
      <b aria-live={value === paper ? undefined : 'polite'}>{value}</b>
      {button(value + 1)}
    </span>
  );
}
