/** What the figures share: a slider, a verdict, a drawing that fills its box, and the focus of a lesson. */
import { Check, Hourglass, X } from 'lucide-react';
import { type ReactNode, useRef } from 'react';
import { type MarkAttributes, useMarks } from '../../../../app/store/hooks/use-focus.ts';
import { LinkButton } from '../../../../app/widgets/button.tsx';
import { type Size, useSize } from '../../../../app/widgets/use-size.ts';
import type { ScenarioSource } from '../../../../core/scenario/schema.ts';
import { markKey } from '../../../../session/frames/step-focus.ts';
import type { FigurePart } from '../../script/model/figures/names.ts';
import { RANGES } from '../../script/model/figures/settings.ts';

export interface AdjustableProps<Values> {
  readonly values: Values;
  readonly onChange: (changes: Readonly<Record<string, number>>) => void;
}

export interface RunFigureProps<Values> extends AdjustableProps<Values> {
  readonly onWatch: (scenario: ScenarioSource) => void;
  readonly isInLesson: boolean;
  /** True once the learner has moved a control. */
  readonly isChanged: boolean;
}

export function useParts(): (...parts: readonly FigurePart[]) => MarkAttributes {
  const marks = useMarks();
  return (...parts) => marks(...parts.map(markKey.part));
}

interface SliderProps<Key extends string> extends AdjustableProps<Readonly<Record<NoInfer<Key>, number>>> {
  readonly name: Key;
  readonly label: string;
  readonly unit?: string;
}

export function Slider<Key extends keyof typeof RANGES>(props: SliderProps<Key>) {
  const { name, label, unit, values, onChange } = props;
  return (
    <label className="flex-column flex-fill">
      <span>
        {label} = <b>{values[name]}</b> {unit}
      </span>
      <input
        type="range"
        aria-label={label}
        {...RANGES[name]}
        value={values[name]}
        onChange={({ target }) => onChange({ [name]: target.valueAsNumber })}
        // In a lesson, the arrows would also turn the step.
        onKeyDown={(press) => press.key.startsWith('Arrow') && press.stopPropagation()}
      />
    </label>
  );
}

interface OutcomeProps {
  readonly part: 'safety' | 'liveness';
  /** Null while it is open. */
  readonly holds: boolean | null;
  /** What it says if the property holds, and if it does not. */
  readonly words?: readonly [string, string];
  readonly reason: ReactNode;
  readonly children?: ReactNode;
}

export function Outcome({ part, holds, words, reason, children }: OutcomeProps) {
  const [yes, no] = words ?? (part === 'safety' ? ['Safe', 'Not safe'] : ['Live', 'Not live']);
  const [Icon, word] = holds === null ? [Hourglass, 'Waiting'] : holds ? [Check, yes] : [X, no];
  return (
    <div className="fig-outcome" data-outcome={part} data-holds={holds} {...useParts()(part)}>
      <p>
        <strong className="flex-inline">
          <Icon size="1em" strokeWidth={3} /> {word}
        </strong>{' '}
        <span>{reason}</span>
      </p>
      {children}
    </div>
  );
}

export function WatchButton({ label, onClick }: { readonly label: string; readonly onClick: () => void }) {
  return (
    <LinkButton aria-haspopup="dialog" onClick={onClick}>
      {label}
    </LinkButton>
  );
}

interface FigureRowProps {
  readonly title: string;
  readonly children: ReactNode;
}

/** A row of a figure. On the figure's own screen it is a card with a title, if there is room. */
export function FigureRow({ title, children }: FigureRowProps): ReactNode {
  return (
    <div className="fig-row">
      <h2>{title}</h2>
      {children}
    </div>
  );
}

export interface DrawingBox extends Size {
  /** The size of its text, in px. */
  readonly em: number;
}

interface DrawingProps {
  readonly label: string;
  readonly children: (box: DrawingBox) => ReactNode;
}

/** It is laid out in px, so that its text does not shrink with its box. */
export function Drawing({ label, children }: DrawingProps) {
  const element = useRef<HTMLDivElement>(null);
  const size = useSize(element);
  const em = size
    ? Math.max(12, Math.min(24, size.height / 8, Math.max(size.width / 48, Math.min(17, size.width / 32))))
    : 0;
  return (
    <div className="fig-drawing" ref={element} aria-busy={size === null}>
      <svg role="img" aria-label={label} fontSize={em}>
        {size !== null && size.width > 0 && children({ ...size, em })}
      </svg>
    </div>
  );
}
