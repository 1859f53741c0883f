/** The slider of a task with `tools: slider`. An address keeps the learner's number, as in `did=80000`. */
import type { ScriptLine } from '../../script/model/lines.ts';
import { expectedError } from '../../script/model/mistake.ts';

export interface Slider {
  /** The name that `let:` lines, claims and blanks use for its number. */
  readonly name: string;
  readonly label: string;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  /** The number that the picture of the question shows. Absent if it shows none of them. */
  readonly start?: number;
}

const FORM = /^slider ([a-z][a-z-]*) from (\d{1,9}) to (\d{1,9})(?: by (\d{1,9}))? ?\| ?(.+)$/;

export function parseSlider({ text, line }: ScriptLine): Slider {
  const [, name, from, to, by = '1', label] = FORM.exec(text) ?? [];
  if (name === undefined || label === undefined)
    throw expectedError(`a slider such as 'slider price from 100 to 500 by 50 | Price in USD'`, text, line);
  const slider = { name, label, min: Number(from), max: Number(to), step: Number(by) };
  if (slider.max > slider.min && isPosition(slider, slider.max)) return slider;
  throw expectedError('a slider that rises to its end in equal steps', text, line);
}

/** Null unless the text is one of the slider's numbers. */
export function readPosition(slider: Slider, did = ''): number | null {
  return /^\d+$/.test(did) && isPosition(slider, Number(did)) ? Number(did) : null;
}

function isPosition({ min, max, step }: Slider, value: number): boolean {
  return value >= min && value <= max && (value - min) % step === 0;
}
