/** What edition 4 changed in the catalogue and in the rules. */
import {
  CLASSICS,
  canBreakAssumption,
  canFillBounds,
  canLoseLeader,
  type Edition,
  hasBadLinks,
  hasRollup,
  isLie,
  mayTrade,
  namesSides,
} from './concerns.ts';

export const edition4: Edition = {
  before: {},
  added: ({ applicationBugs = [] }) =>
    applicationBugs.some(({ bug }) => ['no-reserve', 'safer-at-any-price'].includes(bug)),
  changed: ['trading-day', 'ledger-settled-again', 'raft-removed-server', 'nine-keys-one-firm'],
  corrected: [
    {
      what: 'that a run goes on until a lost leader is replaced',
      concerns: (run) => ['raft', 'paxos'].includes(run.protocol.id) && canLoseLeader(run),
    },
    {
      what: 'what the clearing house allows, and who pays for a default or at a settlement',
      concerns: mayTrade,
    },
    {
      what: 'which blocks a replica keeps and fetches when a liar sends many, or when it lacks many',
      concerns: canFillBounds,
    },
    {
      what: 'how objects and lists are read in a JSON file of rows',
      concerns: ({ workload }) => /^file:.*\.json$/i.test(workload.source),
    },
    {
      what: 'who counts as faulty, when a message misses its round, and the verdicts beyond f',
      concerns: (run) => CLASSICS.includes(run.protocol.id) && canBreakAssumption(run),
    },
    {
      what: 'that the leak, or quorums that can miss each other, give up safety',
      concerns: ({ protocol }) =>
        ['leak', 'promises', 'acceptances'].some((name) => protocol.options.own?.[name]),
    },
    {
      what: 'that a certain stall is not put down to chance',
      concerns: (run) =>
        ['raft', 'paxos'].includes(run.protocol.id)
          ? hasBadLinks(run)
          : run.protocol.id === 'hotstuff' && run.protocol.options.own?.viewsPerLeader === 1,
    },
    {
      what: 'that a liar in PBFT tells two stories if no sides are named',
      concerns: ({ protocol, commands }) =>
        protocol.id === 'pbft' &&
        commands.some((command) => isLie('equivocate', 'double-vote')(command) && !namesSides(command)),
    },
    {
      what: 'what a liar in Tendermint says if no sides are named, or while it knows only one request',
      concerns: ({ protocol, commands, hidden }) =>
        protocol.id === 'tendermint' && (hidden !== undefined || commands.some(isLie('equivocate'))),
    },
    {
      what: 'which rows use up time in a rollup, and that it pays out no more than it holds',
      concerns: hasRollup,
    },
  ],
};
