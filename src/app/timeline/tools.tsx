/** The tools above the diagram: axis, filters and zoom. */

import { FastForward, Minus, MoveHorizontal, Plus } from 'lucide-react';
import { type ReactNode, type RefObject, useId } from 'react';
import type { RunInfo } from '../../session/open/run-info.ts';
import { FilterParts } from '../parts/filter-parts.tsx';
import { endChoices, typeChoices } from '../parts/filter-words.ts';
import { SlotEntry } from '../parts/slot-entry.tsx';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { Button, IconButton } from '../widgets/button.tsx';
import { Select } from '../widgets/fields/select.tsx';
import { useNames } from '../widgets/names.ts';
import type { DiagramLayer } from './drawing/diagram-layer.ts';
import type { AxisKind } from './scene/axis.ts';

interface ToolsProps {
  readonly info: RunInfo;
  readonly axis: AxisKind;
  readonly setAxis: (axis: AxisKind) => void;
  readonly layer: RefObject<DiagramLayer | null>;
}

export function Tools({ info, axis, setAxis, layer }: ToolsProps) {
  const { setShowsEnd } = useActions();
  return (
    <div className="timeline-tools flex-row" role="toolbar" aria-label="Diagram">
      {info.viewer === undefined && (
        <Button look="timeline-end" onClick={() => setShowsEnd(true)}>
          <FastForward size={14} />
          <span>
            Show it to the end<span className="timeline-end-detail">, and draw faults</span>
          </span>
        </Button>
      )}
      <select
        className="input"
        aria-label="Axis"
        value={axis}
        onChange={(change) => setAxis(change.target.value as AxisKind)}
      >
        <option value="time">Time</option>
        <option value="steps">Steps</option>
      </select>
      <Filters info={info} />
      <span className="timeline-zoom">
        <IconButton
          label="Narrower"
          title="Narrower"
          icon={Minus}
          onClick={() => layer.current?.zoom(1 / 1.6)}
        />
        <IconButton label="Wider" title="Wider" icon={Plus} onClick={() => layer.current?.zoom(1.6)} />
        <IconButton
          label="Whole run"
          title="Whole run"
          icon={MoveHorizontal}
          onClick={() => layer.current?.fit()}
        />
      </span>
    </div>
  );
}

export function Filters({ info }: Pick<ToolsProps, 'info'>): ReactNode {
  const { type, end } = useUi((state) => state.filter);
  const names = useNames();
  const { setFilter } = useActions();
  return (
    <>
      <Select
        aria-label="Messages"
        value={type}
        options={typeChoices(info)}
        onChange={(chosen) => setFilter({ type: chosen })}
      />
      <Select
        aria-label="Sender or receiver"
        value={end}
        options={[['', 'all replicas'], ...endChoices(info, names)]}
        onChange={(chosen) => setFilter({ end: chosen })}
      />
      {info.task === undefined && <SlotFilter />}
      <FilterParts />
    </>
  );
}

function SlotFilter() {
  const id = useId();
  return (
    <label className="field" htmlFor={id}>
      Slot
      <SlotEntry id={id} size={4} placeholder="all" />
    </label>
  );
}
