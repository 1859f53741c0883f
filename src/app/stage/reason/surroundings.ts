/** Says where on the stage a bubble belongs, and what it should not cover there. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Flight, Frame } from '../../../session/frames/frame.ts';
import { markKey, type StepFocus } from '../../../session/frames/step-focus.ts';
import { type Box, boxAround, boxWithin } from '../../widgets/geometry/boxes.ts';
import { pointAt } from '../../widgets/geometry/curve.ts';
import { clientBoxes, HALO, isCramped, type Layout } from '../../widgets/geometry/geometry.ts';
import { MATRIX_FROM } from '../../widgets/geometry/level.ts';
import { placeReplicaLabel } from '../glyphs/label.tsx';
import type { LabelContext } from '../glyphs/replica-lines.ts';
import { actsAsLeader } from '../glyphs/roles.ts';
import { computeFences, computeSides } from '../links/sides.ts';
import { fateMarks } from '../messages/fates.ts';
import { createWalker, type DisplayTime, positionOnPath } from '../messages/message-path.ts';
import { FORBIDDEN, type Obstacle, type Surroundings } from './place.ts';

export interface BubbleScene extends DisplayTime {
  readonly frame: Frame;
  readonly layout: Layout;
  /** What must stay visible besides the replicas: seats and buttons. */
  readonly taken: readonly Box[];
  /** The focus of a lesson whose text is about this picture. What is in focus stays visible too. */
  readonly focus: StepFocus | null;
  /** True if the user has clicked the replica to see its reason. */
  readonly isAsked: boolean;
}

/** A covered message would look as if it had not been sent, so that costs the most. */
const COST = { message: 140, links: 30, label: 3, faultLabel: 25, clientLabel: 20, foot: 8 } as const;
/** Of more messages than this, a sample is avoided. */
const MAX_AVOIDED = 100;
/** The room of a message's mark with its arrowhead. */
const MARK_REACH = 14;
/** The room of a lost message's sign, and of the scissors on a fence. */
const FAULT_REACH = 10;
const FENCE_SAMPLES = Array.from({ length: 11 }, (_, index) => index / 10);
/** The room of a crown, and of a pointer above it. */
const CROWN_REACH = 14;
/** How far a bar of votes with its tick reaches below its replica. */
const BAR_REACH = 13;

/** A bubble without a speaker stands in the middle of the ring. */
export function surroundingsOf(speaker: ReplicaId | null, scene: BubbleScene): Surroundings {
  const { layout, taken } = scene;
  const { foot, level, centre } = layout;
  // On a narrow stage, a bubble stands below the ring.
  const dock = layout.dock ?? (isCramped(layout) ? foot : undefined);
  const room = { ...foot, top: foot.left };
  const fixed = taken.map((box) => ({ box, cost: FORBIDDEN }));
  const dockMiddle = dock && { x: (dock.left + dock.right) / 2, y: foot.bottom };
  if (layout.replicas.length >= MATRIX_FROM) {
    const fixedAt = dockMiddle ?? { x: room.left, y: centre.y };
    return { room, replicas: [], reach: 0, obstacles: fixed, speaker: null, fixedAt };
  }
  return {
    room,
    replicas: layout.replicas,
    reach: level.glyph / 2 + HALO,
    obstacles: [
      ...fixed,
      ...figureObstacles(scene, speaker === null),
      ...messageObstacles(scene),
      ...faultObstacles(scene),
    ],
    speaker: dock || speaker === null ? null : (layout.replicas[speaker] ?? null),
    fixedAt: dockMiddle ?? (level.crowd || speaker === null ? centre : null),
  };
}

/** The room of each replica's seats with their words. A crowd has a bar below each replica instead. */
export function seatBoxes(telling: LabelContext, layout: Layout, isBrief: boolean): readonly Box[] {
  if (layout.replicas.length >= MATRIX_FROM) return [];
  if (layout.labels.length === 0)
    return layout.replicas.map(({ x, y }) => boxAround({ x, y: y + BAR_REACH }, layout.level.glyph / 2 + 1));
  return telling.frame.replicas.flatMap((replica) => {
    const label = placeReplicaLabel(replica, telling, layout, isBrief);
    return label?.votes ? label.bounds : [];
  });
}

/** A bubble that opens by itself leaves the faults and the clients' names in sight, or stays closed. */
function faultObstacles(scene: BubbleScene): Obstacle[] {
  const { frame, layout, focus, isAsked } = scene;
  if (focus !== null) return [];
  const fences = computeFences(computeSides(frame, layout), layout);
  const fencePoints = fences.flatMap((fence) => FENCE_SAMPLES.map((share) => pointAt(fence, share)));
  const drops = fateMarks(scene, Number.POSITIVE_INFINITY).filter(({ kind }) => kind === 'dropped');
  const boxes = [
    ...[...fencePoints, ...drops.slice(0, MAX_AVOIDED)].map((at) => boxAround(at, FAULT_REACH)),
    ...(frame.clients.length > 0 && !layout.paymentList ? clientBoxes(layout) : []),
  ];
  return boxes.map((box) => ({ box, cost: isAsked ? COST.message : FORBIDDEN }));
}

/** The lines below the ring, the links in its middle, crowns, labels and clients. */
function figureObstacles({ frame, layout, focus }: BubbleScene, mayCoverList: boolean): Obstacle[] {
  // A list of standing rules may reach into the foot.
  const foot = { box: layout.foot, cost: frame.rules === undefined ? COST.foot : FORBIDDEN };
  const obstacles: Obstacle[] = layout.dock ? [] : [foot];
  const middle = boxWithin({ ...layout.foot, top: 0 }, layout.centre, layout.radii.x, layout.radii.y / 2);
  obstacles.push({ box: middle, cost: COST.links });
  for (const replica of frame.replicas) {
    const { x, y } = layout.replicas[replica.id] ?? layout.centre;
    const crown = boxAround({ x, y: y - layout.level.glyph / 2 - HALO - 6 }, CROWN_REACH);
    if (actsAsLeader(replica)) obstacles.push({ box: crown, cost: FORBIDDEN });
    const label = layout.labels[replica.id];
    const isFaulty = replica.status !== 'up' || replica.behaviour !== 'honest';
    const cost = isFaulty ? COST.faultLabel : COST.label;
    if (label)
      obstacles.push({ box: label, cost: focus?.marks[markKey.endpoint(replica.id)] ? FORBIDDEN : cost });
  }
  if (frame.clients.length > 0)
    obstacles.push(...clientBoxes(layout).map((box) => ({ box, cost: COST.clientLabel })));
  // Without clients, the clock of the rounds may stand in their place.
  if (frame.task) obstacles.push({ box: layout.clientLabel, cost: FORBIDDEN });
  // Two quorums need much room, so their bubble may cover the payments if it has no other place.
  const listCost = mayCoverList ? COST.message : FORBIDDEN;
  if (layout.paymentList) obstacles.push({ box: layout.clientLabel, cost: listCost });
  else if (frame.clients.length > 0 || frame.task)
    obstacles.push(
      ...layout.clients.map((at) => ({ box: boxAround(at, layout.clientRadius + 5), cost: FORBIDDEN })),
    );
  return obstacles;
}

function messageObstacles(scene: BubbleScene): Obstacle[] {
  const { frame, layout, focus, isAsked } = scene;
  // A bubble that has no room below a small ring would hide most of its messages.
  const isNarrow = isCramped(layout);
  const obstacleOf = (flight: Flight): Obstacle => {
    const at = { x: 0, y: 0 };
    positionOnPath(createWalker(flight, layout), scene, at);
    const isRoutine = flight.idle || flight.resend;
    const isEssential = flight.held || (!isRoutine && (frame.cuts.length > 0 || isNarrow));
    const staysInSight = focus === null ? isEssential && !isAsked : focus.marks[markKey.message(flight.id)];
    const cost = isRoutine ? COST.label : COST.message;
    return { box: boxAround(at, MARK_REACH), cost: staysInSight ? FORBIDDEN : cost };
  };
  // The sign of a refused or lost message is often what the reason is about.
  const fates = fateMarks(scene, Number.POSITIVE_INFINITY).map((at) => ({
    box: boxAround(at, MARK_REACH),
    cost: 2 * COST.message,
  }));
  const stride = Math.ceil(frame.inFlight.length / MAX_AVOIDED);
  const sample = frame.inFlight.filter((_, index) => index % stride === 0);
  return [...fates, ...sample.map(obstacleOf)];
}
