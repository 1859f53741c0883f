/** Lays out the inside of a bubble: the parts of a reason in their order, and below them its outcome. */
import { AlarmClock, CornerDownRight } from 'lucide-react';
import type { Timeout } from '../../../core/kernel/shown/reason.ts';
import type { ShownPart, ShownReason } from '../../../session/frames/reason.ts';
import { alikeWords, waitedWords } from '../../../session/narration/text/reason.ts';
import { type Block, block, breakLines, column, flow, padded, row } from './blocks.tsx';
import { BADGE_RADIUS, SharedBadge } from './frame.tsx';
import { drawChange, drawComparison } from './operands.tsx';
import { type BubbleStyle, icon, word, words } from './pieces.tsx';
import { drawCount, drawReports, drawWait } from './votes.tsx';

export const PADDING = { x: 10, y: 6 } as const;
const BETWEEN_PARTS = 18;
/** The room that the icon before a line of text takes. */
const INDENT = 22;

export function drawReason(reason: ShownReason, style: BubbleStyle): Block {
  const parts = reason.parts.map((part, index) => appearing(drawPart(part, style), index));
  const lines = breakLines(parts, style.width, BETWEEN_PARTS).map((line) => row(line, BETWEEN_PARTS));
  const outcome = appearing(drawOutcome(reason, style), parts.length);
  const width = Math.max(outcome.width, ...lines.map((line) => line.width));
  const rule = parts.length > 0 && block(width, 1, <path className="reason-rule" d={`M0 0.5h${width}`} />);
  return padded(
    column([...lines, rule, outcome], { gap: style.density === 'roomy' ? 5 : 3 }),
    PADDING.x,
    PADDING.y,
  );
}

function drawPart(part: ShownPart, style: BubbleStyle): Block {
  switch (part.form) {
    case 'comparison':
      return drawComparison(part, style);
    case 'count':
      return drawCount(part, style);
    case 'change':
      return drawChange(part, style);
    case 'reports':
      return drawReports(part, style);
    case 'timeout':
      return drawTimeout(part, style);
    case 'wait':
      return drawWait(part, style);
  }
}

function drawTimeout({ label, waited }: Timeout, style: BubbleStyle): Block {
  const isFlat = style.density === 'flat';
  const clock = icon(AlarmClock, isFlat ? 18 : 24);
  const text = words(label, 'plain', { ...style, width: style.width - clock.width - 6 }, 'start');
  const time = waited !== undefined && word(waitedWords(waited), 'muted');
  return row(
    [clock, flow([text, time], isFlat ? style.width - clock.width - 6 : 0, 4, { align: 'start' })],
    6,
  );
}

function drawOutcome({ parts, outcome, alike, isEarlier }: ShownReason, style: BubbleStyle): Block {
  const indented = { ...style, width: style.width - INDENT };
  const sentence =
    parts.length === 0
      ? words(outcome, 'plain', style, 'start')
      : row([icon(CornerDownRight, 14), words(outcome, 'strong', indented, 'start')], 4);
  const badge = block(2 * BADGE_RADIUS, 2 * BADGE_RADIUS, <SharedBadge x={BADGE_RADIUS} y={BADGE_RADIUS} />);
  const others = alike.length > 0 && row([badge, words(alikeWords(alike), 'muted', indented)], 4);
  return flow([sentence, others, isEarlier && word('(earlier)', 'muted')], style.width, 10, { gap: 2 });
}

/** The style sheet fades the parts in, one after the other. */
function appearing(part: Block, order: number): Block {
  const node = (
    <g className="reason-part" style={{ '--order': order }}>
      {part.node}
    </g>
  );
  return { ...part, node };
}
