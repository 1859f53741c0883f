/** What edition 7 changed in the catalogue and in the rules. */
import type { Edition } from './concerns.ts';

export const edition7: Edition = {
  before: {},
  added: ({ protocol }) => protocol.options.quota !== undefined,
  changed: [],
  corrected: [],
};
