/** "R0 lies, and you choose what it says", and "A balance in R1’s ledger is corrupted". */
import { affects } from '../../../core/kernel/commands/traits.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { titleClause } from '../../../core/text/lies.ts';
import { endpointName } from '../../../core/text/names.ts';
import type { NewAction } from '../../branches/without/replay.ts';
import { isScripted } from '../../run/command-words.ts';
import { isBeforeStart } from '../../run/run-start.ts';
import {
  type Choice,
  createOption,
  endOfInstant,
  type FaultContext,
  NOTHING_AFFECTED,
  nameMoment,
  nameStart,
  nameTime,
  type Sentence,
  toPlace,
} from './sentence.ts';

export function readLie(context: FaultContext): Sentence | null {
  const { fault, run } = context;
  const [lie] = fault.causes;
  if (lie.do !== 'behave' || fault.causes.length > 1) return null;
  const { replica } = lie;
  const own = fault.dependents.filter((command) => 'replica' in command && command.replica === replica);
  const isPlayed = own.some((command) => command.do === 'control');
  const latest = own.findLast((command) => command.do === 'behave' && command.as !== 'honest') ?? lie;
  const title = run.assembly.manifest.behaviours[String('as' in latest && latest.as)]?.title;
  const [cure] = fault.cures;
  const span = cure === undefined ? nameStart(lie) : `from ${nameTime(lie)} to ${nameTime(cure)}`;
  const describe = (): string => {
    if (isPlayed) return ', and you choose what it says';
    if (isScripted(run.assembly, replica)) return ': it sends only the messages that suit its plan';
    return title === undefined ? '' : `: ${titleClause(title)}`;
  };
  const parts = [liarChoice(replica, isPlayed, context), ` lies ${span}${describe()}`];
  return { tool: 'lie', parts };
}

/** A lie whose commands name messages or other liars makes sense only for its own replica. */
function liarChoice(liar: ReplicaId, isPlayed: boolean, context: FaultContext): Choice | string {
  const { causes, dependents, cures } = context.fault;
  const [lie] = causes;
  // Liars that the user plays have planned their lies together.
  const { commands } = context.run.assembly.plan;
  if (isPlayed && commands.some((command) => command.do === 'behave' && command.replica !== liar))
    return endpointName(liar);
  if (isPlayed)
    return replicaChoice(liar, context, (replica) => [
      {
        place: isBeforeStart(lie) ? endOfInstant(0) : toPlace(lie),
        plan: (run, cursor) =>
          context.useTool(run, cursor, { tool: 'lie', target: { kind: 'replica', replica }, byHand: true }),
      },
      ...swapReplicas(cures, liar, replica),
    ]);
  const isMovable = [lie, ...dependents].every(
    (command) =>
      command.do === 'behave' && command.replica === liar && !('with' in command || 'for' in command),
  );
  if (!isMovable) return endpointName(liar);
  return replicaChoice(liar, context, (replica) => swapReplicas([lie, ...dependents], liar, replica));
}

export function readCorruption(context: FaultContext): Sentence | null {
  const { causes, dependents } = context.fault;
  const [first] = causes;
  if (first.do !== 'corrupt' || dependents.some((command) => affects(command, 'message'))) return null;
  const { replica, disk } = first;
  const choice = replicaChoice(replica, context, (other) =>
    swapReplicas([...causes, ...dependents], replica, other),
  );
  const repair = dependents.find((command) => command.do === 'corrupt' && Number(command.delta) < 0);
  const end = repair === undefined ? '' : `, and repaired at ${nameTime(repair)}`;
  const where = disk ? 'on the disk of ' : 'in the ledger of ';
  return {
    tool: 'corrupt',
    parts: [`A balance ${where}`, choice, ` is corrupted ${nameMoment(first)}${end}`],
  };
}

function replicaChoice(
  chosen: ReplicaId,
  { frame }: FaultContext,
  moveTo: (replica: ReplicaId) => readonly NewAction[],
): Choice {
  const candidates = frame.replicas.filter(
    ({ id, status, behaviour }) => id === chosen || (status !== 'crashed' && behaviour === 'honest'),
  );
  return {
    name: 'Replica',
    text: endpointName(chosen),
    listOptions: () =>
      candidates.map(({ id }) =>
        createOption(endpointName(id), id === chosen, {
          actions: moveTo(id),
          affected: { ...NOTHING_AFFECTED, replicas: [id] },
        }),
      ),
  };
}

/** The same commands, in which two replicas have changed places, also in the sides of a lie. */
function swapReplicas(
  commands: readonly SingleCommand[],
  one: ReplicaId,
  other: ReplicaId,
): readonly NewAction[] {
  const swap = (id: unknown): unknown => {
    if (id === one) return other;
    return id === other ? one : id;
  };
  return commands.map((command) => {
    const { atMs: _atMs, after: _after, joins: _joins, ...body } = command;
    const fields = Object.entries(body).map(([name, value]: [string, unknown]) => {
      if (name === 'replica') return [name, swap(value)];
      return [name, SIDES.includes(name) && Array.isArray(value) ? value.map(swap) : value];
    });
    return { place: toPlace(command), plan: () => [{ ...Object.fromEntries(fields), do: command.do }] };
  });
}

/** The parameters of lies that list replicas. */
const SIDES: readonly string[] = ['a', 'b', 'to', 'shown', 'told'];
