/** No test reads a clock, because a limit on time fails on a busy machine. Count the work instead. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fromRoot } from '../../scripts/run.mjs';
import { complaint, filesBelow, sourceOf, walk } from './source.ts';

const CLOCK =
  /\b(?:(?:performance|Date)\.now|process\.(?:cpuUsage|hrtime|resourceUsage|uptime)|cpuMs)\b|new Date\(\)/;
const LIMIT_ON_TIME = /expect\(.*\b(?:wallMs|elapsedMs)\b.*\)\.toBe(?:Less|Greater)Than/;
const TIMING = new RegExp(`${CLOCK.source}|${LIMIT_ON_TIME.source}`);

/** Programs that measure or film, and are no tests. */
const PROGRAMS =
  /\.bench\.ts$|^test\/(bench|pictures|e2e\/flashes)\/(?!.*\.test\.ts$)|^test\/support\/cpu\.ts$/;

const EXCEPTIONS = [
  // They print their times for the manual's measurements, and assert nothing about them.
  /\/situations\/test\/\w+\/random-runs\.slow\.test\.ts$/,
  /\/practice\/test\/questions\.slow\.test\.ts$/,
  // They read the clock while they wait for the page.
  /^test\/e2e\/(hosting\/offline\.spec|support\/beat-faults)\.ts$/,
];

/** It looks only at calls, because some tests plant a clock in a string. */
function findTiming(path: string, text: string): string[] {
  if (!TIMING.test(text)) return [];
  const source = sourceOf(path, text);
  const found = new Set<string>();
  const atStart = new RegExp(`^(?:${TIMING.source})`);
  walk(source.program, ({ type, start, end }) => {
    if (/^(Call|New)Expression$/.test(type) && atStart.test(text.slice(start, end)))
      found.add(complaint(source, start, 'a test must count work, not time'));
  });
  return [...found];
}

test('no test is timed', () => {
  const paths = ['src', 'test']
    .flatMap((folder) => filesBelow(folder, ['.ts', '.tsx']))
    .filter((path) => /(^|\/)test\//.test(path))
    .filter((path) => ![PROGRAMS, ...EXCEPTIONS].some((pattern) => pattern.test(path)));
  expect(paths.flatMap((path) => findTiming(path, readFileSync(fromRoot(path), 'utf8')))).toEqual([]);
});

test.each([
  ['const before = cpuMs();', 1],
  ['expect(performance.now() - start).toBeLessThan(5);', 1],
  ['const start = process.hrtime.bigint();', 1],
  ['const start = new Date();', 1],
  ['expect(report.wallMs).toBeLessThan(5);', 1],
  ['expect(report.simulatedMs).toBeLessThan(5);', 0],
  ["compile('Date.now()', new Date(0));", 0],
])('in %s it finds %i', (text, count) => {
  expect(findTiming('test/planted.test.ts', text)).toHaveLength(count);
});
