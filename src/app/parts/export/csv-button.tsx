/**
 * Saves a plot or table as CSV, with one row per point or entry. Column names include the units, as in the
 * command line's tables.
 */

import type { Cell } from '../../../core/scenario/formats/csv.ts';
import { usePage } from '../../store/hooks/use-store.ts';
import { selectCursor } from '../../store/state/state.ts';
import { LinkButton } from '../../widgets/button.tsx';
import { download, fileName } from '../../widgets/download.ts';
import { retryLater } from '../../widgets/load-failure.ts';
import { useNamed } from '../../widgets/names.ts';

interface CsvButtonProps {
  /** Name of the plot or table. */
  readonly name: string;
  readonly data: () => DataTable;
}

export function CsvButton({ name, data }: CsvButtonProps) {
  const named = useNamed();
  const { store } = usePage();
  const save = (): void => {
    const { columns, rows } = data();
    const { info } = store.getState();
    const cursor = selectCursor(store.getState());
    const file = `${fileName(info?.scenario.id ?? '', name, `event ${cursor}`)}.csv`;
    import('../../../core/scenario/formats/csv.ts').then(
      ({ csvLine }) => download(file, `${[columns, ...rows].map(csvLine).join('\n')}\n`, 'text/csv'),
      retryLater(save),
    );
  };
  return (
    <LinkButton
      look="save-csv"
      aria-label={`Save as CSV: ${named(name)}`}
      title="Save these numbers as CSV"
      onClick={save}
    >
      CSV
    </LinkButton>
  );
}

/** A table of the page as rows for CSV. Each part of the page makes its own. */
export interface DataTable {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Cell[])[];
}
