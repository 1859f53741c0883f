/** Random runs of the real replicas, with lost, late and reordered messages. */
import { roleOf } from '../../../../protocols/raft/charts.ts';
import { Cluster, termsOf } from '../../../../protocols/raft/test/cluster.ts';
import { createRandom } from './masks.ts';

const SIZES = [3, 5, 7, 4, 5, 6, 3, 7, 5, 2, 1];

function randomRun(seed, bugs) {
  const below = createRandom(seed);
  const replicas = SIZES[seed % SIZES.length];
  const own = { noOp: seed % 5 === 0, entriesPerMessage: seed % 3 === 0 ? 'many' : 'one' };
  const cluster = new Cluster({ replicas, own, bugs });
  let client = 0;
  const led = [];
  function step(lossPercent, down = []) {
    const id = below(replicas);
    if (below(6) === 0) cluster.restart(id);
    else if (below(4) === 0 && roleOf(cluster.state(id)) !== 'leader') cluster.timeout(id);
    for (const [leader, held] of cluster.states.entries()) {
      if (roleOf(held) !== 'leader') continue;
      led[leader] = held.currentTerm;
      if (below(3) === 0) cluster.ask(leader, client++);
      if (below(4) === 0) cluster.beat(leader);
    }
    for (let round = 0; round < 2; round++) {
      cluster.sent = cluster.sent.filter(
        ({ message }) => below(100) >= (/ENTRIES|REQUEST$/.test(message.type) ? lossPercent : 10),
      );
      cluster.sent = cluster.sent.filter(({ from, to }) => !down.includes(from) && !down.includes(to));
      cluster.deliver(() => below(4) > 0);
    }
  }
  return { cluster, below, step, led, logs: () => cluster.states.map(termsOf) };
}

export function runToState(seed, bugs = [], length = undefined) {
  const run = randomRun(seed, bugs);
  const steps = length ?? 20 + run.below(120);
  for (let count = 0; count < steps && run.logs().every((log) => log.length < 12); count++)
    run.step([50, 70, 85, 93][seed % 4]);
  return run;
}
