/**
 * What the shared suites cannot learn from the definition of a protocol. Each pack says it in
 * `test/fixtures/index.ts`, so no shared test names a protocol.
 */
import { builtIn } from '../../src/assembly/protocols.ts';
import type { OwnValue } from '../../src/core/kernel/options.ts';
import type { ScenarioCommand } from '../../src/core/scenario/types.ts';
import type { BadTrace } from './bad-traces/shared.ts';
import type { Oracle } from './explanations/oracle.ts';
import type { Witness } from './explanations/witness.ts';
import type { NarrationFixtures } from './narration/protocol.ts';

export interface Fixtures {
  /** The message that proposes, its field for a view, and its fields that name a request, if any. */
  readonly proposal: readonly [type: string, view?: string, ...request: string[]];
  readonly explanations: Explanations;
  readonly narration: NarrationFixtures;
  /** Values of its own options that the swarm tries besides the defaults. */
  readonly variants?: readonly Readonly<Record<string, OwnValue>>[];
  /** Drawn runs that once failed. */
  readonly regressions?: readonly Regression[];
  /** The smallest traces that violate its own verdicts. */
  readonly badTraces?: readonly BadTrace[];
  /** Runs for the verdicts that no planted bug violates first: a scenario, and commands to add. */
  readonly witnesses?: readonly (readonly [scenario: string, ...commands: ScenarioCommand[]])[];
  /** Its verdicts that are never violated first alone, each with the wider verdict that is violated too. */
  readonly implied?: Readonly<Record<string, string>>;
  readonly examples?: Examples;
  /** Its options that set the size of a quorum. */
  readonly quorumOptions?: readonly string[];
  /** Its paper proves safety only if messages arrive in time. */
  readonly safetyAssumesTiming?: true;
}

interface Explanations {
  /** Compares what a replica explains with the trace. It never reads the replica's state. */
  readonly oracle: (witness: Witness) => Oracle;
  readonly waits: readonly string[];
  /** Its rules that count votes or blocks. */
  readonly rules: readonly string[];
  /** Scenarios with waits that few drawn runs have: ids, or what a file would hold. */
  readonly rare?: readonly (string | object)[];
}

interface Regression {
  readonly seed: number;
  readonly liars: boolean;
  /** The lies that there were when it failed; absent, all of the protocol. */
  readonly behaviours?: readonly string[];
  readonly was: string;
}

/** Scenarios on which the tests of the page and of the command line run besides their own. */
interface Examples {
  /** Nothing goes wrong. */
  readonly calm?: readonly string[];
  /** Somebody lies, and the protocol tolerates it. */
  readonly lie?: readonly string[];
  /** Agreement is violated, and nobody crashes. */
  readonly fork?: readonly string[];
  /** They have lies or acts on messages that other protocols lack. */
  readonly scripted?: readonly string[];
  /** Their traces are written for other tools. */
  readonly exported?: readonly string[];
}

/** By protocol. */
export const fixtures: Record<string, Fixtures> = {};
for (const id of Object.keys(builtIn))
  fixtures[id] = (await import(`../../src/protocols/${id}/test/fixtures/index.ts`)).fixtures;

export function examplesOf(kind: keyof Examples): readonly string[] {
  return Object.values(fixtures).flatMap(({ examples }) => examples?.[kind] ?? []);
}
