/** Ends `.ci/run` with the total of the suites that its arguments name. */
import { loadResults, printTotal } from './results.mjs';

printTotal(process.argv.slice(2).flatMap(loadResults));
