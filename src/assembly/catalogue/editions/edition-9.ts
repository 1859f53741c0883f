/** What edition 9 changed in the catalogue and in the rules. */
import { type Edition, isLie } from './concerns.ts';

export const edition9: Edition = {
  before: {},
  added: () => false,
  changed: [],
  corrected: [
    {
      what: 'that a liar is no fault if it is stopped before it has sent or withheld anything',
      concerns: ({ commands }) => commands.some(isLie('honest')),
    },
  ],
};
