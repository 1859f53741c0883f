/** What edition 8 changed in the catalogue and in the rules. */
import { CLASSICS, type Edition, isCommand } from './concerns.ts';
import { canLag } from './edition-7.ts';

const ADDED_SCENARIOS = ['hotstuff-endless', 'tendermint-endless', 'paxos-endless'];

/** By protocol, because two protocols may have a bug of the same name. */
const ADDED_BUGS: Readonly<Record<string, readonly string[]>> = {
  pbft: ['anyone-proposes', 'no-new-view-timer', 'old-reports'],
  raft: ['old-terms-accepted', 'previous-term-unchecked', 'log-forgotten'],
  tendermint: ['no-precommit-wait', 'no-prevote-wait', 'any-proposer'],
  paxos: ['old-promises-counted'],
  hotstuff: ['newer-qc-ignored', 'votes-again', 'anyone-proposes', 'lock-not-saved'],
  jolteon: ['gap-unchecked', 'vote-not-saved'],
};

export const edition8: Edition = {
  before: {},
  added: ({ id, protocol }) =>
    ADDED_SCENARIOS.includes(id) || protocol.bugs.some((bug) => ADDED_BUGS[protocol.id]?.includes(bug)),
  changed: [],
  corrected: [
    {
      what: 'that a replica that is far behind asks again only if it has advanced',
      concerns: (run) => run.protocol.id === 'tendermint' && canLag(run),
    },
    {
      what: 'that a message never arrives before its round',
      concerns: ({ protocol, commands }) =>
        ['generals', 'dolev-strong'].includes(protocol.id) &&
        commands.some(isCommand('deliver', 'delay', 'say')),
    },
    {
      what: 'the time allowed for a laggard or a growing timeout, and when a stall counts as bad luck',
      concerns: (run) => !CLASSICS.includes(run.protocol.id) && canLag(run),
    },
    {
      what: 'when a damaged replica counts as repaired, and what its damage is blamed for',
      concerns: ({ commands }) => commands.some(isCommand('corrupt', 'operator')),
    },
    {
      what: 'which leader a client asks if it believes only a few replies',
      concerns: (run) => Boolean(run.protocol.options.own?.replyThreshold) && canLag(run),
    },
  ],
};
