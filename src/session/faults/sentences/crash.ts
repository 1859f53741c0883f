/** "R0 crashes at 20 ms, after sending PRE-PREPARE to R1, and restarts at 900 ms without its disk". */
import type { Endpoint, ReplicaId, TimeUs } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { envelopeId, parseEnvelopeId } from '../../../core/kernel/trace.ts';
import { toMicroseconds } from '../../../core/scenario/types.ts';
import { plural } from '../../../core/text/names.ts';
import type { Place } from '../../branches/intervention.ts';
import type { NewAction } from '../../branches/without/replay.ts';
import type { Flight, Frame } from '../../frames/frame.ts';
import { sortEnds } from './message-fault.ts';
import { listSendings } from './sendings.ts';
import {
  type Choice,
  createOption,
  type Edge,
  endOfInstant,
  type FaultContext,
  hasBegun,
  listToggles,
  nameMoment,
  nameSet,
  nameTime,
  type Option,
  type Replacement,
  type Sentence,
  toPlace,
} from './sentence.ts';
import { type Stop, stopChoice } from './stop.ts';

interface Crash {
  readonly replicas: readonly ReplicaId[];
  /** A paused replica keeps its memory, and its messages and timers wait. */
  readonly isPause: boolean;
  readonly losesDisk: boolean;
  readonly place: Place;
  /** Who does not get the last messages that the replica has sent. */
  readonly missed: readonly Endpoint[];
  /** When it has sent them. If the crash moves to another sending, nobody misses that. */
  readonly sentAt: TimeUs | undefined;
  readonly restarts: readonly { readonly replica: ReplicaId; readonly place: Place }[];
}

export function readCrash(context: FaultContext): Sentence | null {
  const { causes, dependents, cures } = context.fault;
  const [first] = causes;
  if (cures.some((cure) => !dependents.includes(cure))) return null;
  const drops = dependents.flatMap((command) => ('message' in command ? String(command.message) : []));
  const replicas = causes.flatMap((cause) => ('replica' in cause ? cause.replica : [])).sort((a, b) => a - b);
  const isPause = first.do === 'pause';
  const sent = isPause ? [] : findLastSent(replicas, context.frame);
  const crash: Crash = {
    replicas,
    isPause,
    sentAt: sent[0]?.sentAt,
    losesDisk: first.do === 'lose-disk',
    place: toPlace(first),
    missed: drops.map((id) => parseEnvelopeId(id).to),
    restarts: cures.flatMap((cure) =>
      'replica' in cure ? { replica: cure.replica, place: toPlace(cure) } : [],
    ),
  };
  if (drops.some((id) => !sent.some((flight) => flight.id === id))) return null;
  const receivers = sent.length > 0 ? [' to ', receiversChoice(crash, sent, context)] : [];
  const withEnd = (stop: Stop): Replacement =>
    replaceWith({ ...crash, isPause: stop === 'pause', losesDisk: false, missed: [] });
  return {
    tool: 'crash',
    affected: replaceWith(crash).affected,
    edges: isPause ? [] : listEdges(crash),
    parts: [
      replicasChoice(crash, context),
      ' ',
      stopChoice(isPause ? 'pause' : 'crash', replicas, context, withEnd),
      ' ',
      momentChoice(crash, sent, context),
      ...receivers,
      ', ',
      restartChoice(crash, context),
    ],
  };
}

/** Those of a single replica's last messages that are still in flight. */
function findLastSent(replicas: Crash['replicas'], { inFlight }: Frame): readonly Flight[] {
  if (replicas.length > 1) return [];
  const own = inFlight.filter(({ from, idle, held }) => from === replicas[0] && !idle && !held);
  const step = own.reduce((latest, { sentStep }) => Math.max(latest, sentStep), 0);
  return own.filter(({ sentStep }) => sentStep === step);
}

function replaceWith(crash: Crash, isShown = false): Replacement {
  const { replicas, missed, place } = crash;
  const stop = crash.losesDisk ? 'lose-disk' : 'crash';
  const crashes = replicas.map((replica) => ({ do: crash.isPause ? 'pause' : stop, replica }));
  const plan: NewAction['plan'] = (run, cursor) => {
    const sent = findLastSent(replicas, run.frame(cursor));
    const lost = sent.filter(({ to, sentAt }) => sentAt === crash.sentAt && missed.includes(to));
    return [...crashes, ...lost.map(({ id }) => ({ do: 'drop', message: id }))];
  };
  const restarts = [...groupBy(crash.restarts, (restart) => JSON.stringify(restart.place)).values()].map(
    (same) => ({
      place: same[0].place,
      plan: () => same.map(({ replica }) => ({ do: crash.isPause ? 'resume' : 'recover', replica })),
    }),
  );
  const links = replicas.flatMap((from) => missed.map((to) => [from, to] as const));
  return { actions: [{ place, plan, isShown }, ...restarts], affected: { messages: [], links, replicas } };
}

function listEdges(crash: Crash): readonly Edge[] {
  const { replicas, restarts } = crash;
  const at = toMicroseconds(crash.place.atMs);
  const byTime = groupBy(restarts, ({ place }) => toMicroseconds(place.atMs));
  const start: Edge = {
    edge: 'start',
    replicas,
    at,
    min: 0,
    max: restarts.length === 0 ? null : Math.min(...byTime.keys()) - 1,
    moveTo: (place) => (place === null ? [] : replaceWith({ ...crash, place }).actions),
  };
  const ends = [...byTime].map(([time, same]): Edge => {
    const others = restarts.filter((restart) => !same.includes(restart));
    const moveTo: Edge['moveTo'] = (place) => {
      const moved = place === null ? [] : same.map(({ replica }) => ({ replica, place }));
      return replaceWith({ ...crash, restarts: [...others, ...moved] }).actions;
    };
    return {
      edge: 'end',
      replicas: same.map(({ replica }) => replica),
      at: time,
      min: at + 1,
      max: null,
      moveTo,
    };
  });
  return [start, ...ends];
}

function replicasChoice(crash: Crash, { frame }: FaultContext): Choice {
  const candidates = frame.replicas.flatMap(({ id, status }) =>
    status !== 'crashed' || crash.replicas.includes(id) ? id : [],
  );
  const withReplicas = (replicas: readonly ReplicaId[]): Replacement | null => {
    if (replicas.length === 0) return null;
    // A replica that joins the others also restarts with them.
    const common = findCommonRestart(crash);
    const restarts =
      common === null
        ? crash.restarts.filter(({ replica }) => replicas.includes(replica))
        : replicas.map((replica) => ({ replica, place: common }));
    const isSame = replicas.join() === crash.replicas.join();
    return replaceWith({ ...crash, replicas, restarts, missed: isSame ? crash.missed : [] });
  };
  return {
    name: 'Replicas',
    text: nameSet(crash.replicas),
    listOptions: () => listToggles(candidates, crash.replicas, withReplicas),
  };
}

function momentChoice(crash: Crash, sent: readonly Flight[], context: FaultContext): Choice {
  const { place, replicas } = crash;
  const describe = (moment: Place, type: string | undefined): string =>
    type === undefined ? nameMoment(moment) : `at ${nameTime(moment)}, after sending ${type}`;
  const text = describe(place, sent[0]?.summary.type);
  const offer = (label: string, moved: Place): Option =>
    createOption(label, false, replaceWith(moveCrash(crash, moved), true));
  const listOptions = async (): Promise<readonly Option[]> => {
    const sendings = await listSendings(await context.runWithout(), replicas, toMicroseconds(place.atMs));
    const others = sendings
      .filter(({ at }) => sent.length === 0 || at !== sent[0]?.sentAt)
      .map(({ at, type }) => {
        const moment = endOfInstant(at / 1000);
        return {
          at,
          option: offer(describe(moment, replicas.length > 1 || crash.isPause ? undefined : type), moment),
        };
      });
    const own = { at: toMicroseconds(place.atMs), option: createOption(text, true, replaceWith(crash)) };
    const inOrder = [own, ...others.filter(({ option }) => option.label !== text)].sort(
      (a, b) => a.at - b.at,
    );
    return [
      ...(text === 'at the start' ? [] : [offer('at the start', { atMs: 0 })]),
      ...inOrder.flatMap(({ option }) =>
        option.label === 'at the start' && !option.isSelected ? [] : option,
      ),
      ...([0, place.atMs].includes(context.now.atMs) ? [] : [offer('now', context.now)]),
    ];
  };
  return { name: 'When', text, listOptions };
}

/** A restart that the crash would overtake moves along, so that the replica is down for as long as before. */
function moveCrash(crash: Crash, place: Place): Crash {
  const by = toMicroseconds(place.atMs) - toMicroseconds(crash.place.atMs);
  const restarts = crash.restarts.map((restart) =>
    restart.place.atMs > place.atMs
      ? restart
      : { ...restart, place: endOfInstant((toMicroseconds(restart.place.atMs) + by) / 1000) },
  );
  return { ...crash, place, restarts, missed: [] };
}

/** Who has received the same message already, so that the crash comes too late for them. */
function listArrived([flight]: readonly Flight[], { run, frame }: FaultContext): readonly Endpoint[] {
  const { flights } = run.recording.pictureAt(frame.cursor);
  const cause = flights.get(flight?.id ?? '')?.cause ?? -1;
  const copies = run.recording.event(cause)?.sent ?? [];
  return copies
    .filter((copy) => copy.lost === null && copy.dueAt <= frame.at && !flights.has(envelopeId(copy)))
    .map(({ to }) => to);
}

function receiversChoice(crash: Crash, sent: readonly Flight[], context: FaultContext): Choice {
  const arrived = listArrived(sent, context);
  const all = sortEnds(sent.map(({ to }) => to));
  const reached = all.filter((to) => !crash.missed.includes(to));
  const isAll = crash.missed.length === 0;
  const withReached = (ends: readonly Endpoint[]): Replacement =>
    replaceWith({ ...crash, missed: all.filter((to) => !ends.includes(to)) });
  return {
    name: 'Receivers',
    text: isAll && all.length + arrived.length > 1 ? 'all' : nameSet(sortEnds([...arrived, ...reached])),
    listOptions: () => [
      // After "All", a click on one replica means that replica alone.
      ...listToggles(all, isAll ? [] : reached, withReached),
      createOption('All', isAll, withReached(all)),
      createOption(arrived.length > 0 ? 'Nobody else' : 'Nobody', reached.length === 0, withReached([])),
    ],
  };
}

/** Null unless all replicas restart at one time. */
function findCommonRestart({ replicas, restarts }: Crash): Place | null {
  const [first] = restarts;
  const isCommon =
    restarts.filter(({ place }) => place.atMs === first?.place.atMs).length === replicas.length;
  return isCommon && first !== undefined ? first.place : null;
}

function restartChoice(crash: Crash, context: FaultContext): Choice {
  const { replicas, restarts, isPause, losesDisk } = crash;
  const count = replicas.length;
  const disk = (isLost: boolean): string =>
    isPause ? '' : ` ${isLost ? 'without' : 'with'} ${plural(count, 'its disk', 'their disks')}`;
  const verb = (subjects: number): string => `${isPause ? 'resume' : 'restart'}${plural(subjects, 's', '')}`;
  const stay = (isLost: boolean): string =>
    `and ${plural(count, 'stays', 'stay')} ${isPause ? 'paused' : 'down'}${isLost ? disk(true) : ''}`;
  const diskFates = isPause ? [false] : [false, true];
  const common = findCommonRestart(crash);
  const offerRestarts = (when: string, place: Place): readonly Option[] =>
    diskFates.map((isLost) => {
      const changed = {
        ...crash,
        losesDisk: isLost,
        restarts: replicas.map((replica) => ({ replica, place })),
      };
      const isSelected = place === common && isLost === losesDisk;
      return createOption(`and ${verb(count)} ${when}${disk(isLost)}`, isSelected, replaceWith(changed));
    });
  const commonTime = common && (common.atMs === crash.place.atMs ? 'at once' : `at ${nameTime(common)}`);
  const describe = (): string => {
    if (commonTime !== null) return `and ${verb(count)} ${commonTime}${disk(losesDisk)}`;
    if (restarts.length === 0) return stay(losesDisk);
    const back = nameSet(restarts.map(({ replica }) => replica));
    return `and ${back} ${verb(restarts.length)} later${losesDisk ? ' without a disk' : ''}`;
  };
  return {
    name: 'Recovery',
    text: describe(),
    listOptions: () => [
      ...diskFates.map((isLost) =>
        createOption(
          stay(isLost),
          restarts.length === 0 && isLost === losesDisk,
          replaceWith({ ...crash, losesDisk: isLost, restarts: [] }),
        ),
      ),
      ...(common && commonTime ? offerRestarts(commonTime, common) : []),
      ...(hasBegun(context) && common?.atMs !== context.now.atMs ? offerRestarts('now', context.now) : []),
    ],
  };
}
