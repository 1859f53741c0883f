/**
 * Computes the position of every message: share (t − sent) / (due − sent) of its link, and at the gate once
 * it is due. `layoutMessages` computes what is constant once per frame of the run; `moveMessages` only moves
 * the marks in each animation frame. Pure, so pausing, stepping back and scrubbing cost nothing extra.
 */

import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import type { MessageStyle, MessageSummary } from '../../../core/kernel/present.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import { markKey, type StepFocus } from '../../../session/frames/step-focus.ts';
import { valueColour } from '../../format/value-colours.ts';
import { describeMessage } from '../../format/value-names.ts';
import {
  carriedLetters,
  type Letters,
  letterOfMessage,
  letterOfRequest,
  valueKey,
} from '../../format/values.ts';
import type { Box } from '../../widgets/geometry/boxes.ts';
import type { Point } from '../../widgets/geometry/curve.ts';
import type { Layout } from '../../widgets/geometry/geometry.ts';
import { createBroadcastPicker, type Track } from './broadcast-picker.ts';
import { groupFlights, inRingOrder, type MessageGroups, type Singled } from './groups.ts';
import { asBursts, assignLanes, burstPositions } from './lanes.ts';
import type { Chip, MessageMark } from './mark.ts';
import {
  createWalker,
  type DisplayTime,
  type MessagePath,
  positionOnPath,
  WAVE_SHARE,
} from './message-path.ts';
import { separateMarks } from './spread.ts';

export interface MessageScene extends Singled, DisplayTime {
  readonly frame: Frame;
  readonly layout: Layout;
  readonly styles: ReadonlyMap<string, MessageStyle>;
  /** By type: the plain word that a lesson uses for it. */
  readonly typeWords?: Readonly<Record<string, string>> | undefined;
  readonly letters: Letters;
  /** True if the message that arrives next stands in a box. */
  readonly boxesNext?: boolean | undefined;
  readonly stepFocus?: StepFocus | null;
}

/** The copies of a broadcast: dots, or in a crowd a thin line through them. */
export interface Front {
  /** The id of its mark. */
  readonly key: string;
  readonly colour: MessageMark['colour'];
  /** True if each copy is a dot, in place of the line. */
  readonly isDotted: boolean;
  readonly points: readonly Point[];
}

interface MovingMark {
  readonly mark: MessageMark;
  readonly path: MessagePath;
}

interface Wave {
  readonly front: Front & { readonly points: { x: number; y: number }[] };
  readonly paths: readonly MessagePath[];
}

export interface MessageLayout {
  readonly marks: readonly MessageMark[];
  readonly fronts: readonly Front[];
  readonly moving: readonly MovingMark[];
  readonly waves: readonly Wave[];
}

/** Id of the next message to be delivered; null in a local view, which cannot know it. */
export function nextMessageId({
  frame,
  boxesNext,
}: Pick<MessageScene, 'frame' | 'boxesNext'>): string | null {
  const [first] = frame.inFlight;
  return boxesNext !== true || first === undefined || first.unsure === true ? null : first.id;
}

const QUIET_MARK = 7;
const MAX_CHIPS = 2;
/** The area inside the ring that a reply needs to show its result, px². */
const AREA_PER_RESULT = 8000;
/** What a mark grows by to hold a letter, px. A triangle has less room inside. */
const FOR_LETTER = { triangle: 8, diamond: 8, other: 6 } as const;
/** Shares of the time to the next event at which marks are compared. */
const MOMENTS = [0, 0.1, 0.3, 0.5, 0.7, 0.9, 1] as const;
/** Offset of a duplicate from the first copy, px. */
const COPY_ASIDE = 7;

export function layoutMessages(scene: Omit<MessageScene, keyof DisplayTime>): MessageLayout {
  const { frame, layout } = scene;
  const { stacks, waves: groups } = groupFlights(scene, ({ summary }) =>
    [letterOfMessage(frame, scene.letters, summary), ...carriedLetters(frame, summary)].join(),
  );
  const single = asBursts(stacks);
  const isUsualStack = usualCounts(stacks);
  const nextIn = counter();
  const gate = frame.inFlight[0]?.to;
  const lanes = assignLanes(single, (flight) => createWalker(flight, layout).length);
  const positions = burstPositions(single);
  const moving = stacks.map((stack): MovingMark => {
    const [flight] = stack;
    // At the replica of the next delivery, the queue of waiting messages shows their order of delivery.
    const from = flight.to === gate ? '' : flight.from;
    const path = createWalker(flight, layout, {
      queued: nextIn(`${from}>${flight.to}/${flight.dueAt}`),
      lane: lanes.get(flight.id),
      inBurst: positions.get(flight.id),
    });
    return { mark: stackMark(stack, isUsualStack(stack), scene), path };
  });
  const waves: Wave[] = [];
  const isUsual = usualCounts([...groups.values()]);
  const trackOf = createTracker(frame);
  const pickCarrier = createBroadcastPicker(
    layout.replicas.length,
    moving.map(({ mark, path }) => ({ track: trackOf(path), next: mark.next })),
    (flight, queued) => trackOf(createWalker(flight, layout, { queued, max: WAVE_SHARE })),
  );
  // The broadcasts with the fewest choices are placed first.
  const longest = (group: readonly Flight[]) =>
    Math.max(...group.map((flight) => createWalker(flight, layout).length));
  const inTurn = [...groups.values()]
    .map((group) => ({ group, reach: longest(group) }))
    .sort((a, b) => a.group.length - b.group.length || a.reach - b.reach);
  for (const { group } of inTurn) {
    const members = inRingOrder(group, layout.replicas.length);
    const isDue = members.every(({ dueAt }) => dueAt <= frame.at);
    const isNext = members.some(({ id }) => id === nextMessageId(scene));
    const carrier = pickCarrier(members, isDue, isNext);
    if (carrier === undefined) continue;
    const mark = waveMark(carrier.flight, members, isUsual(group), scene);
    const paths = members.map((flight) => createWalker(flight, layout));
    moving.push({
      mark,
      path: createWalker(carrier.flight, layout, { queued: carrier.queued, max: WAVE_SHARE }),
    });
    const points = members.map(() => ({ x: 0, y: 0 }));
    waves.push({
      front: { key: mark.id, colour: mark.colour, isDotted: !layout.level.crowd, points },
      paths,
    });
  }
  return { marks: moving.map(({ mark }) => mark), fronts: waves.map(({ front }) => front), moving, waves };
}

/** A message's positions from this event to the next one. */
function createTracker({ at, nextAt }: Frame): (path: MessagePath) => Track {
  const ahead = (nextAt ?? at) - at;
  const shares = ahead > 0 ? MOMENTS : [0];
  return (path) =>
    shares.map((share) => {
      const point = { x: 0, y: 0 };
      positionOnPath(path, { time: at + share * ahead, stepped: false }, point);
      return point;
    });
}

/** Moves every mark and every line to its position at a time. */
export function moveMessages(
  placement: MessageLayout,
  when: DisplayTime & Pick<MessageScene, 'layout'>,
  reserved: readonly Box[] = [],
): void {
  for (const { mark, path } of placement.moving) {
    positionOnPath(path, when, mark);
    if (!mark.duplicate) continue;
    mark.x += COPY_ASIDE;
    mark.y += COPY_ASIDE;
  }
  separateMarks(placement.marks, when.layout, reserved);
  for (const { front, paths } of placement.waves) {
    for (const [index, path] of paths.entries()) {
      const point = front.points[index];
      if (point !== undefined) positionOnPath(path, when, point);
    }
  }
}

/** Returns how often the same key was asked for before. */
function counter(): (key: string) => number {
  const counts = new Map<string, number>();
  return (key) => {
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    return count;
  };
}

/** A stack looks like its first message. */
function stackMark(
  stack: MessageGroups['stacks'][number],
  usual: boolean,
  scene: Omit<MessageScene, keyof DisplayTime>,
): MessageMark {
  const [first] = stack;
  const mark = {
    ...styleFlight(first, scene),
    count: stack.length,
    usual: usual && stack.length > 1,
    text: flightLabel(first, scene),
  };
  if (stack.length === 1) return mark;
  const types = [...new Set(stack.map(({ summary }) => summary.type))];
  const name = types.length === 1 ? mark.name : `${mark.name}, …`;
  return {
    ...mark,
    name,
    members: stack.map(({ id }) => id),
    text: `${stack.length} messages: ${types.join(', ')}`,
  };
}

function waveMark(
  carrier: Flight,
  wave: readonly Flight[],
  usual: boolean,
  scene: Omit<MessageScene, keyof DisplayTime>,
): MessageMark {
  const label = flightLabel(carrier, scene);
  return {
    ...styleFlight(carrier, scene),
    inward: inwardDirection(carrier, scene.layout),
    count: wave.length,
    members: wave.map(({ id }) => id),
    usual,
    next: wave.some(({ id }) => id === nextMessageId(scene)),
    text: wave.length === 1 ? label : `${wave.length} × ${label}`,
  };
}

/** Unit vector from the sender to the middle of the ring. */
function inwardDirection({ from }: Flight, { replicas, centre }: Layout): MessageMark['inward'] {
  const { x, y } = typeof from === 'number' ? (replicas[from] ?? centre) : centre;
  const length = Math.hypot(centre.x - x, centre.y - y);
  return length === 0 ? null : { x: (centre.x - x) / length, y: (centre.y - y) / length };
}

/** Tells whether another group of the same type has the same number of messages in flight. */
function usualCounts(groups: readonly (readonly Flight[])[]): (group: readonly Flight[]) => boolean {
  const keyOf = (group: readonly Flight[]) => `${group[0]?.summary.type} ${group.length}`;
  const alike = groupBy(groups, keyOf);
  return (group) => (alike.get(keyOf(group))?.length ?? 0) > 1;
}

function flightLabel(flight: Flight, scene: Pick<MessageScene, 'frame'>): string {
  const carried = carriedLetters(scene.frame, flight.summary);
  const notes = [
    flight.says === undefined ? '' : `, says “${flight.says}”`,
    carried.length === 0 ? '' : `, carries ${joinWithAnd(carried)}`,
    flight.resend ? ', sent again' : '',
    flight.duplicate ? ', second copy' : '',
    flight.held ? ', held back' : '',
    flight.atSender === true ? ', not let go by its sender yet' : '',
    flight.altered === true ? ', altered' : '',
  ];
  return `${describeMessage(flight.summary.text, scene.frame)}${notes.join('')}`;
}

function shorten(name: string): string {
  return name.length > 4 ? `${name.slice(0, 3)}…` : name;
}

/** The newest values inside a message. A plus stands for the older ones. */
function chipsOf(frame: Frame, summary: MessageSummary): readonly Chip[] {
  const letters = carriedLetters(frame, summary);
  const shown = letters.length > MAX_CHIPS ? ['+', letters.at(-1) ?? ''] : letters;
  return shown.map((letter) => ({ letter: shorten(letter), colour: valueColour(frame, letter) }));
}

/** The result on a reply. Where they have too little room, only the first of equal replies shows it. */
function resultChips(
  { id, says }: Flight,
  { frame, layout }: Pick<MessageScene, 'frame' | 'layout'>,
): readonly Chip[] {
  if (says === undefined || !layout.showsReplies) return [];
  const replies = frame.inFlight.filter((other) => other.says !== undefined);
  const hasRoom = replies.length * AREA_PER_RESULT <= Math.PI * layout.radii.x * layout.radii.y;
  const isFirst = replies.find((other) => other.says === says)?.id === id;
  return hasRoom || isFirst ? [{ letter: says, colour: 'neutral' }] : [];
}

function styleFlight(
  flight: Flight,
  scene: Omit<MessageScene, keyof DisplayTime>,
): Omit<MessageMark, 'count' | 'usual' | 'text'> {
  const { styles, letters, layout } = scene;
  const { summary } = flight;
  const style = styles.get(summary.type);
  const isContested = letters.get(valueKey(summary.slot, summary.digest)) !== undefined;
  const isNamed = scene.stepFocus?.marks[markKey.message(flight.id)] || flight.altered || flight.held;
  // Entries that repair a log count as sent again, but they are news to their receiver.
  const isRepair = style?.hue === 'proposal' && summary.carried !== undefined;
  const quiet = (style?.small === true || flight.idle || (flight.resend && !isRepair)) && !isNamed;
  const chips = quiet ? [] : [...chipsOf(scene.frame, summary), ...resultChips(flight, scene)];
  // A message that only reports its value stays grey, so that it does not look like a vote.
  const isReport = chips.length > 0 && summary.carried?.some((digest) => digest === summary.digest);
  const proposed = isReport ? null : letterOfMessage(scene.frame, letters, summary);
  const value = proposed ?? letterOfRequest(scene.frame, flight);
  // A crowd has room for letters only where they tell rivals apart.
  const short = value === null ? null : shorten(value);
  const letter = !quiet && (isContested || !layout.level.crowd) ? short : null;
  const shape = style?.shape ?? 'disc';
  const growth = FOR_LETTER[shape === 'triangle' || shape === 'diamond' ? shape : 'other'];
  const size = quiet ? QUIET_MARK : layout.level.mark + (letter ? growth + 6 * (letter.length - 1) : 0);
  const type = scene.typeWords?.[summary.type] ?? summary.type;
  const name = summary.answer === undefined ? type : `${type}: ${summary.answer}`;
  const sender = typeof flight.from === 'number' ? layout.replicas[flight.from] : undefined;
  return {
    id: flight.id,
    x: 0,
    y: 0,
    dx: 0,
    dy: 0,
    tail: 0,
    size,
    shape,
    colour: valueColour(scene.frame, value),
    hollow: (summary.hollow && value === null) || style?.hollow === true,
    double: style?.double === true && !quiet,
    quiet,
    pips: quiet || chips.length > 0 ? 0 : Math.min(4, summary.pips),
    letter,
    ...(chips.length > 0 && { chips }),
    inward: null,
    side: sender !== undefined && sender.x > layout.centre.x + 1 ? -1 : 1,
    next: nextMessageId(scene) === flight.id,
    selected: scene.selected === flight.id,
    held: flight.held || flight.atSender === true,
    altered: flight.altered === true,
    duplicate: flight.duplicate,
    resend: flight.resend,
    name: flight.held ? `${name} delayed` : name,
    shortName: flight.held ? 'delayed' : undefined,
    way: createWalker(flight, layout).length,
  };
}
