/** Asks about states from random runs of the real replicas. `SITUATIONS=1000` sets their number. */
import { expect, it } from 'vitest';
import { DOWN, testStatedFacts } from '../../../../../test/support/stated-facts.ts';
import { known } from '../../../../assembly/on-demand/known.ts';
import { drawAt, streamKey } from '../../../../core/kernel/random.ts';
import { transfer } from '../../../../core/scenario/builders.ts';
import { validateScenario } from '../../../../core/scenario/validate.ts';
import { loadSolver } from '../../service/ask.ts';
import { Driver } from '../../service/driver.ts';
import { confirm, describeSituation, listClaims } from './ask-all.ts';

const COUNT = Number(process.env.SITUATIONS ?? 20);
const TIMERS = { follower: 'election', proposer: 'retry', outbid: 'backoff' };
const BUGS = [
  'reports-ignored',
  'lowest-ballot',
  'promise-ignored',
  'promise-forgotten',
  'promise-not-raised',
];

await loadSolver('paxos');

/** Each replica has a client of its own. Most ACCEPTs are lost or late, so that values compete. */
async function createRun(seed: number, bugs: string[] = []) {
  const replicas = [3, 5, 7, 4, 5, 6, 7, 3, 5, 2][seed % 10];
  const ids = [...Array(replicas).keys()];
  const own = { electionMs: 60_000, backoffMs: 60_000, heartbeatMs: 30_000 };
  const protocol = {
    id: 'paxos',
    replicas,
    bugs,
    options: { own, clientRetryMs: 60_000, checkpointInterval: 64 },
  };
  const setup = { network: { delayMs: 10 }, workload: { count: 0, clients: replicas } };
  const driver = await Driver.create(
    validateScenario({ version: 1, id: 'random', protocol, ...setup }, known).value,
  );
  const key = streamKey(seed, 'situation');
  let draws = 0;
  const random = () => drawAt(key, draws++);
  const asked = new Set();
  let up = ids;
  function restart(replica) {
    driver.give({ do: 'crash', replica }, { do: 'recover', replica });
  }
  function ballot(acceptRate) {
    // Ballots that miss the newest value are the ones that bring rivals.
    const newest = rows().sort((a, b) => b[1] - a[1])[0][2];
    const unaware = up.filter((id) => !newest || rows()[id][2] !== newest);
    const preferred = 2 * unaware.length > replicas && random() < 0.8 ? unaware : up;
    const replica = preferred[Math.floor(random() * preferred.length)];
    if (driver.state(replica).mode.phase === 'leader') restart(replica);
    driver.give({ do: 'expire', replica, timer: TIMERS[driver.state(replica).mode.phase] });
    if (!asked.has(replica))
      driver.give({ do: 'submit', client: replica, to: replica, row: transfer(replica + 1, 9, '1') });
    asked.add(replica);
    for (let round = random() < 0.2 ? 2 : 0; round < 3; round++)
      driver.round(({ message, to }) => {
        const rates = { ACCEPT: acceptRate, PREPARE: preferred.includes(to) ? 0.85 : 0.1 };
        if (random() < (rates[message.type] ?? 0.95)) return 'deliver';
        return random() < 0.3 ? 'hold' : 'drop';
      });
  }
  function rows() {
    return ids.map((id) => {
      const { promised, accepted } = driver.state(id);
      const held = accepted[1];
      return [`${promised}`, `${held?.ballot ?? ''}`, held ? (held.request?.client ?? 'no-op') : ''];
    });
  }
  /** The values that an acceptor that is up would take from an ACCEPT that was sent, in place of another. */
  function listAcceptable(): string[] {
    const sent = driver.events.flatMap(({ effects = [] }) => effects.map(({ message }) => message ?? {}));
    return sent.flatMap(({ type, slot, ballot, request }) => {
      const takes = (id) => driver.state(id).promised <= ballot && rows()[id][2] !== request?.client;
      return type === 'ACCEPT' && slot === 1 && up.some(takes) ? (request?.client ?? []) : [];
    });
  }
  /** Continues under the page's assumptions, and returns the values that new ballots choose. */
  function goOn(): string[] {
    driver.settle(() => 'drop');
    up.forEach(restart);
    for (const replica of down) driver.give({ do: 'crash', replica });
    const newest = Math.max(...rows().map(([, accepted]) => Number(accepted)));
    return [0, 0.1, 0.1, 0.3, 0.3, 0.9, 0.9, 0.9].flatMap((acceptRate) => {
      ballot(acceptRate);
      const held = rows().filter((row) => Number(row[1]) > newest);
      return held.find((row) => 2 * held.filter((other) => other[1] === row[1]).length > replicas)?.[2] ?? [];
    });
  }
  const acceptRate = (seed % 4 === 3 ? 0.9 : 0.3) * random() ** 2;
  for (let left = 2 + 7 * random(); left > 0; left--) ballot(acceptRate);
  const down = ids.filter((id) => seed % 3 === 2 && id > 0 && random() < 0.3);
  up = ids.filter((id) => !down.includes(id));
  const whole = rows();
  const share = random();
  const hidden = whole.map((cells) => {
    const hidesRow = random() < share / 2;
    return cells.map((cell) => (hidesRow || random() < share / 2 ? '?' : cell));
  });
  const situations = [whole, hidden].map((rows) => ({ protocol: 'paxos', rows, down, bugs }));
  const led = ids.map((id) => listLed(driver, id));
  return {
    situations,
    led,
    chosen: listChosen(driver, replicas),
    acceptable: listAcceptable(),
    later: goOn(),
  };
}

/** The values that a majority has accepted in one ballot, at any time so far. */
function listChosen(driver: Driver, replicas: number): string[] {
  const acceptances = driver.events.flatMap(({ replica, effects = [] }) =>
    effects
      .filter(({ kind, key }) => kind === 'persist' && key === 'accepted/1')
      .map(({ value }) => ({ replica, ballot: value.ballot, value: value.request?.client ?? 'no-op' })),
  );
  return acceptances.flatMap(({ ballot, value }) => {
    const same = acceptances.filter((other) => other.ballot === ballot && other.value === value);
    return 2 * new Set(same.map(({ replica }) => replica)).size > replicas ? value : [];
  });
}

function listLed({ events }: Driver, id: number): number[] {
  const messages = events.flatMap(({ replica, sent = [] }) => (replica === id ? sent : []));
  return messages.flatMap(({ message }) => (message.type === 'PREPARE' ? message.ballot : []));
}

/** Whether the real run shows that the answer to this question is yes. */
function hasHappened(question: string, { chosen, acceptable, later }): boolean {
  const [, kind, value] = /^(\w+)-?(.*)$/.exec(question);
  if (kind === 'executed') return chosen.includes(value);
  if (kind === 'commit') return later.includes(value);
  if (kind === 'accept') return [...acceptable, ...later].includes(value);
  if (kind === 'lose') return later.some((other) => other !== value);
  return kind === 'reachable';
}

/** Asks about the state of each run, as it is and with some cells unknown. */
async function check(runs: number, bugs: string[]) {
  const counts = {};
  const times = [];
  function count(key: string): void {
    counts[key] = (counts[key] ?? 0) + 1;
  }
  for (let seed = 0; seed < runs; seed++) {
    const run = await createRun(seed, bugs);
    for (const situation of run.situations) {
      const start = process.cpuUsage();
      const claims = listClaims(situation);
      for (const [id, claim] of Object.entries(claims)) {
        const where = `${id} in ${describeSituation(situation)}`;
        const [kind] = id.split('-');
        const answer = await confirm(situation, claim);
        if (id === 'reachable') times.push(process.cpuUsage(start).user / 1000);
        count(`${kind} ${answer}`);
        if (claim.script && bugs.length === 0) expect(answer, where).toBe(claim.answer);
        if (hasHappened(id, run)) {
          count(`${kind} happened`);
          expect(answer, where).not.toBe('no');
        }
      }
      const filled = { ...situation, rows: claims.reachable.filled?.rows };
      if (filled.rows && bugs.length === 0)
        expect(await confirm(filled, listClaims(filled).reachable), describeSituation(filled)).toBe('yes');
    }
  }
  times.sort((a, b) => a - b);
  const figures = {
    bugs,
    medianMs: times[runs],
    longestMs: times.at(-1),
    counts: Object.entries(counts).sort(),
  };
  if (process.env.SITUATIONS) process.stdout.write(`${JSON.stringify(figures)}\n`);
  return counts;
}

it('reaches real states again, and rules out nothing that happens', { timeout: 1_800_000 }, async () => {
  const counts = await check(COUNT, []);
  expect(counts['reachable yes']).toBeGreaterThanOrEqual(0.95 * 2 * COUNT);
  for (const kind of ['lose', 'commit', 'executed', 'accept']) {
    // As a control, the runs must do each of these things, and the solver must rule out some of them.
    expect(Math.min(counts[`${kind} happened`], counts[`${kind} no`]), kind).toBeGreaterThan(0);
    expect(counts[`${kind} unknown`] ?? 0, kind).toBeLessThan(COUNT / 5);
  }
});

it.each(BUGS)('rules out nothing that happens with the bug %s', { timeout: 600_000 }, async (bug) => {
  await check(COUNT / 10, [bug]);
});

// Every third text replaces facts of the real run by "none", so that some answers must be no.
testStatedFacts('paxos', async (random, seed) => {
  const { situations, led, chosen } = await createRun(seed % 10 === 9 ? 10 * seed : seed);
  const [{ rows, down }] = situations;
  const isReal = seed % 3 > 0;
  const omitsPromises = random.below(2) === 0;
  const facts = rows.map((cells, row) => {
    const [promised, ballot, value] = !isReal && random.below(3) === 0 ? ['0', '', ''] : cells;
    const turn = random.pick(led[row]);
    const promise = {
      words:
        promised === '0'
          ? random.pick(['promised none', 'no promise', 'promised -'])
          : `promised ${promised}`,
      holds: (end, id) => end.state(id).promised === Number(promised),
    };
    const accepted = {
      words: ballot ? `accepted (${ballot}, ${value})` : random.pick(['accepted ⊥', 'nothing accepted']),
      holds(end, id, { session }) {
        const held = end.state(id).accepted[1];
        const name = session.session.scenario.workload.names?.[held?.request.client.slice(1)] ?? '';
        return (held?.ballot ?? 0) === Number(ballot) && name === value;
      },
    };
    const leader = { words: `leader of ballot ${turn}`, holds: (end, id) => listLed(end, id).includes(turn) };
    const state = omitsPromises && promised !== '0' ? [accepted] : [promise, accepted];
    return [
      ...(down.includes(row) ? [DOWN] : []),
      ...(turn && random.below(2) === 0 ? [leader] : []),
      ...(random.below(5) > 0 ? state : []),
    ];
  });
  const value = chosen[0] ?? (random.pick(rows)[2] || 'Q');
  const outcome = {
    words: `${value} was chosen`,
    isTrue: isReal ? chosen.includes(value) : random.below(2) === 0,
    holds: (end, _, { session }) =>
      listChosen(end, rows.length).includes(`c${session.session.scenario.workload.names?.indexOf(value)}`),
  };
  return { rows: facts, isReal, outcome };
});
