/** What edition 9 changed in the catalogue and in the rules. */
import type { Edition } from './concerns.ts';

export const edition9: Edition = {
  before: {},
  added: () => false,
  changed: [],
  corrected: [],
};
