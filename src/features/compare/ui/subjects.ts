/** The subjects that lead to this lab in the search. */
import type { Subject } from '../../../protocols/about.ts';

export const subjects: readonly Subject[] = [
  {
    title: 'Performance of the protocols',
    also: ['benchmark', 'latency', 'message complexity', 'speed', 'comparison'],
    hash: '#/compare',
    says: 'Compare the delays and messages of several protocols. The times are simulated.',
  },
  {
    title: 'Throughput and scalability',
    also: ['bandwidth', 'bottleneck', 'scaling', 'steady load', 'transactions per second', 'TPS'],
    hash: '#/throughput',
    says: 'See how many requests a protocol orders in a second, and what limits it.',
  },
];
