/** Texts about real runs, with shifted rounds and named proposers. Every third one has a made-up row. */
import {
  DOWN,
  LIES,
  offsetOf,
  rotateRows,
  testStatedFacts,
} from '../../../../../test/support/stated-facts.ts';
import { loadPack } from '../../../../assembly/on-demand/load.ts';
import { requestDigest } from '../../../../protocols/kit/index.ts';
import { playRun, readReplica } from './runs.ts';

/** For the lock, the valid value and the decision: the true clauses about it, with and without the round. */
function describeCells([, lock, lockRound, valid, validRound, decision], decisionRound, offset) {
  const describe = (words, round) => [`${words} in round ${Number(round) + offset}`, words];
  return [
    lock === '-' ? ['no lock', 'lockedValue = nil'] : describe(`locked ${lock}`, lockRound),
    valid === '-' ? ['no valid value', 'validRound = -1'] : describe(`valid ${valid}`, validRound),
    decision === '-'
      ? ['undecided', 'has not decided']
      : [`decided ${decision} in round ${decisionRound + offset}`, `decision = ${decision}`],
  ];
}

/** The same for a replica of the answer's run, in the user's names and numbers. */
function describeReplica(driver, replica, run) {
  const names = {};
  for (const { client, sent } of driver.events.filter(({ kind }) => kind === 'client'))
    for (const { message } of sent)
      names[`x${requestDigest(message).slice(0, 6)}`] =
        run.session.session.scenario.workload.names[client.slice(1)];
  const { cells, decisionRound } = readReplica(driver, replica);
  const named = cells.map((cell) => names[cell] ?? cell);
  return describeCells(named, decisionRound, offsetOf(run)).flat();
}

testStatedFacts(
  'tendermint',
  async (random, seed) => {
    await loadPack('tendermint');
    const { moments } = await playRun(seed, [], [4, 4, 4, 4, 5, 7, 10]);
    const { replicas, down } = random.pick(moments.slice(moments.length >> 2));
    const offset = random.pick([0, 1, 4, 97]);
    const isReal = seed % 3 > 0;
    const rows = replicas.map((replica, id) => {
      if (replica === null) return [LIES];
      const cells = isReal || id !== 2 ? replica.cells : ['', 'Q', '1', 'Q', '1', '-'];
      const clauses = describeCells(cells, replica.decisionRound, offset).flatMap(([full, other]) =>
        random.pick([full, full, other, []]),
      );
      const facts = clauses.map((words) => ({
        words,
        holds: (...end) => describeReplica(...end).includes(words),
      }));
      // A replica resets its round when it decides.
      if (isReal && seed % 2 === 0 && replica.decisionRound === undefined)
        facts.push({
          words: `round_p = ${replica.round + offset}`,
          holds: (end, at, run) => end.state(at).round + offsetOf(run) === replica.round + offset,
        });
      return down.includes(id) ? [DOWN, ...facts] : random.pick([facts, facts, facts, []]);
    });
    const honest = replicas.filter(Boolean).map(({ cells }) => cells);
    const value = random.pick(honest.flat().filter((cell) => cell.startsWith('x'))) ?? 'Q';
    const outcome = {
      words: `Block ${value} was decided`,
      isTrue: isReal ? honest.some((cells) => cells.at(-1) === value) : random.below(2) === 0,
      holds: (...end) => describeReplica(...end).includes(`decision = ${value}`),
    };
    return { outcome, rows: rotateRows(rows, 'round', random.below(2), offset, random), isReal };
  },
  20,
);
