/** The subjects that lead to this lab in the search. */
import type { Subject } from '../../../protocols/about.ts';

export const subjects: readonly Subject[] = [
  {
    title: 'Geo-replication',
    also: ['latency', 'WAN', 'regions', 'data centres', 'data centers', 'ping', 'round trip', 'RTT'],
    hash: '#/map',
    says: 'Place replicas on a map, and see how their distances delay a payment.',
  },
];
