/** What edition 9 changed in the catalogue and in the rules. */
import { type Edition, isLie } from './concerns.ts';

const ADDED_SCENARIOS = [
  'streamlet-payment',
  'tendermint-payment',
  'nakamoto-payment',
  'paxos-payment',
  'hotstuff-payment',
  'jolteon-payment',
  'simplex-payment',
  'mysticeti-payment',
  'gasper-payment',
  'generals-honest',
];

export const edition9: Edition = {
  before: {},
  added: ({ id }) => ADDED_SCENARIOS.includes(id),
  changed: [],
  corrected: [
    {
      what: 'that a liar is no fault if it is stopped before it has sent or withheld anything',
      concerns: ({ commands }) => commands.some(isLie('honest')),
    },
  ],
};
