/** The board as text: its rows in a table, and below it its brackets, its key and its blocks. */
import { isDigest } from '../../core/kernel/form.ts';
import { renumberAfter } from '../../core/text/display-names.ts';
import { endpointNames, shortDigest, wholeSentence } from '../../core/text/names.ts';
import type { Board } from '../../session/frames/board.ts';
import { CsvButton, type DataTable } from '../parts/export/csv-button.tsx';
import { withKeys } from '../widgets/keyed.ts';
import { useNamed, useNames } from '../widgets/names.ts';
import { TableHead } from '../widgets/table-head.tsx';
import { graphWords, logWords } from './graph/words.ts';
import { describeHeld } from './held/words.ts';
import { describeCell, describeDifference, describeRowEnd, describeValue, rowRole } from './parts/words.ts';
import { treeWords } from './tree/notes.ts';

export function BoardTable({ board }: { readonly board: Board }) {
  const named = useNamed();
  const { columns, rows } = boardTable(board);
  const names = useNames();
  const logs = board.kind === 'logs' ? board : board.strip;
  const said = [
    ...(logs ? describeDifference(logs).map(wholeSentence) : []),
    ...bracketWords(board),
    ...board.key.map((value) => `${value.letter}: ${describeValue(value)}.`),
  ];
  const lines = [
    ...(said.length > 0 ? [said.join(' ')] : []),
    ...describeHeld(board),
    ...(board.kind === 'tree' ? treeWords(board) : board.kind === 'graph' ? graphWords(board) : []),
  ];
  return (
    <table aria-label={named(board.title)}>
      <caption>
        {named(board.title)} <CsvButton name="Board" data={() => boardTable(board)} />
      </caption>
      <TableHead names={columns.map(named)} />
      <tbody>
        {rows.map(([replicas, ...cells]) => (
          <tr key={String(replicas)}>
            <th scope="row">{named(String(replicas))}</th>
            {cells.map((cell, index) => (
              <td key={columns[index + 1]}>
                {named(
                  isDigest(cell)
                    ? shortDigest(cell)
                    : renumberAfter(columns[index + 1] ?? '', String(cell), names),
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
      {lines.length > 0 && (
        <tfoot>
          {withKeys(lines, (line) => line).map(({ key, item: line }) => (
            <tr key={key}>
              <td colSpan={columns.length}>{named(line)}</td>
            </tr>
          ))}
        </tfoot>
      )}
    </table>
  );
}

function bracketWords(board: Board): readonly string[] {
  if (board.kind === 'graph') return [];
  if (board.kind === 'tree')
    return [...board.brackets, board.progress ?? []]
      .flat()
      .map(({ text, outlook }) => wholeSentence(outlook ?? text));
  const brackets = board.brackets.map(({ column, text, outlook }) => `${column}: ${outlook ?? text}.`);
  return [...brackets, board.outlook ?? []].flat();
}

/** The board as a table, also for CSV. Slots that no replica holds yet are left out. */
export function boardTable(board: Board): DataTable {
  const [names, middles] = middleColumns(board);
  const account = board.kind === 'tree' ? [] : [board.account];
  const ends = <T,>(...cells: readonly T[]) => (board.account === '' && board.kind !== 'tree' ? [] : cells);
  return {
    columns: ['replicas', 'role', ...names, ...ends(...account, 'state', 'compared')],
    rows: board.rows.map((row, index) => [
      endpointNames(row.replicas),
      rowRole(row),
      ...names.map((_, column) => middles[index]?.[column] ?? ''),
      ...ends(
        ...account.map(() => row.end?.balance ?? ''),
        row.end?.root ?? 'no disk',
        row.end ? describeRowEnd(row.end) : '',
      ),
    ]),
  };
}

/** The columns between a row's name and its end, and their cells by row. */
function middleColumns(board: Board): readonly [readonly string[], readonly (readonly string[])[]] {
  if (board.kind === 'graph') return [['log'], board.rows.map((row) => [logWords(row)])];
  if (board.kind === 'tree') return [board.accounts, board.rows.map(({ balances }) => balances)];
  return [
    board.columns.filter(({ slot = 0 }) => slot <= board.lastSlot).map(({ name }) => name),
    board.rows.map(({ cells }) => cells.map((cell) => describeCell(cell))),
  ];
}
