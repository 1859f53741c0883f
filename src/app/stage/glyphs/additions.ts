/** What a lesson adds to the ring. It hands in the code, so that other screens do not load it. */
import { createContext, type ReactNode } from 'react';
import type { ReplicaFrame } from '../../../session/frames/frame.ts';
import type { Layout, stageLayout } from '../../widgets/geometry/geometry.ts';
import type { LabelContext } from './replica-lines.ts';

export interface RingDrawing {
  readonly telling: LabelContext;
  readonly layout: Layout;
}

/** Labels that take the place of the usual ones, with a layout that has room for them. */
export interface OwnLabels {
  readonly layOut: typeof stageLayout;
  readonly draw: (replica: ReplicaFrame, ring: RingDrawing) => ReactNode;
  /** For screen readers and the tooltip. */
  readonly describe: (replica: ReplicaFrame, telling: LabelContext) => string;
  /** By type of message: a plain word for it. */
  readonly typeWords: Readonly<Record<string, string>>;
}

export const OwnLabelsContext = createContext<OwnLabels | null>(null);

/** Draws above the links, and below the messages and the replicas. */
export const UnderlayContext = createContext<((ring: RingDrawing) => ReactNode) | null>(null);
