/** For ten placements, prints the measured latency, the formula’s, the minimum and the awaited city. */

import { good } from '../../../../test/support/pages.ts';
import { mapRuns } from '../service.ts';
import { byFormula, placements } from './placements.ts';

for (const { placement, latency, least, awaited } of good(await mapRuns(placements))) {
  const { protocol, replicas, client } = placement;
  const times = [Number(latency) / 1000, byFormula(placement).latency, least.time / 1000];
  const cells = [protocol, [...new Set(replicas)].join(', '), client, ...times.map((ms) => ms.toFixed(2))];
  process.stdout.write(`| ${cells.join(' | ')} | ${replicas[Number(awaited)]} |\n`);
}
