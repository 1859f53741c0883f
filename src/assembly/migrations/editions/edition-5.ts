/**
 * What edition 5 changed in the catalogue and in the rules. It hashes a large ledger by its root (ADR 4).
 * That is not listed as a correction, because a session of an earlier edition keeps its hash.
 */
import { byzantineCluster } from '../../../core/kernel/cluster.ts';
import {
  canMissView,
  type Edition,
  hasLieInWords,
  hasQueuesAndGst,
  hasRuleForPreVotes,
  isCommand,
  keepsBackRelayed,
} from './concerns.ts';

export const edition5: Edition = {
  before: {},
  added: () => false,
  changed: ['ledger-margin-by-order'],
  corrected: [
    {
      what: 'how many liars PBFT’s clients and verdicts allow for with a chosen quorum or a large f',
      concerns: ({ protocol: { id, replicas, faults = 0, options } }) =>
        id === 'pbft' && (Boolean(options.own?.quorum) || faults > byzantineCluster.faultsOf(replicas)),
    },
    {
      what: 'that the results of clients are compared with the decided log',
      concerns: ({ applicationBugs = [], commands, hidden, protocol }) =>
        applicationBugs.length > 0 ||
        commands.some(isCommand('corrupt')) ||
        ((protocol.options.tentative || commands.some(isCommand('read'))) &&
          (hidden !== undefined ||
            protocol.bugs.length > 0 ||
            commands.some(isCommand('behave', 'alter', 'say')))),
    },
    {
      what: 'that a standing rule counts for the verdicts only once it catches a message',
      concerns: ({ commands }) => commands.some(isCommand('drop-all', 'delay-all')),
    },
    {
      what: 'that a run without a time limit reaches its last command',
      concerns: ({ until, commands }) => until.ms === undefined && commands.some(({ atMs }) => atMs > 30_000),
    },
    { what: 'that a run goes on until a replica that was away has learnt the view', concerns: canMissView },
    {
      what: 'that a standing rule or a lie that keeps messages back also catches relayed messages',
      concerns: keepsBackRelayed,
    },
    { what: 'that a standing rule for votes spares pre-votes', concerns: hasRuleForPreVotes },
    { what: 'that a full queue loses no message in a network with a GST', concerns: hasQueuesAndGst },
    { what: 'which values a lie can name, and why a lie is refused', concerns: hasLieInWords },
  ],
};
