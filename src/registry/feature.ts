/**
 * A feature is one folder and one line in registry.ts. Its `index.ts` is pure and exports a {@link Feature}.
 * Each program finds the part that only it can run by the file's name, so no bundle carries the others:
 * `ui/index.ts` is for the page, `service.ts` for the engine's worker, `cli/commands.ts` for the command
 * line. A large feature has a `service.ts` in each of its folders that needs one, and each loads by itself.
 */

import type { LedgerModule } from '../core/ledger/module.ts';
import type { Proof } from '../core/proof/proof.ts';
import type { Commentaries } from '../core/scenario/captions.ts';
import type { Questions } from '../core/scenario/questions.ts';
import type { ScenarioSource } from '../core/scenario/schema.ts';

export interface Feature {
  /** The name of its folder. A lab's page is at `#/ID`. */
  readonly id: string;
  /** A lab is in the list of labs. No other feature imports it, so it can be removed alone. */
  readonly isLab?: true;
  /** Each further page is at `#/PATH`, and takes the addresses below it. Its `ui/index.ts` has the pages. */
  readonly paths?: readonly string[];
  /** The catalogue and the ledger list the features by this number, the smallest first. */
  readonly order: number;
  /** What it adds to the catalogue. */
  readonly scenarios?: readonly ScenarioSource[];
  /** Loads the questions that these scenarios answer. */
  readonly questions?: () => Promise<{ readonly questions: Questions }>;
  /** Loads the captions and conclusions of these scenarios. */
  readonly captions?: () => Promise<{ readonly captions: Commentaries }>;
  /** The id that it gives to the scenarios that it generates, and what is special about them. */
  readonly generates?: GeneratedScenario;
  /** The ids of the few scenarios whose questions are the first to fill the list of common ones. */
  readonly featured?: readonly string[];
  /** Where the help lists the `commands` that its `cli/commands.ts` exports. Absent: it has none. */
  readonly commands?: 'checking' | 'teaching' | 'labs';
  /** Loads the proof of a protocol, if it has one. One feature at most holds the proofs. */
  readonly loadProof?: (protocol: string) => Promise<Proof | undefined>;
  /** What it adds to the ledger. The module has the feature's id. */
  readonly ledger?: LedgerModule;
  /** True if its `narrator.ts` explains the runs that use its ledger module (src/session/run/narrator.ts). */
  readonly hasNarrator?: true;
  /** True if its `phrases.ts` adds words to lessons and challenges (src/session/run/lab-phrases.ts). */
  readonly hasPhrases?: true;
  /** The names of the figures that it lends to lessons and challenges. Its `ui/index.ts` has the figures. */
  readonly figures?: readonly string[];
}

/** No user wrote its texts, so they get no warnings about names. */
export interface GeneratedScenario {
  readonly id: string;
  /** True if every rival of a value gets a letter, also a no-op or an empty block. */
  readonly namesEmptyRivals?: true;
}
