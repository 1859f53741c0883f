/** The board as text: its rows in a table, and below it its brackets and its key. */
import { isDigest } from '../../core/kernel/form.ts';
import { shortDigest } from '../../core/text/names.ts';
import type { Board } from '../../session/frames/board.ts';
import { CsvButton } from '../parts/export/csv-button.tsx';
import { boardTable } from './csv.ts';
import { valueWords } from './parts/words.ts';

export function BoardTable({ board }: { readonly board: Board }) {
  const { columns, rows } = boardTable(board);
  const brackets =
    board.kind === 'tree' ? [] : board.brackets.map(({ column, text }) => `${column}: ${text}.`);
  const said = [...brackets, ...board.key.map((value) => `${value.letter}: ${valueWords(value)}.`)];
  return (
    <table aria-label={board.title}>
      <caption>
        {board.title} <CsvButton name="Board" data={() => boardTable(board)} />
      </caption>
      <thead>
        <tr>
          {columns.map((name) => (
            <th key={name} scope="col">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([replicas, ...cells]) => (
          <tr key={String(replicas)}>
            <th scope="row">{String(replicas)}</th>
            {cells.map((cell, index) => (
              <td key={columns[index + 1]}>{isDigest(cell) ? shortDigest(cell) : String(cell)}</td>
            ))}
          </tr>
        ))}
      </tbody>
      {said.length > 0 && (
        <tfoot>
          <tr>
            <td colSpan={columns.length}>{said.join(' ')}</td>
          </tr>
        </tfoot>
      )}
    </table>
  );
}
