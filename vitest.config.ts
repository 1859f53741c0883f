/**
 * Tests in Node: the files `*.test.ts`. Those named `*.slow.test.ts` are the project `slow`, unless they
 * are broad tests or long sweeps, and all others the project `quick`. `*.spec.ts` belongs to Playwright.
 */
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { LOW_CPU_FLAGS, WORKERS } from './scripts/run.mjs';
import { BROAD_TESTS } from './scripts/testing/broad-tests.mjs';
import { LONG_SWEEPS } from './scripts/testing/long-sweeps.mjs';

const ROOT = import.meta.dirname.replaceAll('\\', '/').replace(/\W/g, '\\$&');

/**
 * What Node loads by itself: all but the page, what supports its tests, and the test files. Vitest would make
 * a call of each use of an import, which slows a simulation by a third.
 */
const ENGINE = new RegExp(
  `^${ROOT}/(src|test/support)/(?!app/|extensions|setup/|.*/ui/|.*\\.test\\.ts$).*\\.ts$`,
);

const SLOW = '{src,test}/**/*.slow.test.{ts,tsx}';

/** Without the times of an earlier run Vitest begins with the largest files, but the slowest are small. */
class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isSlow = ({ moduleId }: TestSpecification) =>
      /\/test\/(golden\/|simulation\/|cli\/|core\/run\/|seeds\.)/.test(moduleId);
    return (await super.sort(files)).sort((a, b) => Number(isSlow(b)) - Number(isSlow(a)));
  }
}

export default defineConfig({
  test: {
    projects: [
      { extends: true, test: { name: 'quick', include: ['{src,test}/**/*.test.{ts,tsx}'], exclude: [SLOW] } },
      { extends: true, test: { name: 'slow', include: [SLOW], exclude: [...BROAD_TESTS, ...LONG_SWEEPS] } },
      { extends: true, test: { name: 'broad', include: BROAD_TESTS, exclude: LONG_SWEEPS } },
      { extends: true, test: { name: 'soak', include: LONG_SWEEPS } },
    ],
    setupFiles: ['test/support/setup/setup.ts'],
    server: { deps: { external: [ENGINE] } },
    // The watch mode cannot see which tests import what Node loads, so any change repeats the named ones.
    forceRerunTriggers: [`${import.meta.dirname.replaceAll('\\', '/')}/{src,test/support}/**`],
    maxWorkers: WORKERS,
    sequence: { sequencer: SlowestFirst },
    // Node's own `localStorage` warns whenever the page looks for a browser's.
    execArgv: [...LOW_CPU_FLAGS, '--no-experimental-webstorage'],
    passWithNoTests: true,
    // A process keeps for the next file what it has loaded: loading took most of the time. So no test may
    // leave anything behind, and what it put in place of a global is taken back after it.
    isolate: false,
    unstubGlobals: true,
    restoreMocks: true,
    // These only say when to give up. The tests share the machine with two browsers.
    testTimeout: 300_000,
    hookTimeout: 300_000,
  },
});
