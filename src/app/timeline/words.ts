/** Describes the diagram for screen readers. */

import type { DisplayNames } from '../../core/kernel/ids.ts';
import { formatCount } from '../format/names.ts';
import { filterParts } from '../parts/filter-words.ts';
import type { Filter } from '../store/state/filter.ts';
import type { PhaseLabel } from './drawing/draw-phases.ts';
import type { AxisKind } from './scene/axis.ts';
import type { VisibleRows } from './scene/scene.ts';

const LEVELS = {
  single: 'each message drawn',
  sample: 'a sample of the messages drawn',
  columns: 'messages counted per column',
} as const;

interface DrawnCounts {
  readonly lanes: number;
  readonly events: number;
  readonly level: VisibleRows['level'];
  readonly axis: AxisKind;
  readonly filter: Filter;
}

export function diagramWords(
  { lanes, events, level, axis, filter }: DrawnCounts,
  names?: DisplayNames,
): string {
  const by = axis === 'time' ? 'over time' : 'by communication steps';
  const parts = filterParts(filter, names).map(({ text }) => text);
  const only = parts.length === 0 ? '' : `, only ${parts.join(', ')}`;
  const size = `${formatCount(lanes, 'lane')}, ${formatCount(events, 'event')}`;
  return (
    `Space-time diagram ${by}: ${size}, ${LEVELS[level]}${only}. ` +
    `Arrow keys walk the messages, Enter goes there. In words: the Events tab.`
  );
}

/** A screen reader hears this many phases of a figure, the latest ones. */
const MAX_PHASES = 12;

export function phaseWords(phases: readonly PhaseLabel[]): string {
  const named = phases
    .slice(-MAX_PHASES)
    .map(({ name, messages }) => (messages === 0 ? name : `${name}, ${formatCount(messages, 'message')}`));
  const shown = named.length === 0 ? 'No message yet' : `Its phases: ${named.join('; ')}`;
  return `Space-time diagram. ${shown}.`;
}

export function figureWords(phases: readonly PhaseLabel[]): string {
  return `${phaseWords(phases)} Arrow keys walk the messages, and Enter opens one.`;
}
