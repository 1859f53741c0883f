/** "R0 lies from the start: you choose what it says", or "…: it waits before it sends", with its details. */
import { affects } from '../../../core/kernel/commands/traits.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { titleClause } from '../../../core/text/lies.ts';
import { endpointName, endpointNames } from '../../../core/text/names.ts';
import type { NewAction } from '../../branches/without/replay.ts';
import { whyNotTarget } from '../../frames/fault-tools.ts';
import { isScripted } from '../../run/command-words.ts';
import { isBeforeStart } from '../../run/run-start.ts';
import { findFellows, isOffered, listNamedLies } from '../named-lies.ts';
import { describeParameters, describeSaying, offerSaying } from './lie-details.ts';
import { repeatCommand, replicaChoice, swapReplicas } from './replica.ts';
import {
  type Choice,
  createOption,
  endOfInstant,
  type FaultContext,
  NOTHING_AFFECTED,
  nameMoment,
  nameStart,
  nameTime,
  numberedParts,
  type Option,
  type Replacement,
  type Sentence,
  toPlace,
} from './sentence.ts';

type Behave = SingleCommand & { readonly do: 'behave' };

interface Lie {
  readonly first: Behave;
  /** Its commands, without answers, single messages and what a later liar has brought. */
  readonly commands: readonly SingleCommand[];
  /** The lies that the liar tells in the end. */
  readonly told: readonly Behave[];
  /** False for a named lie that the user has taken over. */
  readonly isPlayed: boolean;
}

const PLAYED = 'you choose what it says';
/** Earlier messages that the liar has made up are not described. */
const MAX_SAYINGS = 8;

export function readLie(context: FaultContext): Sentence | null {
  const { causes, dependents, joinings, cures } = context.fault;
  const [first] = causes;
  if (first.do !== 'behave' || causes.length > 1) return null;
  const commands = [first, ...dependents].filter(
    (part) => part.do !== 'choose' && !affects(part, 'message') && !joinings.includes(part),
  );
  const own = commands.filter((command) => 'replica' in command && command.replica === first.replica);
  const lies = own.filter((command): command is Behave => command.do === 'behave' && command.as !== 'honest');
  const told = lies.slice(
    Math.max(
      0,
      lies.findLastIndex(({ also }) => !also),
    ),
  );
  const isPlayed = own.some((command) => command.do === 'control' && (command.joins || !isOffered(first.as)));
  const lie: Lie = { first, commands, told, isPlayed };
  const [cure] = cures;
  const span = cure === undefined ? nameStart(first) : `from ${nameTime(first)} to ${nameTime(cure)}`;
  return { tool: 'lie', parts: [liarChoice(lie, context), ` lies ${span}: `, ...describeLie(lie, context)] };
}

function describeLie(lie: Lie, context: FaultContext): Sentence['parts'] {
  const { first, commands, told, isPlayed } = lie;
  const isScript = isScripted(context.run.assembly, first.replica);
  if (isScript && context.isPrepared && !isPlayed) return ['it sends only the messages that suit its plan'];
  const replace = (old: SingleCommand) => (changed: SingleCommand | null) => changeDetail(lie, old, changed);
  const kinds = told.flatMap((command, index) => {
    if (isPlayed && index === 0) return [kindChoice(lie, PLAYED, context)];
    const title = context.run.assembly.manifest.behaviours[command.as]?.title;
    const text = title === undefined ? command.as : titleClause(title);
    const kind = index === 0 ? kindChoice(lie, text, context) : furtherChoice(lie, command, text);
    const details = describeParameters(command, replace(command), context);
    return [index === 0 ? '' : '. Besides, ', ...numberedParts([kind, ...details], index)];
  });
  const sayings = commands
    .filter((command) => command.do === 'say')
    .slice(-MAX_SAYINGS)
    .flatMap((say, index) => numberedParts(describeSaying(say, replace(say), context), index));
  const control = commands.find((command) => command.do === 'control' && command.replica === first.replica);
  const takeover = control === undefined || isPlayed ? [] : [`. You take control ${nameMoment(control)}`];
  const addition = context.isPrepared ? [] : ['. ', additionChoice(lie, context)];
  return [...kinds, ...sayings, ...takeover, ...addition];
}

/** Replaces, adds or removes one command. The liar's answers, edited messages and fellows stay. */
function changeDetail({ first }: Lie, old: SingleCommand | null, changed: SingleCommand | null): Replacement {
  return {
    actions: changed === null ? [] : [repeatCommand(changed)],
    replaces: old === null ? [] : [old],
    affected: { ...NOTHING_AFFECTED, replicas: [first.replica] },
  };
}

/** The Lie tool is used again at the lie's moment. */
function playByHand(
  lie: Lie,
  liars: readonly [ReplicaId, ...ReplicaId[]],
  context: FaultContext,
): NewAction[] {
  const { first } = lie;
  const [replica, ...fellows] = liars;
  const fault = { tool: 'lie', target: { kind: 'replica', replica }, fellows, byHand: true } as const;
  const place = isBeforeStart(first) ? endOfInstant(0) : toPlace(first);
  return [
    { place, plan: (run, cursor) => context.useTool(run, cursor, fault) },
    ...swapReplicas(context.fault.cures, first.replica, replica),
  ];
}

/** Another kind of lie takes the place of all that the liar was told to do. */
function kindChoice(lie: Lie, text: string, context: FaultContext): Choice {
  const { first, told, isPlayed } = lie;
  const { replica } = first;
  const { frame, run, fault } = context;
  const listOptions = (): readonly Option[] => {
    const canPlay = whyNotTarget('lie', { kind: 'replica', replica }, frame) === null;
    const fellows = canPlay ? findFellows(replica, frame) : [];
    const play = (label: string, others: readonly ReplicaId[]): Option =>
      createOption(label, isPlayed && others.length === 0, {
        actions: playByHand(lie, [replica, ...others], context),
        affected: { ...NOTHING_AFFECTED, replicas: [replica, ...others] },
      });
    const named = listNamedLies(run, replica).map(({ title, command }) => {
      const actions = [{ ...command, ...toPlace(first) }, ...fault.cures].map(repeatCommand);
      const affected = { ...NOTHING_AFFECTED, replicas: [replica] };
      return createOption(titleClause(title), !isPlayed && command.as === told[0]?.as, { actions, affected });
    });
    return [
      ...(canPlay ? [play(PLAYED, [])] : []),
      ...(fellows.length > 0 ? [play(`${PLAYED}, together with ${endpointNames(fellows)}`, fellows)] : []),
      ...named,
    ];
  };
  return { name: 'Lie', text, listOptions };
}

function furtherChoice(lie: Lie, further: Behave, text: string): Choice {
  return {
    name: 'Lie',
    text,
    listOptions: () => [
      createOption(text, true, changeDetail(lie, further, further)),
      createOption('Remove this lie', false, changeDetail(lie, further, null)),
    ],
  };
}

/** What is added begins at the playhead, or with the lie if that is still to come. */
function additionChoice(lie: Lie, context: FaultContext): Choice {
  const { first, commands, told } = lie;
  const last = commands.findLast((command) => !context.fault.cures.includes(command)) ?? first;
  const isRunning = context.fault.cures.length === 0 && context.now.atMs > last.atMs;
  const place = toPlace(isRunning ? context.now : last);
  const add = (command: SingleCommand): Replacement => changeDetail(lie, null, command);
  return {
    name: 'Further lie',
    text: 'Add a lie',
    listOptions: () => [
      ...offerSaying(first.replica, place, add, context),
      ...listNamedLies(context.run, first.replica)
        .filter(({ command }) => !told.some(({ as }) => as === command.as))
        .map(({ title, command }) =>
          createOption(titleClause(title), false, add({ ...command, ...place, also: true })),
        ),
    ],
  };
}

/** A lie whose commands name messages or other liars makes sense only for its own replica. */
function liarChoice(lie: Lie, context: FaultContext): Choice | string {
  const { first, isPlayed } = lie;
  const { replica: liar } = first;
  const { dependents } = context.fault;
  // Liars that the user plays have planned their lies together.
  const { commands } = context.run.assembly.plan;
  if (isPlayed && commands.some((command) => command.do === 'behave' && command.replica !== liar))
    return endpointName(liar);
  if (isPlayed) return replicaChoice(liar, context, (replica) => playByHand(lie, [replica], context));
  const isMovable = [first, ...dependents].every(
    (command) =>
      command.do === 'behave' && command.replica === liar && !('with' in command || 'for' in command),
  );
  if (!isMovable) return endpointName(liar);
  return replicaChoice(liar, context, (replica) => swapReplicas([first, ...dependents], liar, replica));
}
