/** The packaged commands from their start to their end, alone or beside those of another checkout. */
import { cpSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fromRoot } from '../../../scripts/run.mjs';
import { Checkout } from '../beside/checkout.ts';
import type { Figure } from '../figures.ts';
import { commandCases, writeCommandInputs } from './command-cases.ts';
import { WAIT_MS } from './timed.ts';

interface CommandTimes {
  readonly line: string;
  /** The processor time of each checkout. */
  readonly seconds: readonly number[];
}

export async function* timeCommands(): AsyncIterable<Figure> {
  for await (const { line, seconds } of timeCases([new Checkout(fromRoot('.'))]))
    yield { name: line, value: Math.round(1000 * seconds[0]), unit: 'ms', aim: `<= ${WAIT_MS}, or progress` };
}

/** The checkouts run each case at the same time, so that they meet the same load. */
export async function* timeCases(checkouts: readonly Checkout[]): AsyncIterable<CommandTimes> {
  for (const checkout of checkouts) await checkout.buildPackage();
  const { path, remove } = mkdtempDisposableSync(join(tmpdir(), 'bench-'));
  try {
    await writeCommandInputs(join(path, 'inputs'));
    const folders = checkouts.map((_, index) => join(path, String(index)));
    for (const folder of folders) cpSync(join(path, 'inputs'), folder, { recursive: true });
    for (const { line, answer } of commandCases) {
      const calls = checkouts.map((checkout, index) => checkout.timePackage(line.split(' '), folders[index]));
      const results = await Promise.all(calls);
      const failed = results.find(({ stdout }) => !answer.test(stdout));
      if (failed) throw new Error(`expected ${answer} from ${line}, found ${failed.stdout}`);
      yield { line, seconds: results.map(({ seconds }) => seconds) };
    }
  } finally {
    remove();
  }
}
