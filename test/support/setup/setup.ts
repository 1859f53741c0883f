/** Vitest runs this before each test file. */
import * as fc from 'fast-check';
import { afterAll } from 'vitest';
import './same-data.ts';

// A property test that fails must fail on every machine. `FC_SEED=123 npm test` tries other values.
fc.configureGlobal({ seed: Number(process.env.FC_SEED ?? 2026) });

// Every file finds all built-in protocols loaded, whichever files ran before it in the same process.
const { setCustomProtocols } = await import('../../../src/assembly/known.ts');
afterAll(() => setCustomProtocols());
