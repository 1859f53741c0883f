/** What edition 10 changed in the catalogue and in the rules. */
import type { Edition } from './concerns.ts';

const ADDED_SCENARIOS = [
  'pbft-log',
  'raft-log',
  'paxos-log',
  'tendermint-log',
  'hotstuff-log',
  'jolteon-log',
  'streamlet-log',
  'simplex-log',
  'mysticeti-log',
  'gasper-log',
  'nakamoto-log',
  'pbft-gap',
  'raft-both-sides',
  'raft-high-term',
  'hotstuff-full-pipeline',
];

export const edition10: Edition = {
  before: {},
  added: ({ id, protocol }) => ADDED_SCENARIOS.includes(id) || protocol.bugs.includes('late-confirmations'),
  changed: [],
  corrected: [],
};
