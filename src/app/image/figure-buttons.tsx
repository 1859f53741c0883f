/** The part of Share that offers the figures on the page as files. */
import { useEffect, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { type ExportableFigure, findFigures, findLayouts } from '../parts/export/figure.ts';
import { Simulating } from '../parts/simulating.tsx';
import { usePage } from '../store/hooks/use-store.ts';
import { selectOpenChoice } from '../store/state/choosing.ts';
import { Button } from '../widgets/button.tsx';
import { Checkbox } from '../widgets/fields/checkbox.tsx';
import { Select } from '../widgets/fields/select.tsx';
import { type Format, saveFigure } from './save-figure.ts';

export function FigureButtons() {
  const { store, engine } = usePage();
  const figures = useFigures();
  const [chosen, setChosen] = useState(0);
  const [forColumn, setForColumn] = useState(false);
  const [said, setSaid] = useState('');
  const [simulated, setSimulated] = useState<number | null>(null);
  const isStopped = useRef(false);
  const id = useId();
  const figure = figures[chosen] ?? figures[0];
  const save = async (format: Format) => {
    if (figure === undefined) return;
    // An open choice hides the clients and the labels, and is itself no part of the figure.
    if (selectOpenChoice(store.getState()) !== null) flushSync(store.getState().actions.closeChoice);
    const layout = hasColumn && forColumn ? 'column' : 'sheet';
    isStopped.current = false;
    setSaid('');
    const observer = { progress: setSimulated, isStopped: () => isStopped.current };
    setSaid(await saveFigure({ figure, format, layout }, store, engine, observer));
    setSimulated(null);
  };
  const stop = (): void => {
    isStopped.current = true;
    // The button is about to disappear, and the keyboard must not lose its place.
    document.getElementById(id)?.focus();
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
      {simulated !== null && (
        <Simulating words="Finding the outcome for the title" events={simulated} onStop={stop} />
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
