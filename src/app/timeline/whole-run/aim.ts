/** Finds out what a tool does at a place of the diagram. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { type FaultTool, takesMessages } from '../../../session/frames/fault-tools.ts';
import type { Gesture } from '../../../session/frames/gesture.ts';
import { FATES, messageId } from '../scene/arrow-store.ts';
import { laneMiddle } from '../scene/lanes.ts';
import type { Scene } from '../scene/scene.ts';
import { type RunLayout, snapToTime } from './layout.ts';

export interface Point {
  readonly along: number;
  readonly across: number;
}

export const TOOL_HINTS: Readonly<Record<FaultTool, string>> = {
  crash: 'Click a replica’s line to crash it at that moment, or a dashed line to bring it back.',
  lie: 'Click a replica’s line, and it lies from there on.',
  corrupt: 'Click a replica’s line to corrupt its ledger at that moment.',
  partition: 'Drag over the lines that you want to cut off, from the split to the healing.',
  delay: 'Click an arrow to delay that message.',
  drop: 'Click an arrow to lose that message.',
};

/** A shorter drag with Partition chooses no end, in CSS px. */
const MIN_SPAN = 16;

/** Null if the tool has no target there. */
export function aimAtLane(
  tool: FaultTool,
  scene: Scene,
  layout: RunLayout,
  from: Point,
  to: Point,
): Gesture | null {
  const side = listReplicasBetween(scene, from.across, to.across);
  const [replica] = side;
  if (replica === undefined || takesMessages(tool)) return null;
  const timeAt = (along: number): number => snapToTime(layout, scene.view.invertX(along));
  const at = timeAt(Math.min(from.along, to.along));
  if (tool !== 'partition') return { kind: 'lane', tool, replica, at };
  const end = timeAt(Math.max(from.along, to.along));
  const until = Math.abs(to.along - from.along) < MIN_SPAN ? null : Math.max(end, at + layout.delay);
  return { kind: 'partition', side, at, until };
}

/** The keyboard walks the messages, so it gives the other tools the receiver, just after the arrival. */
export function aimAtArrow(
  tool: FaultTool,
  { arrows, lanes }: Scene,
  layout: RunLayout,
  row: number,
): Gesture | null {
  const { sentAt, endAt, receiver, fate } = arrows.columns;
  if (takesMessages(tool)) {
    if (FATES[fate.at(row) ?? 0] === 'dropped') return null;
    return { kind: 'arrow', tool, message: messageId(arrows, row), at: sentAt.at(row) ?? 0 };
  }
  const replica = lanes.all[lanes.ofPlace(receiver.at(row) ?? 0)]?.end;
  if (typeof replica !== 'number') return null;
  const at = snapToTime(layout, layout.map.position((endAt.at(row) ?? 0) + 1));
  return tool === 'partition'
    ? { kind: 'partition', side: [replica], at, until: null }
    : { kind: 'lane', tool, replica, at };
}

function listReplicasBetween({ lanes, geometry }: Scene, one: number, other: number): readonly ReplicaId[] {
  const min = Math.min(one, other) - geometry.pitch / 2;
  const max = Math.max(one, other) + geometry.pitch / 2;
  return lanes.all.flatMap(({ end }, lane) => {
    const middle = laneMiddle(geometry, lane);
    return typeof end === 'number' && middle > min && middle <= max ? end : [];
  });
}
