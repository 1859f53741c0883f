/**
 * A long trading day: how fast four replicas carry it out, and whether a command costs more after thousands
 * of others or among thousands of accounts. Everything is processor time, and growth is a ratio within one
 * run.
 */

import { readFlags } from '../../../../scripts/flags.mjs';
import { cpuMs } from '../../../../test/support/cpu.ts';
import { assemble } from '../../../assembly/assemble.ts';
import { known } from '../../../assembly/known.ts';
import { workloadRows } from '../../../assembly/workload.ts';
import { drive } from '../../../core/run/drive.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { createPricer } from '../model/margin/pricer.ts';
import { requirement } from '../model/margin/requirement.ts';

const { values } = readFlags(
  `node scripts/run-ts.mjs src/features/market/test/trading-day.bench.ts [--quick]
    Measures a trading day of 10,000 commands.
    --quick    2,000 commands`,
  { options: { quick: { type: 'boolean', default: false } } },
);
const commands = values.quick ? 2_000 : 10_000;
const everyMs = 50;

const long = await msPerCommand(commands, 0);
const few = await msPerCommand(commands / 10, 100);
const many = await msPerCommand(commands / 10, 10_000);
const margin = marginMs();
// The aim for accounts is as much as the logarithm grows.
process.stdout.write(`commands a second: ${Math.round((1000 * long.length) / long.reduce((sum, ms) => sum + ms))}
the end, against the morning: ${ratio(long.at(-1), long[1])} times (aim: at most 1.5)
10,000 accounts, against 100: ${ratio(median(many), median(few))} times (aim: at most 2)
margin of 20 series: ${margin.fresh} ms with new prices, ${margin.known} ms with known ones
`);

/** For each tenth of a run: the processor time of one command. */
async function msPerCommand(count: number, accounts: number): Promise<readonly number[]> {
  const opening = Array.from({ length: accounts }, (_, i) => ({
    account: 2001 + i,
    asset: 'USD',
    amount: '9',
  }));
  const workload = { source: 'builtin:trading-day', count, everyMs, ...(accounts > 0 && { opening }) };
  const network = { delayMs: { min: 20, max: 20 } };
  const protocol = { id: 'pbft', replicas: 4 };
  const checked = validateScenario({ version: 1, id: 'trading-day', protocol, network, workload }, known);
  const rows = checked.ok ? workloadRows(checked.value, null) : checked;
  if (!checked.ok || !rows.ok) throw new Error('the trading day cannot be read');
  const { value: scenario } = checked;
  const source = { scenario, rows: rows.value, seed: scenario.seed, commands: [], openEnded: false };
  const { engine, host } = await assemble(source);
  const tenth = rows.value.length / 10;
  const found: number[] = [];
  let before = cpuMs();
  await drive(engine, host, () => {
    if (engine.state.now < 1000 * everyMs * tenth * (found.length + 1)) return true;
    const now = cpuMs();
    found.push((now - before) / tenth);
    before = now;
    return found.length < 10;
  });
  return found;
}

/** For an account with 20 series: with new prices, and with prices that others needed before. */
function marginMs(): { readonly fresh: number; readonly known: number } {
  const wad = 10n ** 18n;
  const book = Array.from({ length: 20 }, (_, i) => ({
    series: {
      kind: 'call',
      style: 'european',
      strike: (60_000n + BigInt(i) * 1000n) * wad,
      expiry: 2_592_000n,
    },
    quantity: i % 2 === 0 ? 1n : -1n,
  })) as Parameters<typeof requirement>[0];
  const pricer = createPricer();
  const timed = (round: number): number => {
    const spot = (60_000n + BigInt(round)) * wad;
    const before = cpuMs();
    requirement(book, { spot, volatility: wad / 2n, rate: 0n, time: 0n }, pricer);
    return cpuMs() - before;
  };
  const rounds = Array.from({ length: 60 }, (_, round) => ({ fresh: timed(round), known: timed(round) }));
  const of = (name: 'fresh' | 'known') =>
    Math.round(1000 * median(rounds.map((round) => round[name]))) / 1000;
  return { fresh: of('fresh'), known: of('known') };
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;
}

function ratio(a = 0, b = 1): number {
  return Math.round((100 * a) / b) / 100;
}
