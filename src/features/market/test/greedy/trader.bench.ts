/**
 * Lets the greedy trader search, and prints what it finds. It ends with exit code 1 if that is anything. The
 * trader owns three accounts, one of them a member, and chooses the prices on three days. Before each day,
 * the house liquidates, terminates and settles what is due. Whatever the house and two other members lose
 * counts as profit, even if a price change caused it.
 */
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { readFlags } from '../../../../../scripts/flags.mjs';
import { cpuMs } from '../../../../../test/support/cpu.ts';
import { dollars } from '../../model/invariants/breach.ts';
import type * as support from '../support/clearing.ts';
import { gameOf, openingUsd, type Position } from './game.ts';
import { honestChanges, jumps, search } from './search.ts';

const { values } = readFlags(
  `node scripts/run-ts.mjs src/features/market/test/greedy/trader.bench.ts [flags]
    Searches for a profit at the others' cost, and for violated verdicts.
    --rows N     rows to execute (default 50000)
    --seed N     of the trader's choices
    --jumps      prices jump beyond the margin scenarios, so a profit is no fault
    --keep       the house keeps what it takes over, so a profit is no fault
    --bug NAME   plants a mistake in the ledger
    --tree DIR   takes the rules from another checkout
    --show       prints the rows of each finding`,
  {
    options: {
      rows: { type: 'string', default: '50000' },
      seed: { type: 'string', default: '1' },
      jumps: { type: 'boolean', default: false },
      keep: { type: 'boolean', default: false },
      bug: { type: 'string' },
      tree: { type: 'string', default: '.' },
      show: { type: 'boolean', default: false },
    },
  },
);

/** The test market of a checkout. */
function loadSupport(tree: string): Promise<typeof support> {
  return import(pathToFileURL(join(resolve(tree), 'src/features/market/test/support/clearing.ts')).href);
}

const { clearingOf } = await loadSupport(values.tree);
const game = gameOf(clearingOf(openingUsd, [], values.bug === undefined ? [] : [values.bug]));
const started = cpuMs();
const { sent, best, faults, results } = search(game, {
  seed: Number(values.seed),
  changes: values.jumps ? jumps : honestChanges,
  houseKeeps: values.keep,
  isOver: (found) => found.sent >= Number(values.rows),
});

const rowsOf = ({ rows }: Position) => (values.show ? rows.map((row) => `    ${JSON.stringify(row)}`) : []);
const lines = [
  `${sent} rows in ${Math.round((cpuMs() - started) / 1000)} s of processor time`,
  [...results]
    .sort()
    .map(([result, count]) => `${result} ${count}`)
    .join(', '),
  `largest profit: ${dollars(best.profit)}, broken assumption: ${best.brokenAssumption ?? 'none'}`,
  ...(best.profit > 0n ? rowsOf(best) : []),
  ...[...faults].flatMap(([fault, first]) => [
    `after ${first.sent} rows, ${fault}`,
    ...rowsOf(first.position),
  ]),
];
process.stdout.write(`${lines.join('\n')}\n`);
if (faults.size > 0 || (best.profit > 0n && !values.jumps && !values.keep)) process.exitCode = 1;
