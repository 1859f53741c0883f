/** What edition 8 changed in the catalogue and in the rules. */
import type { Edition } from './concerns.ts';

export const edition8: Edition = {
  before: {},
  added: () => false,
  changed: [],
  corrected: [],
};
