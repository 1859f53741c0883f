/** The figure "What is possible". In a lesson it is brief, and links to the whole table. */
import { FAULT_MODELS, POSSIBLE, type PossibleCell, TIMING_MODELS } from '../text/possible.ts';
import { FIGURE_ENTRIES } from './entries.tsx';
import { useParts } from './parts.tsx';

type Heading = (typeof FAULT_MODELS | typeof TIMING_MODELS)[number];

export function Possible({ isBrief }: { readonly isBrief: boolean }) {
  const parts = useParts();
  const isNamed = ({ part }: Heading): boolean => parts(part)['aria-current'] === true;
  /** A row and a column in focus narrow each other. */
  const isPale = (row: Heading, column: Heading): boolean =>
    (TIMING_MODELS.some(isNamed) && !isNamed(row)) || (FAULT_MODELS.some(isNamed) && !isNamed(column));
  return (
    <table className={isBrief ? 'fig-possible is-brief' : 'fig-possible is-whole surface'}>
      {!isBrief && (
        <caption className="muted">
          In <b>broadcast</b>, all honest replicas decide the same value, which is the sender’s if the sender
          is honest. In <b>agreement</b>, every replica has an input. With crashes, the decision must be one
          of the inputs, even that of a crashed replica (weak validity). With liars, an input that all honest
          replicas share must be decided (strong validity). The runs only illustrate the bounds.
        </caption>
      )}
      <thead>
        <tr>
          <td>{isBrief && <a href={FIGURE_ENTRIES.possible.hash}>Sources</a>}</td>
          {FAULT_MODELS.map(({ part, title }) => (
            <th key={part} scope="col" {...parts(part)}>
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {TIMING_MODELS.map((row) => (
          <tr key={row.part}>
            <th scope="row" {...parts(row.part)}>
              {row.title}
              <small>{row.says}</small>
              {'limit' in row && <p>{row.limit}</p>}
            </th>
            {FAULT_MODELS.map((column) => (
              <td key={column.part} data-focus={isPale(row, column) ? 'out' : undefined}>
                {!isBrief && <b className="fig-column">{column.title}</b>}
                <Cell cell={POSSIBLE[row.part][column.part]} isBrief={isBrief} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Cell({ cell, isBrief }: { readonly cell: PossibleCell; readonly isBrief: boolean }) {
  return (
    <>
      <var>{cell.bound}</var> <span>{cell.problem}</span>
      <p className="fig-note">{cell.note}</p>
      {!isBrief && (
        <>
          <small>{cell.source}</small>
          {Object.entries(cell.links).map(([label, hash]) => (
            <a key={label} href={hash}>
              {label}
            </a>
          ))}
        </>
      )}
    </>
  );
}
