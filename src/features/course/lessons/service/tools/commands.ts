/**
 * Turns gestures into commands as the sandbox does. Where an answer uses the same tool, it supplies the
 * lie, the damage or the length of the delay, so that only the learner's choice of target differs.
 */
import { commandsInFlight } from '../../../../../session/branches/drops-in-flight.ts';
import { type Intervention, placeCommand } from '../../../../../session/branches/intervention.ts';
import { planLies } from '../../../../../session/faults/lie.ts';
import { planFault } from '../../../../../session/faults/plan.ts';
import type { FaultTarget } from '../../../../../session/frames/fault-tools.ts';
import type { Frame } from '../../../../../session/frames/frame.ts';
import { chosenReplicas, crossedLinks, type Gesture } from '../../model/gestures.ts';
import { linksCutBy } from './requirements.ts';
import type { ToolTask } from './task.ts';

export function targetOf({ target }: Gesture, { clients }: Frame): FaultTarget {
  if (/^\d+$/.test(target)) return { kind: 'replica', replica: Number(target) };
  const client = clients.find(({ id }) => id === target);
  return client ? { kind: 'client', client: client.id } : { kind: 'message', id: target };
}

/** The commands of all tools but Lie. */
export function faultCommands(task: ToolTask, gestures: readonly Gesture[]): readonly Intervention[] {
  const { scene, frame } = task;
  const planned = gestures
    .filter(({ tool }) => tool !== 'lie' && tool !== 'partition')
    .flatMap((gesture) => {
      const plans = planFault(scene.run, scene.cursor, { ...gesture, target: targetOf(gesture, frame) });
      return 'problem' in plans ? [] : plans.flat().map((command) => withAmount(command, task));
    });
  const placed = planned.map((command) => placeCommand(scene.run.recording, scene.cursor, command));
  const caught = commandsInFlight(placed, frame).filter(({ message }) =>
    planned.every((other) => other.message !== message),
  );
  const cuts = crossedLinks(linksCutBy(gestures, frame)).flatMap(([a, b]) => [
    { do: 'cut', from: a, to: b },
    { do: 'cut', from: b, to: a },
  ]);
  return [...planned, ...caught, ...cuts];
}

export function lieCommands(task: ToolTask, gestures: readonly Gesture[]): readonly Intervention[] {
  const { scene, frame, solution } = task;
  const liars = chosenReplicas(gestures, 'lie');
  const lie = writtenCommands(task).find((command) => command.do === 'behave');
  // A lie that lists replicas or scripts its messages was written for one particular liar.
  const isGeneral =
    lie &&
    !Object.values(lie).some(Array.isArray) &&
    solution.commands.every((command) => command.do !== 'say' && command.do !== 'alter');
  if (liars.length === 0) return [];
  if (isGeneral) return liars.map((replica) => ({ ...lie, replica }));
  const plans = planLies(scene.run, frame, liars);
  // The protocol's own equivocation is the easiest to follow, but only the first plan lets liars cooperate.
  return plans.find(([first]) => liars.length === 1 && first?.as === 'equivocate') ?? plans[0] ?? [];
}

function withAmount(command: Intervention, task: ToolTask): Intervention {
  const written = writtenCommands(task);
  if (command.do === 'corrupt')
    return { ...(written.find((other) => other.do === 'corrupt') ?? command), replica: command.replica };
  const byMs = written.map((other) => other.byMs ?? other.delayMs).find((ms) => typeof ms === 'number');
  return 'byMs' in command && byMs ? { ...command, byMs } : command;
}

function writtenCommands({ solution, answers }: ToolTask): readonly Intervention[] {
  return [solution, ...answers].flatMap(({ commands }) => commands);
}
