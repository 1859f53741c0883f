/** Our replicas are stricter than the paper in two ways. This finds the closest state that they can reach. */
import { LEADS, NOW } from '../../model/leaders.ts';
import type { Situation } from '../../model/situation.ts';
import type { Amendment } from '../../model/solver.ts';
import { type Cluster, findAbsentLeader, findLowPromise, idsOf } from './acceptors.ts';
import { PROMISE } from './rows.ts';

export function findAmendment(situation: Situation, table: Cluster): Amendment | undefined {
  const unpromised = table.acceptors.filter(({ promised, ballot }) => promised === 0 && ballot > 0);
  if (findLowPromise(table)?.promised === 0) {
    const rows = situation.rows.map((cells, row) => {
      const acceptor = unpromised.find(({ id }) => id === row);
      return acceptor ? cells.with(PROMISE, table.ballotText(acceptor.ballot)) : cells;
    });
    const names = table.names(idsOf(unpromised));
    return {
      situation: { ...situation, rows },
      condition: `${names} also promised the ballot that ${unpromised.length > 1 ? 'each' : 'it'} accepted`,
      leftOut: `${names}: no promise`,
      reason: 'Our acceptors raise their promise when they accept, although the paper does not require that.',
    };
  }
  const absent = findAbsentLeader(table);
  // A bare "proposer" may only be about to propose. A leader with a ballot's number always binds.
  if (absent === undefined || situation.details?.[LEADS]?.[absent.id] !== NOW) return undefined;
  const leads = situation.details?.[LEADS]?.with(absent.id, '') ?? [];
  return {
    situation: { ...situation, details: { [LEADS]: leads } },
    condition: `${table.names([absent.id])} is not leading yet`,
    leftOut: `${table.names([absent.id])}: leader`,
    reason: 'Our leaders promise and accept their own ballots first, which the paper does not require.',
  };
}
