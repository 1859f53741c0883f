/** What situations add to the command line. */
import { ask } from './ask.ts';

export const commands = [ask];
