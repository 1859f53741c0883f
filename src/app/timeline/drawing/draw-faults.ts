/** Draws each fault on its lane, with the icon of the tool that causes it. */
import { __iconData as timeout } from 'lucide-react/dist/esm/icons/alarm-clock.mjs';
import { __iconData as copy } from 'lucide-react/dist/esm/icons/copy.mjs';
import { __iconData as corruption } from 'lucide-react/dist/esm/icons/database-zap.mjs';
import { __iconData as drop } from 'lucide-react/dist/esm/icons/mail-x.mjs';
import { __iconData as pause } from 'lucide-react/dist/esm/icons/pause.mjs';
import { __iconData as crash } from 'lucide-react/dist/esm/icons/power.mjs';
import { __iconData as partition } from 'lucide-react/dist/esm/icons/scissors.mjs';
import { __iconData as change } from 'lucide-react/dist/esm/icons/sliders-horizontal.mjs';
import { __iconData as delay } from 'lucide-react/dist/esm/icons/snail.mjs';
import { __iconData as lie } from 'lucide-react/dist/esm/icons/venetian-mask.mjs';
import { __iconData as repair } from 'lucide-react/dist/esm/icons/wrench.mjs';
import { type Endpoint, parseEndpoint } from '../../../core/kernel/ids.ts';
import { type ActionKind, actionKind } from '../../../session/frames/action-kind.ts';
import { laneMiddle } from '../scene/lanes.ts';
import type { FetchedLaneMark } from '../scene/mark-store.ts';
import type { Scene } from '../scene/scene.ts';
import type { Ink } from './ink.ts';

// Each icon's module also exports its shapes. All icons share one file of types, which leaves them out.
declare module 'lucide-react/dist/esm/icons/power.mjs' {
  export const __iconData: {
    readonly node: readonly (readonly [tag: string, attributes: Readonly<Record<string, string>>])[];
  };
}

type Icon = typeof crash;

/** Requests and deliveries have no icon, because their arrows show them. */
const ICONS: Partial<Record<ActionKind, Icon>> = {
  crash,
  'disk loss': crash,
  lie,
  corruption,
  partition,
  cut: partition,
  delay,
  drop,
  pause,
  timeout,
  recovery: repair,
  resumption: repair,
  healing: repair,
  mending: repair,
  lifting: repair,
  honesty: repair,
  copy,
  change,
};

/** The radius of a fault's disc and the size of its icon, CSS px. Lucide draws on a grid of 24. */
const [RADIUS, SIZE, GRID] = [10, 13, 24];

export interface PlacedFault {
  readonly mark: FetchedLaneMark;
  readonly kind: ActionKind;
  readonly along: number;
  readonly across: number;
}

/** Faults of one kind at one place share an icon. One of another kind moves aside. */
export function placeFaults(scene: Scene, marks: readonly FetchedLaneMark[]): readonly PlacedFault[] {
  const placed: PlacedFault[] = [];
  for (const mark of marks) {
    const kind = mark.command && actionKind(mark.command);
    // A lesson steers its network with many commands, which are not what its figure is about.
    const isSteering = mark.lane === null && scene.figure !== undefined && scene.figure.whole === undefined;
    if (kind === undefined || !(kind in ICONS) || isSteering) continue;
    const [at, across] = [scene.view.applyX(scene.axis.moment(mark)), markMiddle(scene, mark)];
    if (at < scene.geometry.head || at > scene.geometry.along) continue;
    const near = placed.filter(
      (other) => Math.abs(other.across - across) < 1.6 * RADIUS && other.along > at - 2 * RADIUS,
    );
    if (near.some((other) => other.kind === kind && Math.abs(other.across - across) < RADIUS)) continue;
    placed.push({ mark, kind, along: Math.max(at, ...near.map(({ along }) => along + 2 * RADIUS)), across });
  }
  return placed;
}

/** The place of a mark across the axis. One that concerns everybody lies between the middle lanes. */
export function markMiddle({ geometry, lanes }: Scene, mark: FetchedLaneMark): number {
  const end = mark.lane ?? affectedEndpoint(mark);
  return laneMiddle(geometry, end === undefined ? Math.ceil(lanes.all.length / 2) - 0.5 : lanes.of(end));
}

/** A fault of the network lies on the sender's lane, and a partition on that of its smallest side. */
function affectedEndpoint({ command }: FetchedLaneMark): Endpoint | undefined {
  if (command === undefined || 'replica' in command) return undefined;
  if ('groups' in command) return command.groups.toSorted((a, b) => a.length - b.length)[0]?.[0];
  if ('message' in command) return parseEndpoint(command.message.replace(/^r|>.*/g, ''));
  if ('client' in command || command.do === 'heal') return undefined;
  return [command.from ?? [], command.to ?? []].flat()[0];
}

export function drawFaults(ink: Ink, scene: Scene, marks: readonly FetchedLaneMark[]): void {
  for (const fault of placeFaults(scene, marks))
    drawFaultIcon(ink, scene, fault, fault.mark.cursor > scene.cursor);
}

/** @param isPale for a fault that is still to come */
export function drawFaultIcon(
  ink: Ink,
  { palette, geometry }: Scene,
  { kind, along, across }: Omit<PlacedFault, 'mark'>,
  isPale: boolean,
): void {
  const { pen } = ink;
  pen.fillStyle = isPale ? palette.line : palette.ink;
  pen.strokeStyle = palette.surface;
  pen.lineWidth = 1;
  pen.beginPath();
  ink.dot(along, across, RADIUS);
  pen.fill();
  pen.stroke();
  const [x, y] = geometry.turned ? [across, along] : [along, across];
  strokeIcon(pen, iconPaths(kind), x, y, SIZE);
  ink.reserve(along, across, 2 * RADIUS - 1, 2 * RADIUS - 1);
}

/** Empty for an action without an icon. */
export function iconPaths(kind: ActionKind): readonly string[] {
  return ICONS[kind]?.node.map(pathData) ?? [];
}

export function strokeIcon(
  pen: Ink['pen'],
  paths: readonly string[],
  x: number,
  y: number,
  size: number,
): void {
  pen.save();
  pen.translate(x - size / 2, y - size / 2);
  pen.scale(size / GRID, size / GRID);
  pen.lineWidth = 2.2;
  pen.lineCap = 'round';
  pen.lineJoin = 'round';
  for (const path of paths) strokePath(pen, path);
  pen.restore();
}

/** The pen of an export cannot look into a `Path2D`, so it takes the data itself. */
function strokePath(pen: Ink['pen'] & { strokePathData?: (data: string) => void }, data: string): void {
  if (pen.strokePathData) pen.strokePathData(data);
  else pen.stroke(new Path2D(data));
}

function pathData([
  tag,
  { d, x, y, width, height, cx, cy, r, rx = r, ry = r },
]: Icon['node'][number]): string {
  if (tag === 'rect') return `M${x} ${y}h${width}v${height}H${x}z`;
  const half = `a${rx} ${ry} 0 0 0`;
  return d ?? `M${cx} ${cy}m-${rx} 0${half} ${2 * Number(rx)} 0${half} ${-2 * Number(rx)} 0`;
}
