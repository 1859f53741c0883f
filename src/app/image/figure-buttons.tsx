/**
 * Saves the figures on the page as SVG or PNG files in print colours, with a caption and the trace hash up to
 * that moment.
 */
import { useEffect, useId, useState } from 'react';
import { flushSync } from 'react-dom';
import { applyNames } from '../../core/text/display-names.ts';
import type { EngineApi } from '../../engine/engine.ts';
import { inMs } from '../format/names.ts';
import { drawFigure, type ExportableFigure, findFigures, findLayouts } from '../parts/export/figure.ts';
import { hashNow } from '../routes/view-state.ts';
import { usePage } from '../store/hooks/use-store.ts';
import { selectOpenChoice } from '../store/state/choosing.ts';
import { selectCursor, type UiState } from '../store/state/state.ts';
import { Button } from '../widgets/button.tsx';
import { download, fileName } from '../widgets/download.ts';
import { Checkbox } from '../widgets/fields/checkbox.tsx';
import { Select } from '../widgets/fields/select.tsx';
import { describeMoment } from './moment.ts';
import { type FigureCaption, figureTitle, renderColumnSvg, renderSheetSvg } from './sheet.ts';

/** Longest side of the canvas, px. Browsers refuse larger ones. */
const MAX_SIDE = 8_192;

type Format = 'svg' | 'png';

/** PNG pixels per screen pixel. In a column of a paper, 6 give 576 pixels per inch. */
const FINENESS = { sheet: 2, column: 6 } as const;

export function FigureButtons() {
  const { store, engine } = usePage();
  const figures = useFigures();
  const [chosen, setChosen] = useState(0);
  const [forColumn, setForColumn] = useState(false);
  const [said, setSaid] = useState('');
  const id = useId();
  const figure = figures[chosen] ?? figures[0];
  const save = async (format: Format) => {
    if (figure === undefined) return;
    // An open choice hides the clients and the labels, and is itself no part of the figure.
    if (selectOpenChoice(store.getState()) !== null) flushSync(store.getState().actions.closeChoice);
    const layout = hasColumn && forColumn ? 'column' : 'sheet';
    setSaid(await saveFigure({ figure, format, layout }, store.getState(), engine));
  };
  if (figure === undefined) return null;
  const hasColumn = findLayouts(figure) !== undefined;
  return (
    <div className="menu-part">
      <h2 className="pop-title">Figures</h2>
      <label className="hint" htmlFor={id}>
        Save a figure from this page in print colours. For more figures, enlarge the diagram or open a tab.
      </label>
      <div className="ctl-row">
        <Select
          id={id}
          value={figures[chosen] === undefined ? 0 : chosen}
          options={figures.map(({ name }, index) => [index, name])}
          onChange={setChosen}
        />
        {(['svg', 'png'] as const).map((format) => (
          <Button key={format} onClick={() => void save(format)}>
            {format.toUpperCase()}
          </Button>
        ))}
      </div>
      {hasColumn && (
        <Checkbox
          label="Fit the diagram to one column of a paper (85 mm)"
          checked={forColumn}
          onChange={setForColumn}
        />
      )}
      <p className="hint" role="status">
        {said}
      </p>
    </div>
  );
}

/** Keeps the list current while panels load, open and fold. */
function useFigures(): readonly ExportableFigure[] {
  const [figures, setFigures] = useState(() => findFigures(document));
  useEffect(() => {
    const list = () => {
      const found = findFigures(document);
      setFigures((before) => (sameFigures(before, found) ? before : found));
    };
    const observer = new MutationObserver(list);
    observer.observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-figure'] });
    return () => observer.disconnect();
  }, []);
  return figures;
}

function sameFigures(before: readonly ExportableFigure[], found: readonly ExportableFigure[]): boolean {
  return (
    before.length === found.length &&
    before.every(({ name, root }, index) => name === found[index]?.name && root === found[index]?.root)
  );
}

interface ExportRequest {
  readonly figure: ExportableFigure;
  readonly format: Format;
  readonly layout: keyof typeof FINENESS;
}

/** Returns the result as one sentence. */
async function saveFigure(
  { figure, format, layout }: ExportRequest,
  state: UiState,
  engine: EngineApi,
): Promise<string> {
  try {
    const compose = layout === 'column' ? renderColumnSvg : renderSheetSvg;
    const drawing = drawFigure(figure, layout);
    if (drawing === null) return `${figure.name} shows nothing to save now.`;
    const svg = compose(drawing, await buildCaption(figure, state, engine));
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

async function buildCaption(
  { name }: ExportableFigure,
  state: UiState,
  engine: EngineApi,
): Promise<FigureCaption> {
  const { info, frame } = state;
  const cursor = selectCursor(state);
  if (info === null || frame === null) throw new Error('no session is open');
  const hash = await engine.traceHash(cursor);
  const { protocol, replicas, faults, seed } = info;
  return {
    title: state.slideTitle ?? applyNames(await figureTitle(info, () => engine.outcome()), frame.names),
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
