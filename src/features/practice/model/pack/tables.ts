/** The rows of a pack's tables for practice. `CheckedPractice` checks their names. */

/**
 * The name of a value, as in "state.log[slot - 1].term", or a sum of names and numbers. A list has a `length`
 * and a `last` member. Any other name after a list means that field of each member.
 *
 * These values take precedence over a lookup with the same name, and a lookup can use them:
 * - `message` and its fields, `digest`, `from`, `timer`: the input. A timer has an empty `type` and `digest`.
 * - `state`, `self`: the replica before the step.
 * - `replicas`, `quorum`, `weakQuorum`, `options`: n, the votes that decide, f + 1, and the run's options.
 *   All votes weigh the same, and there is one quorum size.
 * - `age`: whether the message is of an `earlier`, the `current` or a `later` view.
 * - `nextView`: the replica's next view.
 * - `empty`: the digest of nil or of the no-op.
 *
 * These take precedence too, but a lookup cannot use them:
 * - `asked`, `it`: the member of a situation's `each`, and that of any other row.
 * - `count`, `needed`, `hasEnough`, `counted`: the result of the situation's `count`, and its sentence.
 * - `slot`, `reports`, `reported`, `highest`, `hasRival`, in a situation with `reports`: the asked slot, all
 *   reports, the slot's values, its highest report, and whether it has two values.
 * - `sent`, `cited`, `refused`, `committed`, `after`: the step. Only `does`, `doesNot`, the reasons and the
 *   situation's own condition can name these.
 * - `rule`: the rule of the reason, for the condition of a bug.
 *
 * These fields are derived from the protocol's manifest and the kit's structures:
 * - `isYou` of a replica's number: whether it is the learner's seat.
 * - `leader` of a view: the number of its leader, where leaders take turns.
 * - `role` of a state: the role that the stage shows, where the protocol has roles.
 * - `activeState` of a chart's region: the name of its active state.
 * - `digest` of a record with a request: the digest of that request, or `empty`.
 * - `members` of a `Chunked` list or of records by key, and `votes` of a `Tally`: their contents as a list.
 * - `blockName`, `block`, `isPlaced` of a record with a view and a digest: the block's name, the block in the
 *   replica's tree, and whether all its ancestors are known. They need the kit's tree in `state.tree`.
 * - `parent` of a block: its parent in that tree.
 */
type Path = string;

/** A text with blanks, whose paths hold only names: `{a.b}`, `{a ?? if empty}`, `{a ? if set : if empty}`. */
type Template = string;

/**
 * What some values must be, by path. "{path}" stands for another value, `false` for an empty one and `true`
 * for any other. "> {path}" or "> 1" compares, as do <, <=, >= and !=. A list matches if a member does.
 * Keys are checked in their order. A missing value, an empty list, `false`, 0 and −1 are empty.
 */
export interface ValuePattern {
  readonly [path: Path]: string | number | boolean | ValuePattern;
}

export interface RowCondition {
  readonly when?: ValuePattern;
  readonly unless?: readonly ValuePattern[];
}

/**
 * Names for the values that tables use. Of several cases, the first whose condition holds gives the value.
 */
export type Lookups = Readonly<Record<string, LookupSpec | readonly LookupSpec[]>>;

export type LookupSpec = RowCondition &
  ({ readonly is: Path } | { readonly text: Template } | SelectionSpec | NumberingSpec);

/** The different values at some paths. Each is `it` in the pattern and the text. */
interface SelectionSpec {
  readonly of: readonly Path[];
  readonly where?: ValuePattern;
  readonly sortBy?: Path;
  /** A text in place of each value. */
  readonly text?: Template;
  /** Only the first value, in place of the list. */
  readonly first?: true;
}

/** Makes a record of each member of a list, with the member as its `value`. */
interface NumberingSpec {
  readonly numbered: Path;
  readonly by: 'slot' | 'replica';
  readonly startAt: Path;
}

/** A fact, a message or a cell. */
export interface ContentSpec {
  readonly value?: Path;
  readonly text?: Template;
  readonly table?: TableSpec;
}

export interface TableSpec extends RowCondition {
  readonly title: Template;
  /** A column for each replica, for each slot, or for each of these heads. */
  readonly columns: 'replica' | 'slot' | Readonly<Record<string, Template>>;
  /** Absent: slot 1. */
  readonly firstSlot?: Path;
  /** A slot that is shown even if it is empty. */
  readonly askedSlot?: Path;
  readonly rows: readonly TableRowSpec[];
}

/** Its value and text fill the cell of each record, which is `it` there. */
export interface TableRowSpec extends ContentSpec {
  readonly label: Template;
  /** One row for each of these values, which is `it`. */
  readonly each?: readonly Path[];
  /** Records that have a `replica` or a `slot`, or the numbers of replicas. */
  readonly of?: Path;
  readonly where?: ValuePattern;
}

/** Its condition leaves out the moments at which the paper allows several of the choices. */
export interface SituationSpec extends RowCondition {
  /** Types of messages, or names of timers. */
  readonly on: readonly string[];
  /** One situation for each of these values, which is `asked`. */
  readonly each?: readonly Path[];
  /** One situation for each slot that a new leader must fill. Each report has a slot, a view and a digest. */
  readonly reports?: { readonly of: readonly Path[]; readonly afterSlot?: Path };
  readonly count?: CountSpec;
  /** Absent: "According to the rules, what should you do?" */
  readonly prompt?: string;
  /** What the learner must assume, where the paper leaves a choice or uses other words. */
  readonly note?: string;
  readonly facts: Readonly<Record<Template, Template | ContentSpec>>;
  readonly tables: readonly TableSpec[];
  /** Of choices with the same text, the first is offered. */
  readonly choices: readonly ChoiceSpec[];
  /** The first that matches explains the step. */
  readonly reasons: readonly ReasonSpec[];
}

/** Counts the different replicas among some records and the sender. */
export interface CountSpec {
  readonly of: Path;
  readonly where?: ValuePattern;
  /** Absent: the sender always counts. */
  readonly senderIf?: ValuePattern;
  readonly needed: Path;
  /** In the plural: "COMMITs for {digest}". */
  readonly what: Template;
}

/** A choice without `does` and `doesNot` is to wait. */
export interface ChoiceSpec extends RowCondition {
  readonly action: string;
  readonly text: Template;
  /** The released text of a choice that was reworded. Submissions name the choice by it. */
  readonly storedAs?: Template;
  /** Its text as an answer to a pitfall's own prompt. */
  readonly answer?: Template;
  /** One choice for each of these values, which is `it`. */
  readonly each?: readonly Path[];
  /** How to recognise the choice in a step. */
  readonly does?: ValuePattern;
  readonly doesNot?: ValuePattern;
  /** The rule that forbids it where it is wrong. Absent: that of the reason. */
  readonly rule?: string;
  /** Why its own rule forbids it here. The reason explains only the right choice. */
  readonly whyNot?: Template;
  /** The votes that it needs, for `whyNot`. Absent: those of the situation. */
  readonly count?: CountSpec;
  /** A planted bug that makes this mistake, where repeating the step with it would not show that. */
  readonly bug?: RowCondition & { readonly name: string };
}

export interface ReasonSpec extends RowCondition {
  readonly rule: string;
  /** The numbers on which the rule turns here, in a sentence or two. */
  readonly why: Template;
  /** Actions that break this rule here, and not the rule of their choice. */
  readonly forbids?: readonly string[];
}

/** A moment with this rule, at which a plausible wrong rule gives another step. Quizzes ask about these. */
export interface PitfallSpec extends RowCondition {
  readonly rule: string;
  /** It continues "A common mistake is to assume that". */
  readonly mistake: string;
  /** Another question than the situation's. Only the choices that have an `answer` are then offered. */
  readonly prompt?: string;
}
