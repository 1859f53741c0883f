/** Declares `compare`. */
import type { Command } from '../../../cli/command.ts';
import { limits } from '../../../core/scenario/limits.ts';
import { formatList } from '../../../core/scenario/problem.ts';
import { crowd, faultNames, networkNames, usualScript } from '../model/script.ts';
import { usualLoad, usualSteps } from '../model/steady/load.ts';

const command: Command = {
  name: 'compare',
  summary: 'Compare the latency, messages and throughput of several protocols.',
  help: 'Each protocol handles the same payments, on the same network and with the same fault.',
  example: 'compare --replicas 4,7 --fault crash',
  exitCodes: { 0: 'The comparison was printed, and no run violated safety.', 1: 'A run violated safety.' },
  flags: {
    '--protocols': {
      value: 'A,B',
      isId: true,
      help: 'The ids of the protocols, separated by commas.',
      default: 'all that keep a log; with --steady, those of the page',
    },
    '--replicas': {
      value: 'N,M',
      help: `Cluster sizes from 3 to ${limits.maxReplicas}, separated by commas.`,
      default: `${usualScript.replicas}; with --steady, ${usualSteps.replicas.join()}`,
    },
    '--network': {
      value: 'NAME',
      isId: true,
      help: `The kind of network: ${formatList(networkNames)}.`,
      default: networkNames[0],
    },
    '--fault': {
      value: 'NAME',
      isId: true,
      help: `What happens to the leader: ${formatList(faultNames)}.`,
      default: faultNames[0],
    },
    '--clients': {
      value: 'N',
      help:
        `Number of clients that pay at the same time, from 1 to ${crowd}. With --fault liar, there are ` +
        'at least 2. With --steady, you can give several, separated by commas.',
      default: `1; with --steady, ${usualLoad.clients}`,
    },
    '--payments': {
      value: 'N',
      help: 'Number of payments, from 1 to 100.',
      default: 'one for each client, but at least 3 with a fault',
    },
    '--steady': {
      help: 'Measure throughput instead. No replica fails, and each client pays again when it is answered.',
    },
    '--uplink': {
      value: 'MBPS',
      help: 'With --steady: the Mbit/s that each replica has for all that it sends.',
      default: usualLoad.uplinkMbps,
    },
    '--request-bytes': {
      value: 'N',
      help: 'With --steady: the bytes that are added to each request, so that it stands for a batch.',
      default: usualLoad.requestBytes,
    },
    '--seed': { value: 'N', help: 'Random seed.', default: usualScript.seed },
    '--csv': { help: 'Print a CSV table with one row for each protocol and size.' },
    '--json': { help: 'Print JSON with the key rows. Each row includes the session file of its run.' },
  },
  run: async (cli, given) => (await import('./compare.ts')).printComparison(cli, given),
};

export const commands = [command];
