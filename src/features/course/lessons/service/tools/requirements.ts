/** Relates the commands of an answer to the gestures that make them. */
import { fitsPattern } from '../../../../../core/kernel/commands/standing-rules.ts';
import type { Endpoint, ReplicaId } from '../../../../../core/kernel/ids.ts';
import type { ScenarioCommand } from '../../../../../core/scenario/types.ts';
import type { FaultTool } from '../../../../../session/frames/fault-tools.ts';
import type { Flight, Frame } from '../../../../../session/frames/frame.ts';
import { chosenReplicas, crossedLinks, type Gesture } from '../../model/gestures.ts';

/** One part of an answer. The learner makes it by using the tool on any one of the targets. */
export interface Requirement {
  readonly tool: FaultTool;
  readonly targets: readonly string[];
}

/** Empty if no tool makes this command. */
export function requirementsOf(command: ScenarioCommand, frame: Frame): readonly Requirement[] {
  const flights = (fits: (flight: Flight) => boolean): readonly Flight[] => frame.inFlight.filter(fits);
  switch (command.do) {
    case 'crash':
    case 'corrupt':
      return [{ tool: command.do, targets: [`${command.replica}`] }];
    case 'behave':
    case 'say':
      return 'as' in command && command.as === 'honest'
        ? []
        : [{ tool: 'lie', targets: [`${command.replica}`] }];
    case 'alter':
      return flights(({ id }) => id === command.message).map(({ from }) => sentBy('lie', from, []));
    case 'cut':
      return cutsBetween([[command.from], [command.to]], frame);
    case 'partition':
      return cutsBetween(command.groups, frame);
    case 'drop':
    case 'delay': {
      const tool = command.do;
      return flights(({ id }) => id === command.message).map((one) => sentBy(tool, one.from, [one]));
    }
    case 'link': {
      const slowed = flights(({ to }) => [command.to].flat().includes(to));
      return [command.from].flat().map((from) => sentBy('delay', from, slowed));
    }
    case 'drop-all':
    case 'delay-all': {
      const tool = command.do === 'drop-all' ? 'drop' : 'delay';
      const caught = flights((flight) => fitsPattern(command, flight, flight.summary));
      return (
        command.from?.map((from) => sentBy(tool, from, caught)) ?? [
          { tool, targets: caught.map(({ id }) => id) },
        ]
      );
    }
    default:
      return [];
  }
}

/** A click on a sender takes all its messages, so it does not make an answer that picks only some of them. */
export function withoutWiderTargets(
  requirements: readonly Requirement[],
  commands: readonly ScenarioCommand[],
  { inFlight }: Frame,
): readonly Requirement[] {
  if (commands.some((command) => command.do !== 'drop' && command.do !== 'delay')) return requirements;
  const taken = requirements.flatMap(({ targets }) => targets);
  const spared = inFlight.filter(({ id, idle }) => !idle && !taken.includes(id)).map(({ from }) => `${from}`);
  return requirements.map(({ tool, targets }) => ({
    tool,
    targets: targets.filter((target) => !spared.includes(target)),
  }));
}

/** One of the sender's messages among these, or the sender itself. */
function sentBy(tool: FaultTool, sender: Endpoint, flights: readonly Flight[]): Requirement {
  const messages = flights.filter(({ from }) => from === sender).map(({ id }) => id);
  return { tool, targets: typeof sender === 'number' ? [...messages, `${sender}`] : messages };
}

/** Only links between replicas count, and only if they still work. */
function cutsBetween(
  groups: readonly (readonly Endpoint[])[],
  { replicas, cuts }: Frame,
): readonly Requirement[] {
  const groupOf = (id: ReplicaId): number => groups.findIndex((group) => group.includes(id));
  const isCut = (a: ReplicaId, b: ReplicaId): boolean => cuts.some(([from, to]) => from === a && to === b);
  const ids = [...replicas.keys()].filter((id) => groupOf(id) >= 0);
  return ids.flatMap((a) =>
    ids
      .filter((b) => a < b && groupOf(a) !== groupOf(b) && !(isCut(a, b) && isCut(b, a)))
      .map((b): Requirement => ({ tool: 'partition', targets: [`${a}-${b}`] })),
  );
}

/** The links that the gestures cut. The replicas that were clicked form one side of a partition. */
export function linksCutBy(gestures: readonly Gesture[], frame: Frame): readonly Gesture[] {
  const side = chosenReplicas(gestures, 'partition');
  const others = [...frame.replicas.keys()].filter((id) => !side.includes(id));
  return [[side, others], ...crossedLinks(gestures).map((ends) => ends.map((end) => [end]))]
    .flatMap((groups) => cutsBetween(groups, frame))
    .flatMap(({ tool, targets }) => targets.map((target) => ({ tool, target })));
}

export function meets({ tool, target }: Gesture, requirement: Requirement): boolean {
  return requirement.tool === tool && requirement.targets.includes(target);
}

/** True if the gestures make all parts of an answer, and nothing else. */
export function makesAnswer(
  gestures: readonly Gesture[],
  requirements: readonly Requirement[],
  frame: Frame,
): boolean {
  const parts = [...gestures.filter(({ tool }) => tool !== 'partition'), ...linksCutBy(gestures, frame)];
  return (
    requirements.every((requirement) => parts.some((part) => meets(part, requirement))) &&
    parts.every((part) => requirements.some((requirement) => meets(part, requirement)))
  );
}
