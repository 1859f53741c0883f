/** What edition 8 changed in the catalogue and in the rules. */
import type { Edition } from './concerns.ts';

export const edition8: Edition = {
  before: {},
  added: ({ id }) => ['hotstuff-endless', 'tendermint-endless', 'paxos-endless'].includes(id),
  changed: [],
  corrected: [],
};
