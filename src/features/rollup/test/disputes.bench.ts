/**
 * `node scripts/run-ts.mjs src/features/rollup/test/disputes.bench.ts [--disputes N]`: random disputes about
 * a rollup. One honest side with a working judge must never lose money, and no false batch may become final.
 * The other side takes money without a signature, invents roots, hides data, stays silent or uses an
 * accomplice.
 */
import { parseArgs } from 'node:util';
import * as fc from 'fast-check';
import { drawnDispute, playDispute } from './drawn-disputes.ts';

const { values } = parseArgs({ options: { disputes: { type: 'string', default: '10000' } } });
const count = { false: 0, refuted: 0, final: 0, lost: 0, challenges: 0 };
const gains = new Map<string, number>();
const started = performance.now();
const all = Number(values.disputes);

for (let seed = 0; seed < all; seed++) {
  const [drawn] = await fc.sample(drawnDispute, { seed, numRuns: 1 });
  if (drawn === undefined) continue;
  const { isFalse, isFinal, gain, disputes } = playDispute(drawn);
  const isWrong = gain < 0 || (isFalse && isFinal);
  if (isWrong)
    process.stdout.write(`dispute ${seed}: ${JSON.stringify({ drawn, isFalse, isFinal, gain })}\n`);
  if (isFalse) count.false++;
  if (isFalse && !isFinal) count.refuted++;
  if (isFalse && isFinal) count.final++;
  if (gain < 0) count.lost++;
  count.challenges += disputes;
  const outcome = `honest ${drawn.liar === 'sequencer' ? 'watcher' : 'sequencer'}: ${gain} USD`;
  gains.set(outcome, (gains.get(outcome) ?? 0) + 1);
  if (isWrong) process.exitCode = 1;
}

const seconds = Math.round((performance.now() - started) / 1000);
process.stdout.write(`${all} batches, ${count.challenges} challenges, ${seconds} s\n`);
process.stdout.write(`false: ${count.false}, refuted: ${count.refuted}, final: ${count.final}\n`);
process.stdout.write(`the honest side lost money: ${count.lost}\n\n`);
for (const [outcome, times] of [...gains].sort()) process.stdout.write(`${outcome}  ${times}\n`);
