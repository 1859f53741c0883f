/**
 * The memory of the page's engine at its limit of events, for every protocol. Each run has a process of its
 * own, and is played as the page plays it: a move, a frame with its board, and the next move. Node's pointers
 * are twice as large as Chromium's.
 */
import { spawnSync } from 'node:child_process';
import { readFlags } from '../../scripts/flags.mjs';
import { packs } from '../../src/assembly/protocols.ts';
import { limits as scenarioLimits } from '../../src/core/scenario/limits.ts';
import { createEngine } from '../../src/engine/engine.ts';
import { limits } from '../../src/session/limits.ts';

const HELP = `node scripts/run-ts.mjs test/bench/long-runs.ts [--events N] [--requests N] [PROTOCOL …]
    Plays the first scenario of each protocol with many requests, and prints its memory.
    --events N     where the run stops; the page's limit by default
    --requests N   of the load; the most that a scenario may have by default
    --alone        one protocol in this process, as the program calls itself`;

const EVENTS_PER_MOVE = 1_000;

const { values, positionals } = readFlags(HELP, {
  options: {
    events: { type: 'string', default: String(limits.eventsOnPage) },
    requests: { type: 'string', default: String(scenarioLimits.rows) },
    alone: { type: 'boolean', default: false },
  },
  allowPositionals: true,
});

if (values.alone) await measure(positionals[0] ?? '');
else {
  process.stdout.write('| protocol | events | held, MB | peak resident, MB |\n|---|--:|--:|--:|\n');
  const flags = ['--alone', '--events', values.events, '--requests', values.requests];
  for (const id of positionals.length > 0 ? positionals : packs.map(({ definition }) => definition.id))
    spawnSync(process.execPath, ['--expose-gc', process.argv[1] ?? '', ...flags, id], { stdio: 'inherit' });
}

async function measure(id: string): Promise<void> {
  const engine = createEngine();
  let moved = await engine.open({ kind: 'json', value: longScenario(id) }, 'inline');
  if ('problem' in moved) throw new Error(moved.problem);
  for (let from = -1; moved.frame.cursor > from && moved.frame.cursor < Number(values.events);) {
    from = moved.frame.cursor;
    moved = await engine.move(from, { kind: 'event', target: from + EVENTS_PER_MOVE });
  }
  const peak = process.resourceUsage().maxRSS * 1024;
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  // The engine is used after the collection, so that it counts.
  const { cursor } = await engine.frame(moved.frame.cursor);
  const figures = [cursor, (heapUsed + arrayBuffers) / 1e6, peak / 1e6].map(Math.round);
  const cells = [moved.info.protocol.title, ...figures.map((figure) => figure.toLocaleString('en'))];
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}

function longScenario(id: string): unknown {
  const pack = packs.find(({ definition }) => definition.id === id);
  if (pack?.scenarios[0] === undefined) throw new Error(`expected a protocol, found ${id}`);
  const { protocol, network, workload } = pack.scenarios[0];
  const load = { source: 'builtin:transfers', clients: 2, everyMs: 50, count: Number(values.requests) };
  return { version: 1, id: 'long-run', protocol, network, ...(workload && { workload: load }) };
}
