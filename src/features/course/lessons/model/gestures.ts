/**
 * What a learner has done with the tools of a task, in the form that an address keeps: `crash:2,drop:1`.
 * A target is a replica, the id of a message, or the links that a stroke has crossed, such as `0-3.1-3`.
 * With the liar's options, it is a whole selection: `lie:abs` means version a, version b and silence, and
 * `lie:abs2` means the same in round 2.
 */
import { FAULT_TOOLS, type Fault, type FaultTool } from '../../../../session/frames/fault-tools.ts';
import type { OptionId } from '../../../../session/frames/liar-choice.ts';

export interface Gesture {
  readonly tool: FaultTool;
  readonly target: string;
}

export interface Selection {
  /** The option of each receiver of a lie, in the order of the receivers. */
  readonly hears: readonly OptionId[];
  /** The round in which the liar speaks. Null if the task does not let the learner choose one. */
  readonly round: number | null;
}

const SELECTABLE: readonly OptionId[] = ['a', 'b', 'silence'];

export function gestureOfSelection({ hears, round }: Selection): Gesture {
  const initials = hears.map((option) => option[0]).join('');
  return { tool: 'lie', target: `${initials}${round ?? ''}` };
}

/** The latest selection counts, and the earlier ones are kept for Undo. Null if there is none. */
export function lastSelection(gestures: readonly Gesture[]): Selection | null {
  const last = gestures.at(-1);
  const [, initials, round] = /^([abs]+)(\d*)$/.exec(last?.target ?? '') ?? [];
  if (last?.tool !== 'lie' || initials === undefined) return null;
  const hears = [...initials].flatMap((initial) => SELECTABLE.filter((option) => option.startsWith(initial)));
  return { hears, round: round ? Number(round) : null };
}

/** Parts that name no tool are left out. */
export function parseGestures(did: string): readonly Gesture[] {
  return did.split(',').flatMap((part) => {
    const [name, target] = part.split(':');
    const tool = FAULT_TOOLS.find((known) => known === name);
    return tool && target ? { tool, target } : [];
  });
}

export function formatGestures(gestures: readonly Gesture[]): string {
  return gestures.map(({ tool, target }) => `${tool}:${target}`).join(',');
}

/** A stroke around replicas counts as a click on each of them. */
export function gesturesOf(fault: Fault): readonly Gesture[] {
  if ('tool' in fault) {
    const { tool, target: on } = fault;
    return [
      { tool, target: on.kind === 'replica' ? `${on.replica}` : on.kind === 'client' ? on.client : on.id },
    ];
  }
  const groups = fault.commands[0]?.groups;
  if (Array.isArray(groups)) return [groups[0]].flat().map((id) => ({ tool: 'partition', target: `${id}` }));
  const links = fault.commands.map(({ from, to }) =>
    [Number(from), Number(to)].sort((a, b) => a - b).join('-'),
  );
  return [{ tool: 'partition', target: [...new Set(links)].join('.') }];
}

/** The replicas on which these gestures use the tool. */
export function chosenReplicas(gestures: readonly Gesture[], tool: FaultTool): readonly number[] {
  return gestures
    .flatMap((gesture) =>
      gesture.tool === tool && /^\d+$/.test(gesture.target) ? Number(gesture.target) : [],
    )
    .sort((a, b) => a - b);
}

/** The two ends of each link that the strokes have crossed. */
export function crossedLinks(gestures: readonly Gesture[]): readonly (readonly number[])[] {
  const links = gestures.flatMap(
    ({ tool, target }) => (tool === 'partition' && target.match(/\d+-\d+/g)) || [],
  );
  return [...new Set(links)].map((link) => link.split('-').map(Number));
}
