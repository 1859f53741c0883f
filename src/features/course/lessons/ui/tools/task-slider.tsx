/** The slider of a task, below its picture. The buttons let a finger reach every single number. */
import { Minus, Plus } from 'lucide-react';
import { type ReactNode, useId } from 'react';
import { Button } from '../../../../../app/widgets/button.tsx';
import { groupDigits } from '../../../../../core/text/names.ts';
import type { Slider } from '../../model/slider.ts';
import './task-slider.css';

interface TaskSliderProps {
  readonly slider: Slider;
  /** Absent while the picture shows none of the slider's numbers. */
  readonly value: number | undefined;
  readonly language: string | undefined;
  readonly onChange: (value: number) => void;
}

export function TaskSlider({ slider, value, language, onChange }: TaskSliderProps): ReactNode {
  const { label, min, max, step } = slider;
  const id = useId();
  const moveBy = (change: number): void =>
    onChange(value === undefined ? min : Math.max(min, Math.min(max, value + change)));
  return (
    <div className="task-slider">
      <p>
        <label htmlFor={id} lang={language}>
          {label}
        </label>{' '}
        <b aria-hidden="true">{value === undefined ? '?' : groupDigits(value)}</b>
      </p>
      <Button aria-label="Less" onClick={() => moveBy(-step)}>
        <Minus size={16} />
      </Button>
      <input
        id={id}
        type="range"
        min={min}
        max={max}
        step={step}
        value={value ?? min}
        onChange={({ target }) => onChange(target.valueAsNumber)}
        // The arrows would also turn the step.
        onKeyDown={(press) => press.key.startsWith('Arrow') && press.stopPropagation()}
      />
      <Button aria-label="More" onClick={() => moveBy(step)}>
        <Plus size={16} />
      </Button>
    </div>
  );
}
