/** The run that a lesson opens with the name of a figure. It is loaded with the first such line. */

import { parseSetting } from '../model/figures/settings.ts';
import { timeScenario } from '../model/figures/time.ts';
import { expectedError } from '../model/mistake.ts';

/** The JSON for `scenario: time GST = 500`. The other figures have more than one run. */
export function scenarioOfFigure(text: string): string {
  const setting = parseSetting(text);
  if (setting.name !== 'time') throw expectedError('a scenario, or the figure time', setting.name);
  return JSON.stringify(timeScenario(setting.values));
}
