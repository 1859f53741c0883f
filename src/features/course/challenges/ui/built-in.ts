/** The challenges that come with the page, from easy to hard. */
import { builtInFiles, path } from '../../path/ui/built-in.ts';
import { type Challenge, inOrder } from '../model/challenge.ts';

export const challenges: readonly Challenge[] = inOrder(builtInFiles('challenge'), path);
