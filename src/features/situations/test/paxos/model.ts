/**
 * Enumerates all states of three acceptors, one message at a time, with proposers outside the cluster. It
 * shares no code with the planner or the replicas.
 */

interface Acceptor {
  promised: number;
  /** Every ballot that it has accepted, in order. */
  accepted: number[];
  /** By ballot: the accepted ballot that it has reported, or -1. */
  reports: number[];
}

export interface World {
  acceptors: Acceptor[];
  /** By ballot: the proposed value. */
  proposed: string[];
}

export function createWorld(rows: string[][], last: number): World {
  const proposed = Array(last + 1).fill('');
  for (const [, ballot, value] of rows) proposed[Number(ballot)] = value;
  const acceptors = rows.map(([promise, ballot]) => ({
    promised: Number(promise),
    accepted: Number(ballot) > 0 ? [Number(ballot)] : [],
    reports: Array(last + 1).fill(-1),
  }));
  return { acceptors, proposed };
}

export function rowsOf({ acceptors, proposed }: World): string[][] {
  return acceptors.map(({ promised, accepted }) => {
    const ballot = accepted.at(-1) ?? 0;
    return [`${promised}`, `${ballot}`, proposed[ballot]];
  });
}

export function chosenIn({ acceptors, proposed }: World): string[] {
  return proposed.filter(
    (_, ballot) => acceptors.filter(({ accepted }) => accepted.includes(ballot)).length > 1,
  );
}

function* successors({ acceptors, proposed }: World, ballot: number, values: string[]): Generator<World> {
  for (const [id, own] of acceptors.entries()) {
    if (own.promised < ballot) {
      const reports = own.reports.with(ballot, proposed[ballot] ? -1 : (own.accepted.at(-1) ?? 0));
      yield { proposed, acceptors: acceptors.with(id, { ...own, promised: ballot, reports }) };
    }
    if (own.promised <= ballot && proposed[ballot] && !own.accepted.includes(ballot)) {
      const accepted = [...own.accepted, ballot];
      yield { proposed, acceptors: acceptors.with(id, { ...own, promised: ballot, accepted }) };
    }
    const heard = acceptors.toSpliced(id, 1).map((other) => other.reports[ballot]);
    if (heard.includes(-1)) continue;
    const adopted = proposed[Math.max(...heard)];
    const cleared = acceptors.map((one) => ({ ...one, reports: one.reports.with(ballot, -1) }));
    for (const value of adopted ? [adopted] : values)
      yield { proposed: proposed.with(ballot, value), acceptors: cleared };
  }
}

/** Yields each state once, up to the order of the acceptors. Ballots below `first` no longer act. */
export function* explore(start: World, first: number, values: string[]): Generator<World> {
  const seen = new Set<string>();
  const open = [start];
  for (let world = open.pop(); world !== undefined; world = open.pop()) {
    yield world;
    for (let ballot = first; ballot < world.proposed.length; ballot++)
      for (const next of successors(world, ballot, values)) {
        const acceptors = next.acceptors.map((one) => `${one.promised} ${one.accepted} ${one.reports}`);
        const key = [...acceptors.sort(), next.proposed].join(';');
        if (!seen.has(key)) open.push(next);
        seen.add(key);
      }
  }
}
