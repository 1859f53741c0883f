/** The tools above the diagram: axis, filters and zoom. */

import { Minus, MoveHorizontal, Plus } from 'lucide-react';
import { type RefObject, useId } from 'react';
import type { RunInfo } from '../../session/open/run-info.ts';
import { FilterParts } from '../parts/filter-parts.tsx';
import { endChoices, typeChoices } from '../parts/filter-words.ts';
import { SlotEntry } from '../parts/slot-entry.tsx';
import { useActions, useUi } from '../store/hooks/use-store.ts';
import { IconButton } from '../widgets/button.tsx';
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
  const { type, end } = useUi((state) => state.filter);
  const names = useNames();
  const { setFilter } = useActions();
  return (
    <div className="timeline-tools flex-row" role="toolbar" aria-label="Diagram">
      <select
        className="input"
        aria-label="Axis"
        value={axis}
        onChange={(change) => setAxis(change.target.value as AxisKind)}
      >
        <option value="time">Time</option>
        <option value="steps">Steps</option>
      </select>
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

function SlotFilter() {
  const id = useId();
  return (
    <label className="field" htmlFor={id}>
      Slot
      <SlotEntry id={id} size={4} placeholder="all" />
    </label>
  );
}
