/**
 * `node scripts/run-ts.mjs src/features/market/test/trading.bench.ts [--transactions N]`: random trading on a
 * ledger without mistakes, judged by every invariant after each transaction. Then the same with each mistake:
 * which check finds it, and after how many transactions.
 */
import { parseArgs } from 'node:util';
import * as fc from 'fast-check';
import { drawnBugs, drawnTrading, tradeAll } from './support/drawn-market.ts';

const { values } = parseArgs({ options: { transactions: { type: 'string', default: '100000' } } });
const wanted = Number(values.transactions);
/** Markets that are tried with each mistake. */
const markets = 25;

const started = performance.now();
let [sent, seed] = [0, 0];
while (sent < wanted) {
  const all = (await fc.sample(drawnTrading, { seed, numRuns: 1 }))[0] ?? [];
  const traded = tradeAll(all);
  sent += traded.sent;
  if (traded.violated.length > 0) {
    process.stdout.write(`market ${seed}, transaction ${traded.sent}: ${traded.violated.join(', ')}\n`);
    process.exitCode = 1;
  }
  seed++;
}
const seconds = Math.round((performance.now() - started) / 1000);
process.stdout.write(`${sent} transactions in ${seed} markets, ${seconds} s\n\n`);

const drawn = await Array.fromAsync({ length: markets }, (_, at) =>
  fc.sample(drawnTrading, { seed: at, numRuns: 1 }),
);
for (const id of drawnBugs) {
  const found = drawn
    .flat()
    .map((all) => tradeAll(all, [id]))
    .filter(({ violated }) => violated.length > 0);
  const after = found.map((traded) => traded.sent).sort((a, b) => a - b);
  const checks = [...new Set(found.flatMap(({ violated }) => violated))].sort();
  const [min, median, max] = [after[0], after[after.length >> 1], after.at(-1)];
  process.stdout.write(
    `| \`${id}\` | ${found.length} of ${markets} | ${min} / ${median} / ${max} | ${checks.join(', ')} |\n`,
  );
}
