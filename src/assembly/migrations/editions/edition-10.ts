/** What edition 10 changed in the catalogue and in the rules. */
import type { Edition } from './concerns.ts';

export const edition10: Edition = {
  before: {},
  added: () => false,
  changed: [],
  corrected: [],
};
