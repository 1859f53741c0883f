/** What the proofs add to the command line. */
import { prove } from './prove.ts';

export const commands = [prove];
