/** Reads the faults of the open run as sentences. */
import { affects } from '../../../core/kernel/commands/traits.ts';
import { isSameData } from '../../../core/kernel/crypto/canonical.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { inMs } from '../../../core/kernel/time-text.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { toMicroseconds } from '../../../core/scenario/types.ts';
import { formatCount, joinWithAnd, plural, withFullStop } from '../../../core/text/names.ts';
import { commandCursor } from '../../branches/carried.ts';
import { type Intervention, placeCommand } from '../../branches/intervention.ts';
import { listFaults, type RunFault } from '../../branches/without/faults.ts';
import { cursorOfPlace } from '../../branches/without/repeat-action.ts';
import { reach } from '../../branches/without/replay.ts';
import { simulateWithout } from '../../branches/without/run-without.ts';
import { readScript, type ScriptFault } from '../../branches/without/script-faults.ts';
import { actionKind } from '../../frames/action-kind.ts';
import type { FaultGroup, FaultSentence, FaultSentences } from '../../frames/fault-sentence.ts';
import type { Fault } from '../../frames/fault-tools.ts';
import { limits } from '../../limits.ts';
import type { OpenSession } from '../../open/open-session.ts';
import { moveFrom } from '../../playback/moves.ts';
import { planWords } from '../../run/command-words.ts';
import { PageRun } from '../../run/page-run.ts';
import { applyFault } from '../service.ts';
import { readCorruption } from './corruption.ts';
import { readCrash } from './crash.ts';
import { readLie } from './lie.ts';
import { readLinks } from './links.ts';
import { listInitialMends, readInitialCuts } from './mending.ts';
import { readMessages } from './messages.ts';
import { readPartition } from './partition.ts';
import type { FaultContext, Sentence } from './sentence.ts';
import { readTimeout } from './stop.ts';

const READERS: Readonly<Record<string, (context: FaultContext) => Sentence | null>> = {
  crash: readCrash,
  'lose-disk': readCrash,
  pause: readCrash,
  expire: readTimeout,
  cut: readLinks,
  link: readLinks,
  duplicate: readMessages,
  behave: readLie,
  corrupt: readCorruption,
  partition: readPartition,
  drop: readMessages,
  'drop-all': readMessages,
  delay: readMessages,
  'delay-all': (context) => readPartition(context) ?? readMessages(context),
};

/** @param withPrepared the scenario's faults may lie far ahead, so they are read only on demand */
export async function listSentences(session: OpenSession, withPrepared: boolean): Promise<FaultSentences> {
  const script = readScript(session.run.session);
  const { own, prepared } = selectOffered(session.run, listFaults(session.run, script));
  const isOwn = createOwnTest(session.run);
  const told = new Set([
    ...[...own, ...prepared].flatMap(listCommands),
    ...listInitialMends(session.run, script),
  ]);
  const untold = script.filter((command) => !told.has(command) && !affects(command, 'client'));
  const toGroup = async (group: readonly RunFault[], rest: readonly SingleCommand[]): Promise<FaultGroup> => {
    const sentences: FaultSentence[] = [];
    for (const fault of group)
      sentences.push(toData(session.run, fault, await readSentence(session, 0, fault)));
    return { sentences, summary: summarise(rest) };
  };
  const untoldPrepared = untold.filter((command) => !isOwn(command));
  return {
    own: await toGroup(own, untold.filter(isOwn)),
    prepared: await toGroup(withPrepared ? prepared : [], untoldPrepared),
  };
}

/** The faults that the list and the diagram offer: the user's last ones, and the scenario's first ones. */
export function selectOffered(
  run: PageRun,
  faults: readonly RunFault[],
): Record<'own' | 'prepared', readonly RunFault[]> {
  const isOwn = createOwnTest(run);
  const isOwnFault = ({ source }: RunFault): boolean => typeof source !== 'string' && isOwn(source.causes[0]);
  return {
    own: faults.filter(isOwnFault).slice(-limits.faultSentences),
    prepared: faults.filter((fault) => !isOwnFault(fault)).slice(0, limits.faultSentences),
  };
}

/** Returns a function that tells the user's commands from those of the scenario. */
export function createOwnTest(run: PageRun): (command: SingleCommand) => boolean {
  const own = new Set(run.session.interventions);
  return (command) => own.has(command);
}

function listCommands({ source }: RunFault): readonly SingleCommand[] {
  return typeof source === 'string' ? [] : [...source.causes, ...source.dependents, ...source.cures];
}

function toData(
  run: PageRun,
  { id, name, at, key, source }: RunFault,
  { tool, parts }: Sentence,
): FaultSentence {
  const plain = parts.map((part) => (typeof part === 'string' ? part : { name: part.name, text: part.text }));
  const event = typeof source === 'string' ? 0 : commandCursor(run, source.causes[0]);
  return { id, name, at, key, event, tool, parts: plain };
}

/** "The script also has 37 deliveries and 2 drops, which no sentence can change." */
function summarise(commands: readonly SingleCommand[]): string | null {
  if (commands.length === 0) return null;
  const counts = [...groupBy(commands, (command) => actionKind(command) ?? 'command')].map(([kind, same]) =>
    formatCount(same.length, kind, kind.replace(/y$/, 'ie').replace(/sh?$/, '$&e').concat('s')),
  );
  const stay = plural(commands.length, 'stays as it is', 'stay as they are');
  return `The script also has ${joinWithAnd(counts)}, which ${stay}.`;
}

/** @param cursor the playhead, for the options that end a fault now */
export async function readSentence(
  session: OpenSession,
  cursor: number,
  listed: RunFault,
): Promise<Sentence> {
  const { source: fault } = listed;
  const now = placeCommand(session.run.recording, cursor, { do: '' });
  if (typeof fault === 'string')
    return listed.id === 'cuts' ? readInitialCuts(session.run, fault, now) : { tool: null, parts: [fault] };
  const [first] = fault.causes;
  const run = await simulateThrough(session.run, first);
  const sentence =
    run &&
    READERS[first.do]?.({
      fault,
      run,
      frame: run.frame(cursorOfPlace(run, first)),
      now,
      isPrepared: !createOwnTest(session.run)(first),
      runWithout: async () => (await simulateWithout(session, listed)).run,
      useTool: (changed, at, tool) => useTool(session, changed, at, tool),
    });
  return sentence ?? { tool: null, parts: [describeCommands(run ?? session.run, fault)] };
}

/** Copies that have gone further than their open run. */
const copies = new WeakMap<PageRun, PageRun>();

/** The open run if it has come so far, and otherwise a copy. Null if the command lies too far ahead. */
async function simulateThrough(open: PageRun, command: SingleCommand): Promise<PageRun | null> {
  const at = toMicroseconds(command.atMs);
  if (open.assembly.engine.state.now >= at && commandCursor(open, command) < open.length) return open;
  const copy =
    copies.get(open) ?? (await PageRun.begin(open.session, null, { run: open, cursor: open.length }));
  copies.set(open, copy);
  return (await reach(copy, at, open)) ? copy : null;
}

/** The commands that a tool would add to a run. Empty if it cannot be used there. */
export async function useTool(
  session: OpenSession,
  run: PageRun,
  cursor: number,
  fault: Fault,
): Promise<readonly Intervention[]> {
  const copy = await session.openCopy(run.session, { run, cursor });
  await moveFrom(copy.run, 0, { kind: 'event', target: cursor });
  await applyFault(copy, cursor, fault);
  return copy.run.session.interventions.slice(run.session.interventions.length);
}

/** A fault that no sentence can edit: "At 20 ms, R1 crashes. That ends at 90 ms." */
function describeCommands(run: PageRun, { causes, cures }: ScriptFault): string {
  const [first] = causes;
  const at = toMicroseconds(first.atMs);
  const planned = run.assembly.plan.commands.find(
    (command) => command.at === at && isSameData(identify(command), identify(first)),
  );
  const words = planned ? planWords(run, Math.min(run.length, commandCursor(run, first)), planned) : first.do;
  const more = causes.length > 1 ? `, with ${formatCount(causes.length - 1, 'more command')} like it` : '';
  // A later partition takes the place of this one, however late the network heals.
  const last = cures.find((cure) => cure.do === 'partition') ?? cures.at(-1);
  const end = last === undefined ? '' : ` That ends at ${inMs(toMicroseconds(last.atMs))}.`;
  return withFullStop(`At ${inMs(at)}, ${words}${more}`) + end;
}

/** The fields that a command has in a file and in the simulator alike. */
function identify(command: object): readonly unknown[] {
  const fields = new Map(Object.entries(command));
  return ['do', 'after', 'replica', 'message', 'type', 'from', 'to'].map((name) => fields.get(name) ?? null);
}
