/** A refusal that the teacher settles with a setting. The page names its control, and `grade` its flag. */
import { type Checked, type Refused, refuse } from '../../../../../core/scenario/problem.ts';

export type GradebookSetting = 'challenge' | 'column' | 'column or new' | 'points';

export type Asked<T> = Checked<T> & { readonly setting?: GradebookSetting };

export type Question = Refused & { readonly setting: GradebookSetting };

export function ask(setting: GradebookSetting, problem: string): Question {
  return { ...refuse(problem), setting };
}

/** @param remedies what to do about each setting, such as "set the points with --points" */
export function describeRefusal(
  { problem, setting }: Refused & Partial<Question>,
  remedies: Readonly<Record<GradebookSetting, string>>,
): string {
  return setting === undefined ? problem : `${problem}, so ${remedies[setting]}`;
}
