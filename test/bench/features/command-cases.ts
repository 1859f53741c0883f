/**
 * A call of every command that ends by itself. Where a command has a size, it gets a small input and one ten
 * times as large.
 */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fromRoot } from '../../../scripts/run.mjs';
import { HOMEWORK_FILE, NAMES, robBank } from '../../support/banks.ts';
import { depose, honest } from '../../support/class.ts';
import { loadOf } from '../load.ts';

export interface CommandCase {
  /** The arguments, separated by spaces. Paths are relative to the folder of the inputs. */
  readonly line: string;
  /** What the command prints only if it has done its work. */
  readonly answer: RegExp;
}

const STATES = {
  3: ['S1: 1 2', 'S2: 1 2', 'S3: 1 1'],
  // Figure 7 of the paper on Raft.
  7: [
    'S1: 1 1 1 4 4 5 5 6 6 6',
    'S2: 1 1 1 4 4 5 5 6 6',
    'S3: 1 1 1 4',
    'S4: 1 1 1 4 4 5 5 6 6 6 6',
    'S5: 1 1 1 4 4 5 5 6 6 6 7 7',
    'S6: 1 1 1 4 4 4 4',
    'S7: 1 1 1 2 2 2 3 3 3 3 3',
  ],
};

const REQUESTS = 100;
const ROWS = 50;
const CHANGES = 10;
const STUDENTS = 8;

export const commandCases: readonly CommandCase[] = [
  { line: '--version', answer: /edition/ },
  { line: '--help', answer: /Usage/ },
  { line: 'list', answer: /first-light/ },
  { line: 'schema', answer: /\$schema/ },
  ...inBothSizes(REQUESTS, /traceHash/, (size) => `run requests-${size}.json --json`),
  ...inBothSizes(ROWS, /accepted/, (size) => `run tendermint-log --commands rows-${size}.csv --trace trace`),
  ...inBothSizes(4, /"runs"/, (size) => `swarm jolteon --seeds 1..${size} --small --liars --cores 1 --json`),
  ...inBothSizes(100, /"tried"/, (size) => `check paxos --budget ${size} --cores 1 --json`),
  ...inBothSizes(4, /"proved"/, (size) => `prove paxos --replicas ${size} --json`),
  ...Object.keys(STATES).map((size) => ({ line: `ask state-${size}.txt --json`, answer: /"reachable"/ })),
  { line: 'new copy --from raft', answer: /Wrote/ },
  ...inBothSizes(40, /"search"/, (size) => `try mine.ts --budget ${size} --runs 4 --cores 1 --json`),
  { line: 'play one-decision', answer: /event/ },
  ...inBothSizes(4, /tries/, (size) => `play pay-twice --search ${size}`),
  ...inBothSizes(STUDENTS, /solved/, (size) => `grade depose-${size} --challenge depose.txt --csv`),
  ...inBothSizes(STUDENTS, /solved/, (size) => `grade banks-${size} --challenge banks.txt --csv`),
  ...inBothSizes(4, /wrote/, (size) => `quiz raft --count ${size} --seed 5 --out quiz.html`),
  { line: 'scorm pay-twice', answer: /wrote/ },
  { line: 'zip', answer: /wrote/ },
  ...inBothSizes(CHANGES, /commands left/, (size) => `minimise failing-${size}.json`),
  ...inBothSizes(5, /rows/, (size) => `compare --protocols raft,simplex,mysticeti --payments ${size} --json`),
  ...inBothSizes(3, /rows/, (size) => `compare --steady --protocols jolteon --clients ${size} --json`),
  ...inBothSizes(8, /stories/, (size) => `rollup --steps ${size} --json`),
];

function inBothSizes(small: number, answer: RegExp, lineOf: (size: number) => string): CommandCase[] {
  return listSizes(small).map((size) => ({ line: lineOf(size), answer }));
}

function listSizes(small: number): readonly number[] {
  return [small, 10 * small];
}

/** Writes the files that the cases name. */
export async function writeCommandInputs(folder: string): Promise<void> {
  function write(name: string, content: string | object): void {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), typeof content === 'string' ? content : JSON.stringify(content));
  }
  for (const requests of listSizes(REQUESTS)) {
    const { scenario } = loadOf({ replicas: 4, requests, clients: 4, delayMs: { min: 10, max: 30 } });
    write(`requests-${requests}.json`, scenario);
  }
  for (const size of listSizes(ROWS)) {
    const rows = Array.from({ length: size }, (_, index) => `deposit,${index + 1},USD,5`);
    write(`rows-${size}.csv`, ['kind,account,asset,amount', ...rows].join('\n'));
  }
  for (const [size, rows] of Object.entries(STATES))
    write(`state-${size}.txt`, ['protocol: raft', ...rows].join('\n'));
  for (const size of listSizes(CHANGES)) write(`failing-${size}.json`, createFailingRun(size));
  copyFileSync(fromRoot('scripts/template/protocol.ts'), join(folder, 'mine.ts'));
  write('depose.txt', depose.text);
  write('banks.txt', HOMEWORK_FILE);
  for (const [index, name] of NAMES.slice(0, 10 * STUDENTS).entries()) {
    const handIns = { depose: await honest(name, index), banks: await robBank(name) };
    for (const [kind, handIn] of Object.entries(handIns))
      for (const size of listSizes(STUDENTS)) if (index < size) write(`${kind}-${size}/${name}.json`, handIn);
  }
}

/** The fork of a planted bug, hidden among harmless changes of the network. */
function createFailingRun(changes: number): object {
  const commands = Array.from({ length: changes }, (_, index) => ({ atMs: 1 + index, do: 'heal' }));
  return { version: 1, session: { scenario: 'bug-any-candidate', commands } };
}
