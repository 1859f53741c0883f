/**
 * Answers exam questions about a slot of PBFT from the sheet alone, by trying all that the liar can report.
 */
import { listSubsets } from '../support/check.ts';

function proposable(views) {
  const reports = [0, 1, 2, 3]
    .filter((id) => views[0][id] !== '?')
    .map((id) =>
      views.flatMap((cells, view) => (/^prepared/.test(cells[id]) ? view + cells[id].at(-1) : [])),
    );
  const certificates = views.flatMap((cells, view) =>
    ['A', 'B'].flatMap((value) =>
      cells.filter((cell) => cell.endsWith(value)).length > 1 ? view + value : [],
    ),
  );
  const outcomes = listSubsets(reports, 2).flatMap((heard) =>
    ['-new', ...certificates].map((lie) => [lie, ...heard.flat()].sort().at(-1).slice(1)),
  );
  // A leader that is free may also propose A or B.
  return outcomes.includes('new') ? ['A', 'B', 'new'] : [...new Set(outcomes)].sort();
}

export const solvers = { proposable, loss: (cells) => proposable(cells).join() !== 'A' };
