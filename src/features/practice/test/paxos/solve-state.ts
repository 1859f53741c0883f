/** Answers exam questions about Paxos acceptors from the sheet alone, by trying every majority. */
import { listSubsets } from '../support/check.ts';

function proposable([, ballots, values]) {
  const reports = ballots.map((ballot, id) => (Number(ballot) ? `${ballot}${values[id]}` : '0new'));
  return [...new Set(listSubsets(reports, 3).map((heard) => heard.sort()[2].slice(1)))].sort();
}

export const solvers = { proposable, loss: (cells) => proposable(cells).join() !== 'A' };
