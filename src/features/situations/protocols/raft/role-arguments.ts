/** Finds stated leaders, candidates and votes that contradict another fact. Each reason names both facts. */

import { joinWithAnd } from '../../../../core/text/names.ts';
import type { ReplicaId } from '../../../../protocols/kit/index.ts';
import { ROLE } from '../../model/leaders.ts';
import type { Explanation, Place } from '../../model/situation.ts';
import { type Argument, type ArgumentId, argue } from './arguments.ts';
import {
  compareLogs,
  entriesOf,
  findLastEntry,
  type Log,
  lastTerm,
  logOf,
  replicasWhere,
  startsWith,
} from './logs.ts';
import {
  ANY,
  type Election,
  entryName,
  hasRoles,
  inWords,
  knownPart,
  leaderOf,
  listElections,
  mayHaveLeader,
  NOBODY,
  placeOf,
  possibleHolders,
  type Table,
  voteIn,
  voteOf,
  votingFor,
} from './table.ts';

/** Something that the table states, as a clause. */
interface Fact {
  readonly text: string;
  readonly place: Place;
}

const OWN_VOTE = 'A candidate votes for itself, and nobody votes twice in one term.';

export function findRoleConflict(table: Table): Explanation | undefined {
  if (!hasRoles(table)) return undefined;
  const elections = listElections(table);
  const terms = [...new Set(table.terms)].flatMap((term) => term || []);
  const [found] = [
    ...table.logs.flatMap((_, row) => checkRole(table, row) ?? []),
    ...elections.flatMap((election) => checkLeader(table, election) ?? []),
    ...table.logs.flatMap((_, row) => checkVote(table, row) ?? []),
    ...terms.flatMap((term) => checkStart(table, term) ?? checkMajority(table, term) ?? []),
    checkLatestTerm(table) ?? undefined,
  ];
  return found && argue(table, found);
}

function contradict(argument: ArgumentId, headline: string, facts: readonly Fact[], rule: string): Argument {
  const [first, ...others] = new Set(facts.map(({ text }) => text));
  return {
    argument,
    headline: `No, ${headline}.`,
    reason: `${first}, but ${joinWithAnd(others)}. ${rule}`,
    marks: { clash: facts.map(({ place }) => place) },
  };
}

function citeTerm({ terms, name }: Table, row: ReplicaId, word = 'only '): Fact {
  return { text: `${name(row)} is ${word}in term ${terms[row]}`, place: { row, detail: 'term' } };
}

function citeRole({ roles, terms, name }: Table, row: ReplicaId): Fact {
  const text = `${name(row)} is a ${roles[row]}${terms[row] ? ` in term ${terms[row]}` : ''}`;
  return { text, place: { row, detail: ROLE } };
}

/** If the table states no vote, it follows from the role. */
function citeVote(table: Table, row: ReplicaId): Fact {
  const { votes, terms, name } = table;
  const vote = votes[row] ?? null;
  if (vote === null) return citeRole(table, row);
  const deed = vote === NOBODY ? 'has not voted' : `voted for ${vote === row ? 'itself' : name(vote)}`;
  const text = `${name(row)} ${deed}${terms[row] ? ` in term ${terms[row]}` : ''}`;
  return { text, place: { row, detail: 'vote' } };
}

function citeElection(table: Table, { term, leader }: Election): Fact {
  return {
    text: `${table.name(leader)} is the leader of term ${term}`,
    place: placeOf(table, { term, leader }),
  };
}

function citeEntry(
  table: Table,
  entry: Log,
  row = table.logs.findIndex((log) => startsWith(log, entry)),
): Fact {
  const text = `${table.name(row)} stores ${entryName(table, entry)}`;
  return { text, place: { row, column: entry.length - 1 } };
}

function checkRole(table: Table, row: ReplicaId): Argument | null {
  const { logs, terms, roles, votes, name } = table;
  const vote = voteOf(table, row) ?? NOBODY;
  if (vote !== (votes[row] ?? vote)) {
    const facts = [citeRole(table, row), citeVote(table, row)];
    return contradict('one-vote', `${name(row)} must have voted for itself`, facts, OWN_VOTE);
  }
  if (vote !== NOBODY && terms[row] === 0) {
    const facts = [citeVote(table, row), citeTerm(table, row)];
    return contradict('current-term', 'term 0 has no election', facts, 'The first election begins term 1.');
  }
  if (roles[row] !== 'candidate' || lastTerm(logOf(logs, row)) !== terms[row]) return null;
  const facts = [citeRole(table, row), citeEntry(table, logOf(logs, row), row)];
  const rule = 'A candidate becomes a follower when it hears from the leader of its term.';
  return contradict('one-vote', `${name(row)} cannot still be a candidate`, facts, rule);
}

function checkLeader(table: Table, election: Election): Argument | null {
  const { term, leader } = election;
  const { terms, roles, name } = table;
  const object = (argument: ArgumentId, fact: Fact, rule: string): Argument =>
    contradict(
      argument,
      `${name(leader)} cannot have led term ${term}`,
      [citeElection(table, election), fact],
      rule,
    );
  const first = leaderOf(table, term) ?? leader;
  if (first !== leader) {
    const rival = { text: `so is ${name(first)}`, place: placeOf(table, { term, leader: first }) };
    const rule = 'Each needs a majority, and nobody votes twice in one term (Election Safety).';
    return {
      ...object('election-safety', rival, rule),
      headline: `No, term ${term} would have two leaders.`,
    };
  }
  if ((terms[leader] ?? term) < term)
    return object('current-term', citeTerm(table, leader), 'A replica’s term never decreases.');
  if ((voteIn(table, leader, term) ?? leader) !== leader)
    return object('one-vote', citeVote(table, leader), OWN_VOTE);
  if (terms[leader] === term && roles[leader] === 'candidate')
    return object('one-vote', citeRole(table, leader), 'Each campaign begins a new term.');
  const entry = findLastEntry(table.logs.map(knownPart), term);
  const mayBeOverwritten = terms[leader] !== term && mayHaveLeader(table, term + 1);
  if (entry === undefined || mayBeOverwritten || possibleHolders(table, entry).includes(leader)) return null;
  const rule = `${name(leader)} lacks that entry, although a leader keeps every entry that it creates.`;
  return object('election-safety', citeEntry(table, entry), rule);
}

function checkVote(table: Table, row: ReplicaId): Argument | null {
  const { logs, open, terms, roles, name } = table;
  const candidate = voteOf(table, row) ?? NOBODY;
  const term = terms[row];
  if (!term || candidate === NOBODY || candidate === row) return null;
  const object = (fact: Fact, rule: string): Argument =>
    contradict(
      'one-vote',
      `${name(row)} cannot have voted for ${name(candidate)}`,
      [citeVote(table, row), fact],
      rule,
    );
  if ((terms[candidate] ?? term) < term)
    return object(citeTerm(table, candidate), 'A candidate enters a term before it asks for votes in it.');
  if ((voteIn(table, candidate, term) ?? candidate) !== candidate)
    return object(citeVote(table, candidate), OWN_VOTE);

  // Both logs are still those of the election, unless another leader of the term can have changed one.
  const offered = logOf(logs, candidate);
  const own = knownPart(logOf(logs, row));
  const isKnown = terms[candidate] === term && !open.includes(candidate) && !offered.includes(ANY);
  const isUnchanged =
    roles[candidate] === 'leader' || listWinners(table, term).every((id) => id === candidate);
  const inherited = offered.filter((entry) => entry < term);
  const isNewer = !startsWith(offered, own) && compareLogs(own, inherited) > 0;
  if (!isKnown || !isUnchanged || !isNewer || !table.voting.comparesLogs) return null;
  const rule = `${name(candidate)} campaigned with an older log, and a voter refuses such a candidate.`;
  return object(citeEntry(table, own, row), rule);
}

/** A term exists only because some replica has campaigned in it. */
function checkStart(table: Table, term: number): Argument | null {
  const members = replicasWhere(table.logs, (_, id) => (table.terms[id] ?? term) >= term);
  if (members.some((id) => (voteIn(table, id, term) ?? id) === id)) return null;
  const facts = [citeTerm(table, table.terms.indexOf(term), ''), ...members.map((id) => citeVote(table, id))];
  const rule = 'A term begins when a candidate votes for itself, and no other replica has reached this one.';
  return contradict('one-vote', `nobody can have begun term ${term}`, facts, rule);
}

/** The same holds for the latest term, even if the table does not give its number. */
function checkLatestTerm(table: Table): Argument | null {
  const rows = [...table.logs.keys()];
  const [entry] = entriesOf(table.logs.map(knownPart));
  if (entry === undefined || rows.some((id) => (voteOf(table, id) ?? id) === id)) return null;
  const facts = [citeEntry(table, entry), ...rows.map((id) => citeVote(table, id))];
  const rule = 'Whoever began the latest term voted for itself, and remembers that even after a restart.';
  return contradict('one-vote', 'nobody can have begun the latest term', facts, rule);
}

/** The replicas to which the stated terms and votes leave a majority in this term. */
function listWinners(table: Table, term: number): readonly ReplicaId[] {
  return replicasWhere(table.logs, (_, leader) => {
    const { absent, opposed = [], needed } = votingFor(table, { term, leader });
    const against = new Set([...absent, ...opposed]);
    return !against.has(leader) && table.logs.length - against.size >= needed;
  });
}

function checkMajority(table: Table, term: number): Argument | null {
  const { logs, terms, voting } = table;
  const leader = leaderOf(table, term);
  const entry = findLastEntry(logs.map(knownPart), term);
  const evidence =
    leader === undefined ? entry && citeEntry(table, entry) : citeElection(table, { term, leader });
  const holders = possibleHolders(table, entry ?? []);
  const fits = (id: ReplicaId): boolean =>
    (leader ?? id) === id && (terms[id] !== term || holders.includes(id));
  if (evidence === undefined || listWinners(table, term).some(fits)) return null;
  const facts = logs.flatMap((_, id) => {
    if ((terms[id] ?? term) < term) return citeTerm(table, id);
    return (voteIn(table, id, term) ?? leader) === leader ? [] : citeVote(table, id);
  });
  const who = leader === undefined ? 'the leader that created the entry' : table.name(leader);
  const rule = `That leaves ${who} fewer than the ${inWords(voting.needed, 'vote')} that it needed.`;
  return contradict('one-vote', `the leader of term ${term} lacks a majority`, [evidence, ...facts], rule);
}
