/** What edition 2 changed in the catalogue and in the rules. */
import { byzantineCluster, surelyCorrect } from '../../../core/kernel/cluster.ts';
import { type Edition, hasQueue, isCommand, isLie } from './concerns.ts';

/** The first edition had random delays in scenarios with liars. Equal delays make a clearer diagram. */
const drawnDelays = { network: { delayMs: { min: 10, max: 20 } } };

export const edition2: Edition = {
  before: {
    'equivocating-primary': drawnDelays,
    'fork-two-colluders': drawnDelays,
    'lie-drop-client': drawnDelays,
    'lie-equivocate-1-2': drawnDelays,
    'lie-forged-certificate': drawnDelays,
    'lie-garbage-replies': drawnDelays,
    'lie-hidden-certificate': drawnDelays,
    'lie-pp-to-some': drawnDelays,
    'lie-sequence-gap': drawnDelays,
    'lie-sequence-jump': drawnDelays,
    'lie-silent-primary': drawnDelays,
    'lie-slow-primary': drawnDelays,
    'lie-small-v': drawnDelays,
    'lie-spam': drawnDelays,
    'lie-twin': drawnDelays,
    'lie-wrong-o': drawnDelays,
    'silent-backup': drawnDelays,
    'streamlet-equivocation': drawnDelays,
    'streamlet-every-third': drawnDelays,
    'streamlet-fork': drawnDelays,
    'streamlet-short-chain': drawnDelays,
    'streamlet-silent-leader': drawnDelays,
  },
  added: ({ id, protocol, applicationBugs }) =>
    ['raft', 'tendermint', 'nakamoto'].includes(protocol.id) ||
    ['trading-day', 'halted-market', 'lying-oracles', 'paid-twice'].includes(id) ||
    applicationBugs !== undefined,
  corrected: [
    {
      what: 'how long a request may wait in a queue before progress is violated',
      concerns: hasQueue,
    },
    {
      what: 'how long a run with more than 200 requests goes on',
      concerns: ({ until, workload: { count, commands } }) =>
        until.ms === undefined && (count ?? commands.length) > 200,
    },
    {
      what: 'how many replicas must be up before progress is expected',
      concerns: ({ protocol: { replicas } }) => {
        const faults = byzantineCluster.faultsOf(replicas);
        return byzantineCluster.quorum(replicas, faults) < surelyCorrect(replicas, faults);
      },
    },
    {
      what: 'who counts as correct after a lost disk',
      concerns: ({ commands }) => commands.some(isCommand('lose-disk')),
    },
    {
      what: 'that a restart mends a damaged state in Streamlet',
      concerns: ({ protocol, commands }) =>
        protocol.id === 'streamlet' &&
        commands.some(isCommand('corrupt')) &&
        commands.some(isCommand('recover')),
    },
    {
      what: 'which votes of liars the verdicts of Streamlet count',
      concerns: ({ protocol, commands, hidden }) =>
        protocol.id === 'streamlet' && (hidden !== undefined || commands.some(isCommand('behave', 'alter'))),
    },
    {
      what: 'the verdict on results that clients accept',
      concerns: ({ protocol, commands, hidden }) =>
        protocol.bugs.length > 0 || hidden !== undefined || commands.some(isCommand('behave')),
    },
    {
      what: 'what the lie “equivocate” says while only one request is known',
      concerns: ({ commands, hidden }) =>
        hidden !== undefined || commands.some(isLie('equivocate', 'double-vote')),
    },
    {
      what: 'when a PBFT replica gives up on its leader, and how it catches up',
      concerns: (run) =>
        run.protocol.id === 'pbft' &&
        (run.commands.length > 0 || run.hidden !== undefined || run.network.lossRate > 0 || hasQueue(run)),
    },
    {
      what: 'that nobody must catch up to a slot that all have forgotten in restarts',
      concerns: ({ commands }) => commands.filter(isCommand('recover')).length > 1,
    },
    {
      what: 'which tentative replies a PBFT client counts together',
      concerns: ({ protocol }) => protocol.id === 'pbft' && protocol.options.tentative,
    },
  ],
};
