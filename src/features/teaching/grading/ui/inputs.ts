/** What a teacher has given to the screen. It stays in memory only. */

import type { Checked } from '../../../../core/scenario/problem.ts';
import { challenges } from '../../../course/challenges/ui/built-in.ts';
import { listKeptHashes } from '../../keys/ui/kept-keys.ts';
import { type Assignment, joinAssignments } from '../model/assignment.ts';
import type { ClassFile, ClassList, ClassListChoices } from '../model/class/class-list.ts';
import type { Decision } from '../model/decisions.ts';
import type { ColumnChoices } from '../model/gradebook/column.ts';
import type { MissingPolicy } from '../model/missing/doubts.ts';
import type { Submission } from '../model/sources/submission.ts';

/** A file, a folder or a link, and what it added. The teacher can remove it again. */
export interface Source {
  readonly name: string;
  readonly found?: readonly Submission[];
  readonly assignment?: Assignment;
  /** The hash of the key in a teacher's link. */
  readonly keyHash?: string | undefined;
  readonly decisions?: readonly Decision[];
}

export interface Inputs {
  /** All but the class list, in the order in which they were added. */
  readonly sources: readonly Source[];
  readonly found: readonly Submission[];
  readonly assignment: Assignment;
  /** Without an assignment: the ids of the built-in challenges that the teacher has ticked. */
  readonly assigned?: readonly string[];
  readonly list: {
    readonly name: string;
    readonly file: ClassFile;
    readonly choices: ClassListChoices;
    /** The file, read with these choices. */
    readonly content: Checked<ClassList>;
    readonly columns?: ColumnChoices;
    /** Without it, students who have submitted nothing keep their grade. */
    readonly missing?: MissingPolicy;
  } | null;
  readonly decisions: readonly Decision[];
  /** The teacher has made or undone a decision since they were last saved. */
  readonly isUnsaved?: boolean;
  readonly due?: string | undefined;
  readonly points?: number | undefined;
  /** Why files of the last drop were not taken. */
  readonly problems: readonly string[];
  /** One of the problems names a command. */
  readonly needsCommand?: boolean;
  /** The invented class makes way for the first real file. */
  readonly isExample?: true;
}

export const NO_INPUTS: Inputs = {
  sources: [],
  found: [],
  assignment: { challenges, isSet: false },
  list: null,
  decisions: [],
  problems: [],
};

export function addSource(inputs: Inputs, source: Source): Inputs {
  const { found, assignment, decisions = [] } = source;
  return {
    ...inputs,
    sources: [...inputs.sources, source],
    found: found ? [...inputs.found, ...found] : inputs.found,
    assignment: assignment ? joinAssignments(inputs.assignment, assignment) : inputs.assignment,
    decisions: [...inputs.decisions, ...decisions],
  };
}

/** The browser that has assigned something needs no teacher's link for it. */
export function listUnlocked({ sources }: Pick<Inputs, 'sources'>): readonly string[] {
  return [...sources.flatMap(({ keyHash }) => keyHash ?? []), ...listKeptHashes()];
}

export function hasUnsavedDecisions({ decisions, isUnsaved = false, isExample }: Inputs): boolean {
  return isUnsaved && decisions.length > 0 && !isExample;
}
