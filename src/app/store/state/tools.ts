/**
 * The state of the page's tools: the goal of `until`, a long move, the second stage,
 * the search, and the minimal run.
 */

import type { Endpoint, ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import type { Verdict } from '../../../core/kernel/verdicts/property.ts';
import type { Minimised, MinimiseProgress } from '../../../explore/minimise/types.ts';
import type { BranchComparison } from '../../../session/branches/compare.ts';
import type { LieTarget } from '../../../session/choices/editor/lie-sheet.ts';
import type { Fault, FaultTarget, FaultTool } from '../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../session/frames/frame.ts';
import type { LoopEnding } from '../../../session/frames/loop.ts';
import type { Followed } from '../../../session/frames/narration.ts';
import type { FaultLeftOut } from '../../../session/frames/way.ts';
import type { RunInfo } from '../../../session/open/run-info.ts';
import type { EventQuery } from '../../../session/timeline/search.ts';
import type { PageVerdict } from '../../../session/verdicts/obstacle.ts';
import { type Filter, NO_FILTER } from './filter.ts';
import type { UntilGoal } from './goals.ts';

/** The story of a view `change`, the picture of a `loop`, the table of `lies`, or the id of a lab. */
export type StageOverlay = string;

/** A lab's overlay hides the messages. */
export function isLabOverlay(cover: StageOverlay | null | undefined): cover is StageOverlay {
  return typeof cover === 'string' && !['change', 'loop', 'lies'].includes(cover);
}

export interface MoveProgress {
  /** "Looking for the next view change" */
  readonly words: string;
  readonly events: number;
  /** Absent for an act, which may simulate several runs. */
  readonly at?: TimeUs;
}

/** The second stage, which shows another branch at the same time on the clock. */
export interface Beside {
  /** The slot in which the two runs differ. Both stages and both boards show it. */
  readonly slot?: number | undefined;
  /** The time of the difference to which the user has stepped last. */
  readonly walkedTo?: TimeUs;
  readonly branch: number;
  /** Set if the second stage shows the open branch as this replica knows it, instead of another branch. */
  readonly viewer?: ReplicaId;
  /** Its frames for the last move. The clock selects the one to show. */
  readonly way: readonly Frame[];
  /** Set if another protocol runs there. */
  readonly info?: RunInfo;
  /** Set if it shows the open run without one of its faults. */
  readonly without?: FaultLeftOut;
  /** Its frame and its verdicts at the end of the last move. */
  readonly landed?: { readonly frame: Frame; readonly verdicts: readonly PageVerdict[] };
  /** The events that were simulated for it so far, while that takes long. */
  readonly simulated?: number | undefined;
  /** Null until it has been computed. */
  readonly comparison: BranchComparison | null;
}

export interface EventSearch {
  readonly query: EventQuery;
  /** Cursors just after the matching events, ascending. */
  readonly found: readonly number[];
  /** Number of events searched. */
  readonly length: number;
}

/** The search for a minimal failing run, or its result. */
export interface MinimisingView {
  /** The property that must stay violated. */
  readonly verdict: string;
  /** Null until the first run has ended. */
  readonly progress: MinimiseProgress | null;
  readonly stopping: boolean;
  /** Null while the search is running. */
  readonly result: Minimised | null;
  /** The branch that shows the result; null if it is not open. */
  readonly branch: number | null;
}

/** The fault tool that waits for a target. */
export interface ActiveTool {
  readonly tool: FaultTool;
  /** The replicas that Partition has collected for one side. */
  readonly side: readonly ReplicaId[];
  /** Why the last target was refused. */
  readonly refusal?: string;
  /** Set once the tool has acted. It stays in hand for more targets, until the run moves. */
  readonly isUsed?: true;
  /** Set while the engine tries out lies for the chosen replica, which can take a second. */
  readonly isBusy?: true;
  /** A lesson's task says which replicas are targets, and receives the fault in place of the open run. */
  readonly task?: { readonly replicas: readonly ReplicaId[]; readonly onFault: (fault: Fault) => void };
}

/** What the stage lights while the user points at a choice. */
export interface Highlight {
  /** The ids of messages that are in flight, or were just lost. */
  readonly messages: readonly string[];
  readonly links: readonly (readonly [Endpoint, Endpoint])[];
  readonly replicas: readonly ReplicaId[];
}

export interface ToolState {
  readonly highlight: Highlight | null;
  /** Null is Inspect. */
  readonly activeTool: ActiveTool | null;
  readonly goal: UntilGoal;
  readonly progress: MoveProgress | null;
  readonly beside: Beside | null;
  /** The filter that search and diagram share. */
  readonly filter: Filter;
  /** The results of the filter; null if the filter is empty. */
  readonly search: EventSearch | null;
  /** The events that a search has read so far, once it has taken a while. */
  readonly searched: number | null;
  readonly minimising: MinimisingView | null;
  /** Null until the user has chosen a liar for the editor. */
  readonly lieTarget: LieTarget | null;
  /** The receiver whose order of delivery is shown; null for the receiver of the next message. */
  readonly mailboxOf: Endpoint | null;
  /** What covers the stage: the story of a view change, or a lab's panel. Null shows the stage. */
  readonly cover: StageOverlay | null;
  /** How a loop has ended. It is the caption for as long as this frame is shown. */
  readonly loopEnding: (LoopEnding & { readonly frame: Frame | null }) | null;
}

export interface ToolActions {
  pickTool(tool: FaultTool | null): void;
  /** Uses the active tool on this target. Without one, it selects the target. */
  pickTarget(target: FaultTarget): Promise<void>;
  setHighlight(highlight: Highlight | null): void;
  /** Opens the editor of lies. */
  editLie(target: LieTarget): void;
  /** Opens the view Order of arrival for this receiver. */
  openMailbox(receiver: Endpoint | null): void;
  /** Covers the stage, or shows it again for null. */
  coverStage(cover: StageOverlay | null): void;
  setGoal(goal: UntilGoal): void;
  /** Changes the filter of search and diagram, and searches after `restMs` without a change. */
  setFilter(changes: Partial<Filter>, restMs?: number): Promise<void>;
  clearFilter(): Promise<void>;
  /** Moves to the next or the previous search result. */
  walkFound(back: boolean): Promise<boolean>;
  /** Makes captions and Deliver keep to a replica or a payment; null ends that. */
  follow(followed: Followed | null): Promise<void>;
  /** Shows what this replica knows; null shows the true state. */
  setLocalView(viewer: ReplicaId | null): Promise<void>;
  /** Searches for the smallest run that still violates this verdict. Resolves when the search has ended. */
  minimise(verdict: Pick<Verdict, 'property' | 'event'>): Promise<void>;
  /** Ends the search with the smallest run found so far. */
  stopMinimising(): void;
}

export const INITIAL_TOOLS: ToolState = {
  highlight: null,
  activeTool: null,
  goal: { kind: 'commit' },
  progress: null,
  beside: null,
  filter: NO_FILTER,
  search: null,
  searched: null,
  minimising: null,
  cover: null,
  loopEnding: null,
  lieTarget: null,
  mailboxOf: null,
};
