/** The challenges that come with the page, from easy to hard. */
import { builtIn, path } from '../../path/ui/built-in.ts';
import { type Challenge, inOrder } from '../model/challenge.ts';

export const challenges: readonly Challenge[] = inOrder(builtIn('challenge'), path);
