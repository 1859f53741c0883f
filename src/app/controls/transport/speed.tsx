/** The speed of playing, from 1/16 to as fast as possible. */
import { useActions, useUi } from '../../store/hooks/use-store.ts';

/** At speed 1, one network delay takes 0.9 s. */
const SPEEDS: readonly number[] = [1 / 16, 1 / 8, 1 / 4, 1 / 2, 1, 2, 4, 8, 16, Number.POSITIVE_INFINITY];

export function SpeedControl() {
  const speed = useUi((state) => state.speed);
  const { setSpeed } = useActions();
  const index = SPEEDS.indexOf(speed);
  return (
    <label className="transport-group transport-speed">
      <span className="transport-name">Speed</span>
      <input
        type="range"
        min={0}
        max={SPEEDS.length - 1}
        step={1}
        value={index}
        aria-valuetext={speedWords(speed)}
        title={`Speed: ${speedWords(speed)}`}
        onChange={(change) => setSpeed(SPEEDS[change.target.valueAsNumber] ?? 1)}
      />
      <span aria-hidden="true">{speedMark(speed)}</span>
    </label>
  );
}

function speedWords(speed: number): string {
  if (!Number.isFinite(speed)) return 'as fast as it goes';
  return speed < 1 ? `1/${Math.round(1 / speed)} speed` : `${speed} times`;
}

function speedMark(speed: number): string {
  if (!Number.isFinite(speed)) return 'max';
  return speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}×`;
}
