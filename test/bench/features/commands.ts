/** Commands from their start to their end, with a small input and with one ten times as large. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fromRoot } from '../../../scripts/run.mjs';
import { HOMEWORK_FILE, NAMES, robBank } from '../../support/banks.ts';
import { Checkout } from '../beside/checkout.ts';
import type { Figure } from '../figures.ts';
import { loadOf } from '../load.ts';
import { toFigure, WAIT_MS } from './timed.ts';

const checkout = new Checkout(fromRoot('.'));

/** @param answer what the command prints only if it has done its work */
async function timeCommand(name: string, aimMs: number, answer: RegExp, args: string[]): Promise<Figure> {
  const begun = performance.now();
  const { seconds, stdout } = await checkout.time(args);
  if (!answer.test(stdout)) throw new Error(`expected ${answer} from ${name}, found ${stdout}`);
  return toFigure(name, aimMs, performance.now() - begun, 1000 * seconds);
}

export async function* timeCommands(): AsyncIterable<Figure> {
  const folder = mkdtempSync(join(tmpdir(), 'bench-'));
  const write = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  // The first call builds the command line.
  await checkout.time(['list']);
  for (const requests of [100, 1_000]) {
    const { scenario } = loadOf({ replicas: 4, requests, clients: 4, delayMs: { min: 10, max: 30 } });
    const args = ['run', write('run.json', JSON.stringify(scenario)), '--json'];
    yield timeCommand(`run, ${requests} requests`, WAIT_MS, /traceHash/, args);
  }
  for (const seeds of [10, 100]) {
    const args = ['swarm', 'pbft', '--seeds', `1..${seeds}`, '--liars', '--json'];
    yield timeCommand(`swarm, ${seeds} seeds`, WAIT_MS, /"runs"/, args);
  }
  for (const rows of [SMALL_STATE, LARGE_STATE]) {
    const args = ['ask', write('state.txt', ['protocol: raft', ...rows].join('\n')), '--json'];
    yield timeCommand(`ask, ${rows.length} replicas`, WAIT_MS, /"reachable": ?"(yes|no)"/, args);
  }
  const homework = write('homework.txt', HOMEWORK_FILE);
  mkdirSync(join(folder, 'class'));
  const handIns: string[] = [];
  for (const name of NAMES) handIns.push(write(`class/${name}.json`, JSON.stringify(await robBank(name))));
  for (const students of [12, 120]) {
    const args = ['grade', ...handIns.slice(0, students), '--challenge', homework, '--csv'];
    yield timeCommand(`grade, ${students} personal banks`, 15_000, /solved/, args);
  }
  rmSync(folder, { recursive: true });
}

const SMALL_STATE = ['S1: 1 2', 'S2: 1 2', 'S3: 1 1'];
/** Figure 7 of the paper on Raft. */
const LARGE_STATE = [
  'S1: 1 1 1 4 4 5 5 6 6 6',
  'S2: 1 1 1 4 4 5 5 6 6',
  'S3: 1 1 1 4',
  'S4: 1 1 1 4 4 5 5 6 6 6 6',
  'S5: 1 1 1 4 4 5 5 6 6 6 7 7',
  'S6: 1 1 1 4 4 4 4',
  'S7: 1 1 1 2 2 2 3 3 3 3 3',
];
