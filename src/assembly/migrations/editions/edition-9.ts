/** What edition 9 changed in the catalogue and in the rules. */
import type { Scenario } from '../../../core/scenario/types.ts';
import { type Edition, isCommand, isLie } from './concerns.ts';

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

/** By protocol, because two protocols may have a bug of the same name. */
const ADDED_BUGS: Readonly<Record<string, readonly string[]>> = {
  raft: ['votes-twice'],
  jolteon: ['anyone-proposes'],
};

/** Whether some links can be slower than the others. */
function hasUnevenDelays({ network, commands }: Scenario): boolean {
  const hasSlowLink = network.links.length > 0 || network.regions !== undefined;
  const hasQueuesOrRoutes = (network.bandwidthMbps ?? network.uplinkMbps ?? network.topology) !== undefined;
  return hasSlowLink || hasQueuesOrRoutes || commands.some(isCommand('delay-all', 'delay', 'link'));
}

export const edition9: Edition = {
  before: {},
  added: ({ id, protocol }) =>
    ADDED_SCENARIOS.includes(id) || protocol.bugs.some((bug) => ADDED_BUGS[protocol.id]?.includes(bug)),
  changed: [],
  corrected: [
    {
      what: 'that a liar is no fault if it is stopped before it has sent or withheld anything',
      concerns: ({ commands }) => commands.some(isLie('honest')),
    },
    {
      what: 'that slow replies, and slow links of a crashed replica or a liar, excuse no stall',
      concerns: hasUnevenDelays,
    },
  ],
};
