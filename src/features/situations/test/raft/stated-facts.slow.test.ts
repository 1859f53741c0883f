/** Logs, terms, commit indexes, votes and roles, written as text. Every third state has one fact changed. */

import { DOWN, testStatedFacts } from '../../../../../test/support/stated-facts.ts';
import { roleOf } from '../../../../protocols/raft/charts.ts';
import { termsOf } from '../../../../protocols/raft/test/cluster.ts';
import { MAX_ENTRIES } from '../../protocols/raft/form.ts';
import { runToState } from './runs.ts';

const READERS = {
  log: (state) => termsOf(state).join(', '),
  term: (state) => state.currentTerm,
  commit: (state) => state.commitIndex,
  vote: (state) => state.votedFor,
  role: roleOf,
};

function listEffects({ events }, replica) {
  return events.flatMap((event) => (event.replica === replica && event.effects) || []);
}

/** Only a leader sends heartbeats. */
function hasLed(end, replica, term) {
  const effects = listEffects(end, replica);
  return effects.some(({ message }) => /HEARTBEAT|ENTRIES/.test(message?.type) && message.term === term);
}

testStatedFacts('raft', ({ below, pick }, seed, nameOf) => {
  const run = runToState(seed, [], 5 + below(50));
  const fitsTable = run.logs().every((log) => log.length <= MAX_ENTRIES);
  const { cluster, led } = fitsTable ? run : runToState(seed, [], 5);
  const { length } = cluster.states;
  const offset = pick([0, 0, 19, -1]);
  const writers = {
    log: (log) => `log [${log}]`,
    term: (term) => `${pick(['current term ', 'currentTerm='])}${term}`,
    commit: (index) => `commit index ${index === 0 ? 'none' : index + offset}`,
    vote: (id) => (id === null ? pick(['votedFor=null', 'has not voted']) : `voted for ${nameOf(id)}`),
    role: (role) => role,
  };
  const isReal = seed % 3 > 0;
  const wrongRow = isReal ? -1 : below(length);
  const wrong = pick([
    { vote: null },
    { vote: below(length) },
    { role: 'leader' },
    { commit: 0 },
    { term: 3 },
  ]);
  const percents = Object.keys(READERS).map((key) => pick(key === 'log' ? [80, 100] : [0, 40, 100]));
  const rows = cluster.states.map((state, row) => {
    if (row > 0 && below(8) === 0) return [];
    const facts = Object.entries(READERS).flatMap(([key, read], at) => {
      const isChanged = row === wrongRow && key in wrong;
      const value = isChanged ? wrong[key] : read(state);
      if (!isChanged && below(100) >= percents[at]) return [];
      return { words: writers[key](value), holds: (end, id) => read(end.state(id)) === value };
    });
    const past = { words: `led term ${led[row]}`, holds: (end, id) => hasLed(end, id, led[row]) };
    return [
      ...facts,
      ...(led[row] && length > 1 && below(4) === 0 ? [past] : []),
      ...(below(10) === 0 ? [DOWN] : []),
    ];
  });
  const committed = Math.max(...cluster.states.map(READERS.commit));
  // A restart erases a commit index, so a real run is sure of a denial only beyond the logs of a majority.
  const stored = cluster.states.map((state) => termsOf(state).length).sort((a, b) => b - a)[length >> 1];
  const index = isReal ? committed || stored + 1 : 1 + below(3);
  const outcome = {
    words: `Entry ${index + offset} was committed`,
    isTrue: isReal ? committed > 0 : below(2) === 0,
    holds: (end, id) => listEffects(end, id).some(({ kind, slot }) => kind === 'commit' && slot === index),
  };
  return { rows, isReal, outcome, header: offset === 0 ? [] : [`first index: ${offset + 1}`] };
});
