/** "Cut the links from R0 to R1 both ways", and "Disturb the links from R0 to anybody: 25 % are lost". */
import { isSameData } from '../../../core/kernel/crypto/canonical.ts';
import type { Endpoint } from '../../../core/kernel/ids.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import { isBefore, type Place } from '../../branches/intervention.ts';
import type { ScriptFault } from '../../branches/without/script-faults.ts';
import { isBeforeStart } from '../../run/run-start.ts';
import { toolDelayMs } from '../plan.ts';
import { describeMending, type Link, type Mend, placeMend } from './mending.ts';
import { listEndpoints, type MessageFault, replaceMessages, sortEnds, withFlights } from './message-fault.ts';
import { repeatCommand } from './replica.ts';
import {
  atOpening,
  type Choice,
  delayEntry,
  endChoice,
  endOfInstant,
  type FaultContext,
  type FaultEnd,
  findEnd,
  listToggles,
  nameMoment,
  nameSet,
  nameStart,
  numberChoice,
  offerIf,
  type Replacement,
  type Sentence,
  toPlace,
} from './sentence.ts';

interface LinkSettings {
  readonly delayMs?: { readonly min: number; readonly max: number };
  readonly lossRate?: number;
  readonly duplicateRate?: number;
}

interface Ends {
  readonly from: readonly Endpoint[];
  readonly to: readonly Endpoint[];
  readonly isBothWays: boolean;
}

interface LinkFault extends Ends {
  /** Null if the links are cut. */
  readonly settings: LinkSettings | null;
  readonly place: Place;
  readonly end: FaultEnd | null;
  /** The links that are mended before the others. */
  readonly mends?: readonly Mend[];
}

/** Each link is a command. These are all links among 32 replicas and their clients. */
const MAX_LINKS = 1_600;
/** What a link loses when the user has just disturbed it. */
const FIRST_LOSS_RATE = 0.25;

export function readLinks(context: FaultContext): Sentence | null {
  const { causes } = context.fault;
  const [first] = causes;
  const links = causes.flatMap((cause): Link[] =>
    cause.do === 'cut' || cause.do === 'link' ? [[cause.from, cause.to]] : [],
  );
  const ends = readEnds(links, listEndpoints(context.frame));
  const settings = readSettings(first);
  const mends = listEarlyMends(context.fault);
  const cures = context.fault.cures.filter((cure) => !mends.some((mend) => mend === cure));
  const end = findEnd({ ...context.fault, cures });
  const isUniform = causes.every((cause) => isSameData(readSettings(cause), settings));
  if (ends === null || end === undefined || !isUniform) return null;

  const fault: LinkFault = { ...ends, settings, place: toPlace(first), end, mends };
  const messages = { ...fault, types: null, view: null, byMs: null, isOnce: false, isCopy: false };
  const when =
    settings === null
      ? [`${nameMoment(first)} `, endChoice(end, context, (changed) => planLinks({ ...fault, end: changed }))]
      : [`${nameStart(first)}: `, ...describeSettings(fault, settings, context)];
  const hasSeveralCuts = settings === null && links.length > 1;
  return {
    tool: settings === null ? 'partition' : 'drop',
    affected: planLinks(fault)?.affected,
    parts: [
      verbChoice(settings === null ? 'Cut' : 'Disturb', messages, atOpening(context)),
      ' the links from ',
      endsChoice('from', fault, context),
      ' to ',
      endsChoice('to', fault, context),
      ' ',
      directionChoice(fault),
      ' ',
      ...when,
      ...(hasSeveralCuts ? describeMending({ links, mends, place: placeMend(end, context) }) : []),
    ],
  };
}

/** The commands that mend a link while others stay cut. */
function listEarlyMends({ causes, cures }: ScriptFault): readonly Mend[] {
  const mends = cures.filter((cure): cure is Mend => cure.do === 'mend');
  const isOver = mends.length < cures.length || mends.length === causes.length;
  return isOver ? mends.filter(({ atMs }) => atMs !== cures.at(-1)?.atMs) : mends;
}

function readSettings(command: SingleCommand): LinkSettings | null {
  if (command.do !== 'link') return null;
  const { delayMs, lossRate, duplicateRate } = command;
  return {
    ...(delayMs && { delayMs }),
    ...(lossRate !== undefined && { lossRate }),
    ...(duplicateRate !== undefined && { duplicateRate }),
  };
}

/** Null unless the links lead from one set to another, and perhaps back. */
function readEnds(links: readonly Link[], everybody: readonly Endpoint[]): Ends | null {
  const keys = new Set(links.map(String));
  const isExact = (ends: Ends): boolean => {
    const listed = listLinks(ends);
    return listed.length === keys.size && listed.every((link) => keys.has(String(link)));
  };
  const senders = (some: readonly Link[]): readonly Endpoint[] => sortEnds(some.map(([from]) => from));
  const receivers = (some: readonly Link[]): readonly Endpoint[] => sortEnds(some.map(([, to]) => to));
  const to = receivers(links.filter(([from]) => from === links[0]?.[0]));
  const from = senders(links.filter(([, receiver]) => receiver === to[0]));
  const bothWays = from.some((end) => to.includes(end)) ? [] : [{ from, to, isBothWays: true }];
  const ends = [...bothWays, { from: senders(links), to: receivers(links), isBothWays: false }].find(isExact);
  if (ends === undefined) return null;
  return (
    [
      { ...ends, to: everybody },
      { ...ends, from: everybody },
    ].find(isExact) ?? ends
  );
}

/** Clients have no links to each other. */
export function listLinks({ from, to, isBothWays }: Ends): readonly Link[] {
  const forth = from.flatMap((one) => to.map((other): Link => [one, other]));
  const back = isBothWays ? forth.map(([one, other]): Link => [other, one]) : [];
  const distinct = new Map([...forth, ...back].map((link) => [String(link), link]));
  return [...distinct.values()].filter(
    ([one, other]) => one !== other && (typeof one === 'number' || typeof other === 'number'),
  );
}

/** Null if the fault has no link, or more than an action can hold. */
export function planLinks(fault: LinkFault): Replacement | null {
  const { settings, place, end } = fault;
  const links = listLinks(fault);
  if (links.length === 0 || links.length > MAX_LINKS) return null;
  const onEach = (body: { readonly do: string }) => links.map(([from, to]) => ({ ...body, from, to }));
  const start = withFlights(place, onEach(settings === null ? { do: 'cut' } : { do: 'link', ...settings }));
  const early = (fault.mends ?? [])
    .filter((mend) => links.some(([from, to]) => from === mend.from && to === mend.to))
    .filter((mend) => end === null || isBefore(mend, end.place))
    .map(repeatCommand);
  const ends = end === null || end.isShared ? [] : [withFlights(end.place, onEach({ do: 'mend' }))];
  return { actions: [start, ...early, ...ends], affected: { messages: [], links, replicas: [] } };
}

type Verb = 'Lose' | 'Delay' | 'Duplicate' | 'Disturb' | 'Cut';

/** The first word of the sentences about messages and about links, which turns each into the others. */
export function verbChoice(verb: Verb, fault: MessageFault, context: FaultContext): Choice | string {
  // A shared end would not fit another kind of fault.
  if (fault.end?.isShared) return verb;
  const { frame, run } = context;
  const everybody = listEndpoints(frame);
  const { from, to, place, end } = fault;
  const links = { from: from ?? everybody, to: to ?? everybody, isBothWays: false, place };
  const once = { isOnce: true, end: null, place: isBeforeStart(place) ? endOfInstant(0) : place };
  const offer = (label: string, word: Verb, replacement: Replacement | null) =>
    offerIf(label, word === verb, replacement);
  return {
    name: 'What happens',
    text: verb,
    listOptions: () => [
      ...offer('Lose', 'Lose', replaceMessages({ ...fault, byMs: null, isCopy: false }, frame)),
      ...offer('Delay', 'Delay', replaceMessages({ ...fault, byMs: toolDelayMs(run), isCopy: false }, frame)),
      ...offer(
        'Duplicate',
        'Duplicate',
        replaceMessages({ ...fault, ...once, byMs: null, isCopy: true }, frame),
      ),
      ...offer(
        'Disturb the links at random',
        'Disturb',
        planLinks({ ...links, settings: { lossRate: FIRST_LOSS_RATE }, end: null }),
      ),
      ...offer('Cut the links', 'Cut', planLinks({ ...links, settings: null, end })),
    ],
  };
}

function endsChoice(field: 'from' | 'to', fault: LinkFault, { frame }: FaultContext): Choice {
  const everybody = listEndpoints(frame);
  const isAll = fault[field].length === everybody.length;
  const withEnds = (ends: readonly Endpoint[]): Replacement | null => planLinks({ ...fault, [field]: ends });
  return {
    name: field === 'from' ? 'Senders' : 'Receivers',
    text: isAll ? 'anybody' : nameSet(fault[field]),
    listOptions: () => [
      // After "All", a click on one replica means that replica alone.
      ...listToggles(everybody, isAll ? [] : fault[field], withEnds),
      ...offerIf('All', isAll, withEnds(everybody)),
    ],
  };
}

function directionChoice(fault: LinkFault): Choice {
  const describe = (isBothWays: boolean): string => (isBothWays ? 'both ways' : 'one way');
  return {
    name: 'Direction',
    text: describe(fault.isBothWays),
    listOptions: () =>
      [false, true].flatMap((isBothWays) =>
        offerIf(describe(isBothWays), isBothWays === fault.isBothWays, planLinks({ ...fault, isBothWays })),
      ),
  };
}

/** A setting that the links do not have is the network's. */
function describeSettings(
  fault: LinkFault,
  settings: LinkSettings,
  { run }: FaultContext,
): Sentence['parts'] {
  const { network } = run.assembly.plan;
  const { min, max } = settings.delayMs ?? { min: network.delay.min / 1000, max: network.delay.max / 1000 };
  const change = (changes: LinkSettings): Replacement | null =>
    planLinks({ ...fault, settings: { ...settings, ...changes } });
  const share = (name: string, field: 'lossRate' | 'duplicateRate'): Choice => {
    const value = Number((100 * (settings[field] ?? network[field])).toFixed(3));
    const entry = { value, min: 0, max: 100, decimals: 3, unit: '%' };
    return numberChoice(name, entry, (percent) => change({ [field]: percent / 100 }));
  };
  return [
    'messages take ',
    numberChoice('Shortest delay', delayEntry(min), (ms) =>
      change({ delayMs: { min: ms, max: Math.max(ms, max) } }),
    ),
    ' to ',
    numberChoice('Longest delay', delayEntry(max), (ms) =>
      change({ delayMs: { min: Math.min(ms, min), max: ms } }),
    ),
    ', ',
    share('Lost', 'lossRate'),
    ' are lost, and ',
    share('Doubled', 'duplicateRate'),
    ' arrive twice',
  ];
}
