/**
 * The VIEW-CHANGEs as a table, a row per sender and a column per slot, with the certificates that the senders
 * brought. The last row is O, the new proposals.
 */

import { useState } from 'react';
import type { ChangeCell, ChangeRow, ChangeStory } from '../../../core/kernel/shown/change-story.ts';
import { endpointName, endpointNames } from '../../format/names.ts';
import { createLetterLookup, type Letters } from '../../format/values.ts';
import { CsvButton, type DataTable } from '../../parts/export/csv-button.tsx';
import { usePayments, useUi } from '../../store/hooks/use-store.ts';
import { LinkButton } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import { TableHead } from '../../widgets/table-head.tsx';
import { Opened, type OpenedProps, Proposed, valueWords } from './proposed.tsx';

interface ChangeRowsProps extends OpenedProps {
  readonly withProposals: boolean;
}

export function ChangeRows({ told, withProposals, whatIf, onWhatIf }: ChangeRowsProps) {
  const named = useNamed();
  const { story } = told;
  const frame = useUi((state) => state.frame);
  const [open, setOpen] = useState<{ readonly replica: number; readonly slot: number } | null>(null);
  const letters = frame === null ? new Map<string, string>() : createLetterLookup(frame);
  const included = story.rows.filter((row) => row.included).map(({ replica }) => replica);
  const leaveOut = (replica: number) =>
    onWhatIf({
      ...whatIf,
      included: included.includes(replica)
        ? included.filter((other) => other !== replica)
        : [...included, replica].sort((a, b) => a - b),
    });
  const shown = story.rows.find(({ replica }) => replica === open?.replica);
  const cell = shown?.cells[story.slots.indexOf(open?.slot ?? -1)] ?? null;
  return (
    <div className="stack">
      <div className="table-scroll">
        <table className="table large">
          <TableHead
            names={['from', 'stable checkpoint', ...story.slots.map((slot) => `slot ${slot}`), 'include'].map(
              named,
            )}
          />
          <tbody>
            {story.rows.map((row) => (
              <Row
                key={row.replica}
                row={row}
                slots={story.slots}
                letters={letters}
                onOpen={(slot) => setOpen({ replica: row.replica, slot })}
                onInclude={() => leaveOut(row.replica)}
              />
            ))}
          </tbody>
          {withProposals && <Proposed told={told} letters={letters} />}
        </table>
        <CsvButton name="View change" data={() => changeTable(story)} />
      </div>
      {story.slots.length === 0 && (
        <p>
          None of the included reports names a prepared request above the checkpoint
          {story.refused === null ? ', so the new view repeats nothing.' : '.'}
        </p>
      )}
      {cell !== null && shown !== undefined && (
        <p aria-live="polite">
          {named(`R${shown.replica} proves that slot ${open?.slot} was prepared in view ${cell.view}: `)}
          signed by {named(endpointNames(cell.signers))}.
        </p>
      )}
      {withProposals && <Opened told={told} whatIf={whatIf} onWhatIf={onWhatIf} />}
    </div>
  );
}

interface RowProps {
  readonly row: ChangeRow;
  readonly slots: readonly number[];
  readonly letters: Letters;
  readonly onOpen: (slot: number) => void;
  readonly onInclude: () => void;
}

function Row({ row, slots, letters, onOpen, onInclude }: RowProps) {
  const named = useNamed();
  const { replica, included, checkpoint, cells, needless } = row;
  return (
    <tr className={included ? '' : 'is-left-out'}>
      <th scope="row">{named(endpointName(replica))}</th>
      <td>
        {named(`slot ${checkpoint}`)}
        {needless.length > 0 && (
          <span className="hint">
            {' '}
            {named(needless.map((slot) => `slot ${slot}`).join(', '))}: below the checkpoint, not needed
          </span>
        )}
      </td>
      {slots.map((slot, at) => (
        <td key={slot}>
          <Cell cell={cells[at] ?? null} slot={slot} replica={replica} letters={letters} onOpen={onOpen} />
        </td>
      ))}
      <td>
        <input
          type="checkbox"
          aria-label={named(`Include the VIEW-CHANGE of ${endpointName(replica)}`)}
          checked={included}
          onChange={onInclude}
        />
      </td>
    </tr>
  );
}

interface CellProps {
  readonly cell: ChangeCell | null;
  readonly slot: number;
  readonly replica: number;
  readonly letters: Letters;
  readonly onOpen: (slot: number) => void;
}

function Cell({ cell, slot, replica, letters, onOpen }: CellProps) {
  const named = useNamed();
  const payments = usePayments();
  if (cell === null) return <span className="hint">nothing</span>;
  return (
    <LinkButton
      aria-label={named(`Certificate of ${endpointName(replica)} for slot ${slot}`)}
      onClick={() => onOpen(slot)}
    >
      <strong>{named(valueWords(slot, cell.digest, letters, payments))}</strong>
      {named(` view ${cell.view}, ${cell.signers.length} signed`)}
    </LinkButton>
  );
}

/** A view change as rows for CSV. */
export function changeTable({ rows, slots }: Pick<ChangeStory, 'rows' | 'slots'>): DataTable {
  return {
    columns: ['from', 'checkpoint_slot', 'slot', 'view', 'digest', 'signers'],
    rows: rows.flatMap(({ replica, checkpoint, cells }) =>
      slots.map((slot, at) => {
        const { view = null, digest = null, signers = [] } = cells[at] ?? {};
        return [endpointName(replica), checkpoint, slot, view, digest, signers.length];
      }),
    ),
  };
}
