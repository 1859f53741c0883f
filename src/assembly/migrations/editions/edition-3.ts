/** What edition 3 changed in the catalogue and in the rules. */
import {
  CLASSICS,
  type Edition,
  hasBadLinks,
  hasJitter,
  hasMisreadRegion,
  isCommand,
  isLie,
} from './concerns.ts';

const family = ['paxos', 'hotstuff', 'jolteon', 'simplex', ...CLASSICS];

export const edition3: Edition = {
  before: {},
  added: ({ id, protocol }) =>
    family.includes(protocol.id) ||
    protocol.id === 'gasper' ||
    id === 'nakamoto-majority' ||
    protocol.id === 'mysticeti' ||
    protocol.bugs.some((bug) => ['no-commit-phase', 'no-pre-prepare'].includes(bug)),
  changed: [
    'bug-classic-quorum',
    'bug-any-candidate',
    'bug-change-too-early',
    'bug-own-length-acked',
    'bug-sent-counted',
    'bug-small-majority',
    // These change only after their violation, where the page goes on.
    'cut-longest-chain',
    'tendermint-amnesia',
    'tendermint-fork',
    'nine-keys-one-firm',
    'bug-no-lock',
    'bug-polka-unchecked',
    'bug-new-value-always',
    'bug-short-precommit-quorum',
    'bug-first-vote-only',
    'bug-lock-forgotten',
  ],
  corrected: [
    {
      what: 'how miners come to one chain, and what becomes of undone payments',
      concerns: ({ protocol }) => protocol.id === 'nakamoto',
    },
    {
      what: 'how Tendermint relays requests and treats early proposals',
      concerns: (run) =>
        run.protocol.id === 'tendermint' && (run.commands.length > 0 || hasBadLinks(run) || hasJitter(run)),
    },
    {
      what: 'how Streamlet catches up on a long fork',
      concerns: (run) => run.protocol.id === 'streamlet' && hasBadLinks(run),
    },
    {
      what: 'the verdicts of Raft after a lost or damaged disk',
      concerns: ({ protocol, commands }) =>
        protocol.id === 'raft' && commands.some(isCommand('lose-disk', 'corrupt')),
    },
    {
      what: 'that a commit of Raft without a majority violates a verdict at once',
      concerns: ({ protocol }) => protocol.id === 'raft' && protocol.bugs.length > 0,
    },
    {
      what: 'how long Raft may take to elect a leader',
      concerns: (run) => run.protocol.id === 'raft',
    },
    {
      what: 'when a run is quiet, and which replicas must answer or catch up',
      concerns: (run) => run.commands.some(({ do: verb }) => verb !== 'submit') || hasBadLinks(run),
    },
    {
      what: 'the verdicts where no liar is tolerated, or where f is too large',
      concerns: ({ protocol: { id, faults, replicas }, commands }) =>
        faults !== undefined ||
        (id === 'tendermint' && (replicas < 4 || commands.some(isCommand('members')))),
    },
    {
      what: 'changes of members while some are down',
      concerns: ({ commands }) => commands.some(isCommand('members')),
    },
    {
      what: 'which messages a composed lie or spam changes',
      concerns: ({ commands }) => commands.some(isCommand('alter')) || commands.some(isLie('tell', 'spam')),
    },
    {
      what: 'where some regions are, and how far from each other',
      concerns: hasMisreadRegion,
    },
  ],
};
