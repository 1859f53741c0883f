/** Saves a figure as SVG or PNG in print colours, with a caption and the trace hash up to its moment. */
import { applyNames } from '../../core/text/display-names.ts';
import type { EngineApi } from '../../engine/engine.ts';
import type { OutcomeReport } from '../../session/frames/outcome-report.ts';
import type { Problem } from '../../session/open/call.ts';
import { inMs } from '../format/names.ts';
import { drawFigure, type ExportableFigure } from '../parts/export/figure.ts';
import { hashNow } from '../routes/view-state.ts';
import { type CallObserver, inParts } from '../store/playback/in-parts.ts';
import { runKey } from '../store/state/run-key.ts';
import { selectCursor, type UiState, type UiStore } from '../store/state/state.ts';
import { download, fileName } from '../widgets/download.ts';
import { describeMoment } from './moment.ts';
import { type FigureCaption, figureTitle, renderColumnSvg, renderSheetSvg } from './sheet.ts';

/** Longest side of the canvas, px. Browsers refuse larger ones. */
const MAX_SIDE = 8_192;

export type Format = 'svg' | 'png';

/** PNG pixels per screen pixel. In a column of a paper, 6 give 576 pixels per inch. */
const FINENESS = { sheet: 2, column: 6 } as const;

interface ExportRequest {
  readonly figure: ExportableFigure;
  readonly format: Format;
  readonly layout: keyof typeof FINENESS;
}

/**
 * Returns the result as one sentence.
 * @param observer follows the computation of the title’s outcome, which may take long
 */
export async function saveFigure(
  { figure, format, layout }: ExportRequest,
  store: UiStore,
  engine: EngineApi,
  observer: CallObserver,
): Promise<string> {
  const state = store.getState();
  try {
    const compose = layout === 'column' ? renderColumnSvg : renderSheetSvg;
    const drawing = drawFigure(figure, layout);
    if (drawing === null) return `${figure.name} shows nothing to save now.`;
    const title = await findTitle(store, engine, observer);
    if (typeof title !== 'string') return `${title.problem} Nothing was saved.`;
    const svg = compose(drawing, await buildCaption(figure, title, state, engine));
    const words = [state.info?.scenario.id ?? 'figure', figure.name, `event ${selectCursor(state)}`];
    if (layout === 'column') words.push('column');
    const name = `${fileName(...words)}.${format}`;
    if (format === 'svg') download(name, svg, 'image/svg+xml');
    else download(name, await renderPng(svg, FINENESS[layout]), 'image/png');
    return `Saved ${name}.`;
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return `${figure.name} could not be drawn as a file: ${why}.`;
  }
}

/** The title of the open slide, or else that of the run. */
export async function findTitle(
  store: UiStore,
  engine: EngineApi,
  observer: CallObserver,
): Promise<string | Problem> {
  const { info, frame, slideTitle } = store.getState();
  if (info === null || frame === null) return { problem: 'No run is open.' };
  const findOutcome = async (): Promise<OutcomeReport | null> => {
    const report = await inParts(engine, observer).outcome();
    return observer.isStopped() ? null : report;
  };
  const title = slideTitle ?? applyNames(await figureTitle(info, findOutcome), frame.names);
  if (observer.isStopped()) return { problem: 'You have stopped the export.' };
  const isSameRun = runKey(store.getState().info ?? info) === runKey(info);
  return isSameRun ? title : { problem: 'The run has changed meanwhile.' };
}

async function buildCaption(
  { name }: ExportableFigure,
  title: string,
  state: UiState,
  engine: EngineApi,
): Promise<FigureCaption> {
  const { info, frame } = state;
  const cursor = selectCursor(state);
  if (info === null || frame === null) throw new Error('no session is open');
  const hash = await engine.traceHash(cursor);
  const { protocol, replicas, faults, seed } = info;
  return {
    title,
    line: [
      applyNames(name, frame.names),
      `${protocol.title}, n = ${replicas}, ${info.cluster.byWork ? '' : `f = ${faults}, `}seed ${seed}`,
      `t = ${inMs(frame.at)}, event ${cursor}`,
    ].join(' · '),
    ...(await describeMoment(name, state, engine)),
    foot: [`Quorumscope · trace ${hash.slice(0, 16)}`],
    description: [
      `Trace hash up to this moment: ${hash}.`,
      `Simplified: ${protocol.simplified.join(' ')}`,
      `This moment again: ${(await hashNow(state)) ?? 'a file, as the session is too large for a link'}`,
    ].join('\n'),
  };
}

/**
 * Renders an SVG file as a PNG. Rejects if the browser cannot draw or encode the picture.
 * @param fineness PNG pixels per screen pixel
 */
async function renderPng(svg: string, fineness: number): Promise<Blob> {
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const scale = Math.min(fineness, MAX_SIDE / Math.max(image.width, image.height, 1));
    const canvas = document.createElement('canvas');
    canvas.width = Math.round(image.width * scale);
    canvas.height = Math.round(image.height * scale);
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    return await new Promise((resolve, reject) => {
      canvas.toBlob((blob) => (blob === null ? reject(new Error('no image')) : resolve(blob)), 'image/png');
    });
  } finally {
    URL.revokeObjectURL(url);
  }
}
