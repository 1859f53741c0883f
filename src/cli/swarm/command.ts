/** Declares `swarm`. */
import type { Command } from '../command.ts';
import { coresFlag, protocolFlag } from '../flags.ts';

export const swarm: Command = {
  name: 'swarm',
  summary: 'Test a protocol with many random scenarios.',
  help: 'Each seed gives one scenario with its own size, delays, losses, crashes and partitions.',
  example: 'swarm --protocol pbft --seeds 1..20 --small --liars',
  exitCodes: {
    0: 'No run failed.',
    1: 'A run violated a verdict or stalled. Standard error says how to repeat it.',
    2: 'The input is invalid, a run hangs, or the disk, the memory or the queue failed.',
  },
  takesProtocolFile: true,
  flags: {
    '--protocol': protocolFlag,
    '--seeds': { value: 'A..B', isRequired: true, help: 'Run every seed from A to B, inclusive.' },
    '--deep': {
      help:
        'Let an adversary watch each run and aim faults and lies at its events. It replaces the flags ' +
        'that choose faults, and lists the rules that no run reached.',
    },
    '--budget': {
      value: 'EVENTS',
      help: 'Stop after the run that brings the total to this many events, even if seeds are left.',
    },
    '--liars': {
      help:
        'Let some of the faulty replicas lie in random ways. If the protocol tolerates only crashes, ' +
        'one replica lies.',
    },
    '--colluders': {
      help:
        'Let f + 1 replicas lie together, instead of --liars. Forks are counted. A run fails only if ' +
        'an honest replica is convicted, or if a verdict is violated although agreement tolerates that ' +
        'many liars.',
    },
    '--members': {
      help:
        'Generate short runs in which the members and their weights change. Faults then count by ' +
        'weight.',
    },
    '--every-fault': {
      help:
        'Generate faults of every kind. After a fault that it does not tolerate, the protocol only has ' +
        'to recover.',
    },
    '--gst': { help: 'Make messages very slow until a random global stabilisation time (GST).' },
    '--combined': {
      help: 'Add standing rules that lose or delay messages, and give each liar several lies.',
    },
    '--small': {
      help: 'Give most runs few replicas and requests, which finds more failures in the same time.',
    },
    '--cores': coresFlag,
    '--queue': {
      value: '[URL]',
      help:
        'Send the runs to the workers of a queue (see "work"), instead of using --cores. Repeat the ' +
        'command to resume an interrupted swarm.',
    },
    '--save': {
      value: 'DIR',
      help:
        'Save each failing run in this folder, as a session file for "run". With --deep, the first ' +
        'failure of each kind is shrunk.',
    },
    '--json': {
      help: 'Print JSON with the keys protocol, seeds, runs, violated, stalled, lapsed and wallMs.',
    },
  },
  run: async (cli, given) => (await import('./swarm.ts')).runSwarm(cli, given),
};
