/** Runs Z3 on the obligations of a proof. Only proving needs Z3, so the package does not hold it. */
import { createRequire } from 'node:module';
import type { OpenObligation, Outcome } from '../../../core/proof/results.ts';
import type { Obligation } from '../model/obligations.ts';

type Z3Module = typeof import('z3-solver');
type Z3Api = Awaited<ReturnType<Z3Module['init']>>['Z3'];

export const DEFAULT_TIMEOUT_MS = 60_000;

export interface Solver {
  /** Returns the obligations that it could not prove. The time limit applies to each one. */
  solve(
    obligations: readonly Obligation[],
    timeoutMs?: number,
    onNext?: (done: number) => void,
  ): Promise<readonly OpenObligation[]>;
  /** Ends the solver's threads, which would keep the process alive. */
  close(): Promise<void>;
}

/** Resolves to null if Z3 is not installed. */
export async function startSolver(): Promise<Solver | null> {
  const module = loadZ3();
  if (module === null) return null;
  const { Z3, em } = await module.init();
  // A bug changes few obligations, so most of them come again for the next bug.
  const cache = new Map<string, Outcome>();
  return {
    async solve(obligations, timeoutMs = DEFAULT_TIMEOUT_MS, onNext) {
      const open: OpenObligation[] = [];
      for (const [done, { lemma, step, script }] of obligations.entries()) {
        onNext?.(done);
        const result = cache.get(script) ?? (await checkScript(Z3, script, timeoutMs));
        if (result !== 'unknown') cache.set(script, result);
        if (result !== 'proved') open.push({ lemma, step, result });
      }
      return open;
    },
    close: () => module.killThreads(em),
  };
}

/** A bundler would follow an `import()`, and Z3 has to stay beside its own files. */
function loadZ3(): Z3Module | null {
  try {
    return createRequire(import.meta.url)('z3-solver');
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'MODULE_NOT_FOUND') return null;
    throw error;
  }
}

async function checkScript(z3: Z3Api, script: string, timeoutMs: number): Promise<Outcome> {
  const config = z3.mk_config();
  z3.set_param_value(config, 'timeout', String(timeoutMs));
  const context = z3.mk_context(config);
  z3.del_config(config);
  try {
    const solver = z3.mk_solver(context);
    z3.solver_inc_ref(context, solver);
    z3.solver_from_string(context, solver, script);
    const error = z3.get_error_code(context);
    if (error !== 0) throw new Error(`Z3 could not read an obligation: ${z3.get_error_msg(context, error)}`);
    const answer = await z3.solver_check(context, solver);
    z3.solver_dec_ref(context, solver);
    // Z3 answers −1 for unsatisfiable, 1 for satisfiable, and 0 if it cannot tell.
    if (answer === 0) return 'unknown';
    return answer === -1 ? 'proved' : 'failed';
  } finally {
    z3.del_context(context);
  }
}
