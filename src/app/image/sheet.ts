/**
 * The sheet around a figure: its caption and the trace hash, by which anyone can check the figure against a
 * run. The file refers to nothing outside itself.
 */

import { escapeXml } from '../../core/text/markup.ts';
import type { OutcomeReport } from '../../session/frames/outcome-report.ts';
import { withoutMarks } from '../../session/narration/text/values.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { listConsequences } from '../../session/outcome/model/aspects.ts';
import { describeAspect, describeResult } from '../../session/outcome/text/outcome.ts';
import type { Drawing } from '../parts/export/figure.ts';
import { PRINT } from '../parts/export/print-palette.ts';
import { svgNumber } from '../parts/export/svg-matrix.ts';
import { element, FONT, wrapText } from '../parts/export/svg-text.ts';
import type { CaptionWords } from '../picture/caption/words.ts';

export interface FigureCaption {
  readonly title: string;
  /** Figure, protocol, size and time, in one line. */
  readonly line: string;
  /** What the page says about this moment, above the figure. */
  readonly words?: CaptionWords;
  /** The sentences about the network's faults, below the figure. */
  readonly faults?: readonly string[];
  readonly foot: readonly string[];
  /** The full description, for readers of the file. */
  readonly description: string;
}

/**
 * A title such as "Nothing goes wrong" may be untrue once the user has acted, so the outcome replaces it.
 * @param findOutcome gives null if the page may not know how the run ends
 */
export async function figureTitle(
  { scenario, protocol, branches }: RunInfo,
  findOutcome: () => Promise<OutcomeReport | null>,
): Promise<string> {
  if (!branches.find(({ current }) => current)?.acts?.length) return scenario.title;
  const outcome = (await findOutcome())?.outcome;
  if (outcome === undefined || outcome.ending === 'limit') return `A run of ${protocol.title}`;
  const [main] = listConsequences(outcome).filter((aspect) => aspect !== 'next');
  const clause = main === undefined ? describeResult(outcome, null) : describeAspect(main, outcome);
  return `${protocol.title}: ${withoutMarks(clause)}`;
}

const MARGIN = 16;
const MIN_WIDTH = 420;
const GAP = 8;
const LEADING = 5;
/** The width of text is only estimated, and the reader's font may be wider, above all in bold. */
const TEXT_SHARE = 0.82;

interface TextStyle {
  readonly 'font-size': number;
  readonly 'font-weight'?: number;
  readonly fill: string;
}

const STYLES = {
  title: { 'font-size': 15, 'font-weight': 600, fill: PRINT.ink },
  line: { 'font-size': 12, fill: PRINT.muted },
  headline: { 'font-size': 20, 'font-weight': 600, fill: PRINT.ink },
  sentence: { 'font-size': 15, fill: PRINT.ink },
  foot: { 'font-size': 11, fill: PRINT.muted },
} satisfies Record<string, TextStyle>;

const COLUMN_MM = 85;

/** The figure alone, as wide as one column. The description is in the file, but not drawn. */
export function renderColumnSvg({ width, height, markup }: Drawing, caption: FigureCaption): string {
  const high = svgNumber((COLUMN_MM * height) / width);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${COLUMN_MM}mm" height="${high}mm"`,
    ` viewBox="0 0 ${svgNumber(width)} ${svgNumber(height)}">\n`,
    ...about(caption),
    element('rect', { width: '100%', height: '100%', fill: PRINT.paper }),
    `\n${markup}\n</svg>\n`,
  ].join('');
}

function about({ title, line, description }: FigureCaption): readonly string[] {
  return [element('title', {}, escapeXml(`${title}: ${line}`)), element('desc', {}, escapeXml(description))];
}

/** A complete SVG file with title, caption and footer. */
export function renderSheetSvg({ width, height, markup }: Drawing, caption: FigureCaption): string {
  const room = Math.max(width, MIN_WIDTH - 2 * MARGIN);
  const lines: string[] = [];
  let y = MARGIN - LEADING;
  const write = (paragraph: string, style: TextStyle): void => {
    for (const text of wrapText(paragraph, style['font-size'], TEXT_SHARE * room).filter(Boolean)) {
      y += style['font-size'] + LEADING;
      lines.push(element('text', { x: MARGIN, y: svgNumber(y), ...style }, escapeXml(text)));
    }
  };
  write(caption.title, STYLES.title);
  write(caption.line.replaceAll(' · ', '\u00a0· '), STYLES.line);
  y += GAP;
  write(caption.words?.headline ?? '', STYLES.headline);
  write(caption.words?.rest ?? '', STYLES.sentence);
  const top = y + GAP;
  y = top + height;
  for (const fault of caption.faults ?? []) write(fault, STYLES.sentence);
  y += GAP;
  for (const text of caption.foot) write(text, STYLES.foot);
  const total = { width: room + 2 * MARGIN, height: y + MARGIN };
  const left = MARGIN + (room - width) / 2;
  const clip = element('rect', { width: svgNumber(width), height: svgNumber(height) });
  const figure = {
    transform: `translate(${svgNumber(left)} ${svgNumber(top)})`,
    'clip-path': 'url(#figure)',
  };
  const [svgWidth, svgHeight] = [svgNumber(total.width), svgNumber(total.height)];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${svgWidth}" height="${svgHeight}"`,
    ` viewBox="0 0 ${svgWidth} ${svgHeight}" font-family="${escapeXml(FONT)}">\n`,
    ...about(caption),
    element('clipPath', { id: 'figure' }, clip),
    element('rect', { width: '100%', height: '100%', fill: PRINT.paper }),
    ...lines,
    '\n',
    element('g', figure, `\n${markup}\n`),
    '\n</svg>\n',
  ].join('');
}
