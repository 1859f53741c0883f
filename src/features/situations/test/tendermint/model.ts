/**
 * Enumerates all histories of four replicas in up to three rounds. It follows Algorithm 1 of Buchman, Kwon
 * and Milosevic forwards, one round at a time, and shares no code with the solver.
 *
 * Any message can be late, so a replica may always prevote nil, miss a polka or miss a decision. With at most
 * one liar, a round has at most one polka. A history is therefore the value of each round's polka, even if
 * nobody saw it, and for each replica the rounds of its lock and of its valid value.
 */
export const IDS = [0, 1, 2, 3];
export const QUORUM = 3;
export const ROUNDS = 3;
/** Tables name A and B. C can have had a polka too, and D is proposed only in the future. */
export const VALUES = ['A', 'B', 'C', 'D'];

const NEVER = -1;
const RENAMINGS = ['ABC', 'ACB', 'BAC', 'BCA', 'CAB', 'CBA'];
const START = {
  polkas: [],
  replicas: IDS.map(() => ({ locked: NEVER, valid: NEVER })),
  /** The rounds with enough PRECOMMITs for a decision. */
  decisive: [],
  /** False if the replicas cannot leave the last round without deciding. */
  canGoOn: true,
};

export function product(lists) {
  return lists.reduce((all, list) => all.flatMap((start) => list.map((item) => [...start, item])), [[]]);
}

/** `liar` is a replica or null, and `bug` is a removed rule or null. */
export function createModel(liar, bug) {
  const honest = IDS.filter((id) => id !== liar);
  const liarVotes = liar === null ? 0 : 1;
  const needed = bug === 'short-precommit-quorum' ? QUORUM - 1 : QUORUM;

  /** L14–L19: the valid rounds with which the leader of this round can propose the value. */
  function listValidRounds({ polkas, replicas }, value, round) {
    const leader = round % IDS.length;
    if (leader === liar) {
      const earlier = [...Array(round).keys()];
      return [NEVER, ...earlier.filter((vr) => polkas[vr] === value || bug === 'polka-unchecked')];
    }
    const { valid } = replicas[leader];
    if (valid === NEVER || bug === 'new-value-always') return [NEVER];
    return polkas[valid] === value ? [valid] : [];
  }

  /** L23 and L29 */
  function accepts({ polkas, replicas }, id, value, validRound) {
    const { locked } = replicas[id];
    if (locked === NEVER || polkas[locked] === value || bug === 'no-lock') return true;
    return bug === 'lock-before' ? locked < validRound : locked <= validRound;
  }

  /** The replicas that can prevote for the value, with the liar. */
  function listPrevoters(history, value, round) {
    const validRounds = listValidRounds(history, value, round);
    return IDS.filter((id) => validRounds.some((vr) => id === liar || accepts(history, id, value, vr)));
  }

  /** L36–L43: a replica misses the polka, sees it in time, or sees it after its PRECOMMIT for nil. */
  function listReactions(replica, round) {
    const reactions = [replica, { locked: round, valid: round }];
    return bug === 'late-polka-ignored' ? reactions : [...reactions, { ...replica, valid: round }];
  }

  function* playRound(history) {
    const round = history.polkas.length;
    yield { ...history, polkas: [...history.polkas, null] };
    // Values are interchangeable, so they appear in alphabetical order. `findHistories` renames them.
    const used = new Set(history.polkas.filter((value) => value !== null));
    const values = VALUES.slice(0, used.size + 1);
    const backed = values.filter((value) => listPrevoters(history, value, round).length >= QUORUM);
    const reactions = history.replicas.map((each, id) => (id === liar ? [each] : listReactions(each, round)));
    for (const replicas of product(reactions)) {
      const precommits = replicas.filter(({ locked }) => locked === round).length;
      const decisive = precommits + liarVotes >= needed ? [...history.decisive, round] : history.decisive;
      // L47 and L49: a locked replica goes on only if some quorum of PRECOMMITs does not decide.
      const canGoOn = QUORUM - (IDS.length - precommits) < needed;
      for (const value of backed) yield { polkas: [...history.polkas, value], replicas, decisive, canGoOn };
    }
  }

  /** A restarted replica forgets its lock. It finds a polka of its current round on its disk again. */
  function restart(history, id, round) {
    const { valid } = history.replicas[id];
    const replica = { locked: NEVER, valid: valid === round ? valid : NEVER };
    return { ...history, replicas: history.replicas.with(id, replica) };
  }

  function extend(histories, round) {
    const found = new Map();
    const add = (history) => found.set(toKey(history), history);
    for (const history of histories.filter(({ canGoOn }) => canGoOn))
      for (const next of playRound(history)) add(next);
    if (bug === 'lock-forgotten')
      for (const id of honest) for (const history of [...found.values()]) add(restart(history, id, round));
    return [...found.values()];
  }

  const levels = [[START]];
  for (let round = 0; round < ROUNDS; round++) levels.push(extend(levels[round], round));
  const groups = groupByPolkas(levels.slice(1).flat());

  /** All histories of these lengths that end in the table. Its cells are `?`, `-`, a value or a round. */
  function* findHistories(rows, lengths = [1, 2, 3]) {
    const known = rows.map((row, id) => (id === liar ? row.map(() => '?') : row));
    const decisions = known.map((row) => row[5]).filter((cell) => VALUES.includes(cell));
    for (const { polkas, histories, masks } of groups) {
      if (!lengths.includes(polkas.length) || !decisions.every((value) => polkas.includes(value))) continue;
      const allowed = known.flatMap((row) => [1, 3].map((at) => listRounds(row[at], row[at + 1], polkas)));
      if (allowed.some((rounds) => rounds.length === 0)) continue;
      const forbidden = ~toMask(allowed);
      for (let index = 0; index < masks.length; index++) {
        if ((masks[index] & forbidden) !== 0) continue;
        const { replicas, decisive, canGoOn } = histories[index];
        if (decisions.every((value) => decisive.some((round) => polkas[round] === value)))
          yield { polkas, replicas, decisive, canGoOn };
      }
    }
  }

  const canHappen = (rows) => !findHistories(rows).next().done;

  /** Who of the `active` replicas can prevote for the value in this round, if all rounds until then fail? */
  function listLaterPrevoters(history, active, value, round) {
    if (!history.canGoOn || !active.includes(round % IDS.length)) return [];
    let start = history;
    for (let last = history.polkas.length - 1; last < round && bug === 'lock-forgotten'; last++)
      for (const id of honest) start = restart(start, id, last);
    return listPrevoters(start, value, round).filter((id) => active.includes(id));
  }

  /**
   * Can a later round decide the value? Its first polka is enough for that. Polkas for other values before it
   * only add locks and valid values that stand in its way, so all rounds until then may as well fail.
   */
  function canDecideLater(history, active, value) {
    // Each replica gets a turn. The first gets a second one, because a restart can change what it proposes.
    const rounds = [...IDS, IDS.length].map((later) => history.polkas.length + later);
    return rounds.some((round) => listLaterPrevoters(history, active, value, round).length >= QUORUM);
  }

  return { liar, bug, honest, groups, findHistories, canHappen, listLaterPrevoters, canDecideLater };
}

function toKey({ polkas, replicas, decisive, canGoOn }) {
  let key = canGoOn ? 1 : 0;
  for (const value of polkas) key = 4 * key + VALUES.indexOf(value) + 1;
  for (const { locked, valid } of replicas) key = 16 * key + 4 * (locked + 1) + valid + 1;
  return decisive.reduce((sum, round) => sum + 2 ** round, 8 * key);
}

/** Lists each sequence of polkas under all its renamings, with the histories that have it. */
function groupByPolkas(all) {
  const byPolkas = new Map();
  for (const history of all) {
    const key = JSON.stringify(history.polkas);
    if (!byPolkas.has(key)) byPolkas.set(key, []);
    byPolkas.get(key).push(history);
  }
  const groups = new Map();
  for (const histories of byPolkas.values()) {
    const masks = Int32Array.from(histories, ({ replicas }) =>
      toMask(replicas.flatMap(({ locked, valid }) => [[locked], [valid]])),
    );
    for (const names of RENAMINGS) {
      const polkas = histories[0].polkas.map((value) => value && names[VALUES.indexOf(value)]);
      groups.set(JSON.stringify(polkas), { polkas, histories, masks });
    }
  }
  return [...groups.values()];
}

/** The rounds that fit the two cells of a lock or of a valid value. */
function listRounds(valueCell, roundCell, polkas) {
  const fits = (cell, truth) => cell === '?' || cell === truth;
  const rounds = [...polkas.keys()].filter((r) => fits(valueCell, polkas[r]) && fits(roundCell, String(r)));
  return fits(valueCell, '-') && fits(roundCell, '-') ? [NEVER, ...rounds] : rounds;
}

/** Packs eight lists of rounds, two for each replica, into one number, because lists are slow to compare. */
function toMask(lists) {
  return lists.reduce((mask, rounds) => rounds.reduce((bits, r) => bits | (1 << (r + 1)), mask << 4), 0);
}
