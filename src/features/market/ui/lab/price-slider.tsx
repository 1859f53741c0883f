/** The slider for the price of bitcoin after the jump. */
import { type ReactNode, useId } from 'react';
import { maxRise, minRise } from '../../model/day.ts';
import { dayWords as words } from '../../text/day.ts';
import type { ChosenDay } from './use-day.ts';

export function PriceSlider({ chosen }: { readonly chosen: ChosenDay }): ReactNode {
  const { drag, release } = chosen;
  const { rise } = chosen.wanted;
  const id = useId();
  return (
    <div className="day-price">
      <label htmlFor={id}>{words.slider}</label>
      <input
        id={id}
        type="range"
        min={minRise}
        max={maxRise}
        value={rise}
        aria-valuetext={words.price(rise)}
        onChange={({ target }) => drag(Number(target.value))}
        onPointerUp={release}
        onTouchEnd={release}
        onKeyUp={release}
        onBlur={release}
      />
      <b aria-hidden="true">{words.price(rise)}</b>
    </div>
  );
}
