/** Random runs of the real replicas in the first slot, with lost and late messages, liars and crashes. */
import { known } from '../../../../assembly/on-demand/known.ts';
import { drawAt, streamKey } from '../../../../core/kernel/random.ts';
import { envelopeId } from '../../../../core/kernel/trace.ts';
import { payments } from '../../../../core/scenario/planted.ts';
import { validateScenario } from '../../../../core/scenario/validate.ts';
import { decisionOf } from '../../../../protocols/tendermint/decisions.ts';
import { id as digestOf, nil } from '../../../../protocols/tendermint/messages.ts';
import { Driver } from '../../service/driver.ts';

const LIES = ['equivocate', 'equivocate', 'amnesia', 'amnesia', 'amnesia', 'silent'];
const CLIENTS = 3;
const STEP_US = 10_000;
const MAX_STEPS = 55;
/** From this round on, no message is lost any more. */
const CALM_ROUND = 3;
const LOST = Number.POSITIVE_INFINITY;

export function createRandom(seed) {
  const key = streamKey(seed, 'situation');
  let draws = 0;
  const draw = () => drawAt(key, draws++);
  const pick = (list) => list[Math.floor(draw() * list.length)];
  const sample = (list, size) =>
    list
      .map((item) => ({ item, rank: draw() }))
      .sort((a, b) => a.rank - b.rank)
      .slice(0, size)
      .map(({ item }) => item);
  return { draw, pick, sample };
}

function createDriver(seed, ids, liars, bugs, { pick }) {
  const honest = ids.filter((id) => !liars.includes(id));
  const sides = { a: honest.filter((_, i) => i % 2 === 0), b: honest.filter((_, i) => i % 2 === 1) };
  const commands = liars.map((replica) => {
    const as = pick(LIES);
    return { atMs: 0, do: 'behave', replica, as, ...(as === 'equivocate' && sides) };
  });
  const own = { timeoutProposeMs: 40, timeoutVotesMs: 20, timeoutDeltaMs: 0 };
  const options = { own, requestTimeoutMs: 150, clientRetryMs: 300 };
  const protocol = { id: 'tendermint', replicas: ids.length, options, bugs };
  const workload = payments(CLIENTS, CLIENTS, 1);
  const source = { version: 1, id: 'random', seed, protocol, network: { delayMs: 10 }, workload, commands };
  const scenario = validateScenario(source, known);
  if (!scenario.ok) throw new Error(scenario.problem);
  return Driver.create(scenario.value);
}

/**
 * Returns the number of steps by which a message is late. Uniform losses would mostly stall a round. So in
 * each phase, some replicas miss only as many senders as a quorum can spare, and their round ends without a
 * polka or a decision.
 */
function createNetwork(ids, { pick, sample }) {
  const spare = Math.floor((ids.length - 1) / 3);
  const plans = new Map();

  /** For each type of message and each receiver, the senders whose messages are late. */
  function planRound(round) {
    const followers = ids.filter((id) => id !== round);
    // Another value needs the votes of all who are not locked, so the locked ones often miss its proposal.
    const locked = plans.get(round - 1)?.lucky ?? [];
    const candidates = pick([true, true, true, false]) ? locked.filter((id) => id !== round) : [];
    const shuffled = [...new Set([...candidates, ...sample(followers, ids.length)])];
    const uninformed = shuffled.slice(0, pick([0, ...Array(8).fill(spare), spare + 1]));
    const informed = ids.filter((id) => !uninformed.includes(id));
    const laterFollowers = informed.filter((id) => id !== round + 1);
    const luckyCount = pick([0, 1, 1, 1, 1, 1, spare, spare, 2, ids.length - spare]);
    const lucky = sample(pick([ids, laterFollowers, laterFollowers, laterFollowers]), luckyCount);
    const luckier = sample(ids, pick([0, 1, 2]));
    const sampleOthers = (senders, to) =>
      sample(
        senders.filter((id) => id !== to),
        spare,
      );
    return {
      lucky,
      PROPOSAL: ids.map((to) => (uninformed.includes(to) ? ids : [])),
      PREVOTE: ids.map((to) => (lucky.includes(to) ? [] : sampleOthers(informed, to))),
      PRECOMMIT: ids.map((to) => (luckier.includes(to) ? [] : sampleOthers(lucky, to))),
    };
  }

  return ({ from, to, message }) => {
    const { type, slot, round } = message;
    if (type === 'REPLY' || (slot > 1 && type !== 'STATUS')) return LOST;
    // Neighbours begin with different requests, so that they propose different values.
    if (type === 'REQUEST') return message.client === `c${to % CLIENTS}` ? 0 : 2;
    if (type === 'STATUS' || type === 'RELAY' || round >= CALM_ROUND) return 0;
    if (!plans.has(round)) plans.set(round, planRound(round));
    return plans.get(round)[type][to].includes(from) ? pick([6, 8, 14, 14, LOST, LOST, LOST]) : 0;
  };
}

const nameOf = (digest) => (digest === nil ? '-' : `x${digest.slice(0, 6)}`);
const roundOf = (round) => (round < 0 ? '-' : String(round));

/** A replica clears its locks when it decides, so they are then read from its last record on disk. */
export function readReplica(driver, id) {
  const state = driver.state(id);
  const decision = decisionOf({ ...state, h: 1 });
  if (decision === undefined) {
    const locked = { digest: state.lockedValue, round: state.lockedRound };
    const valid = { digest: state.validValue, round: state.validRound };
    return { round: state.round, cells: toCells(locked, valid, nil) };
  }
  const isRecord = ({ key, value }) => key === 'round' && value.slot === 1;
  const event = driver.events.findLast(({ replica, effects }) => replica === id && effects?.some(isRecord));
  const none = { digest: nil, round: -1 };
  const { round = 0, locked = none, valid = none } = event?.effects.findLast(isRecord).value ?? {};
  const cells = toCells(locked, valid, digestOf(decision.proposal));
  return { round: Math.max(round, decision.proposal.round), decisionRound: decision.proposal.round, cells };
}

function toCells(locked, valid, decided) {
  const pairs = [locked, valid].flatMap(({ digest, round }) => [nameOf(digest), roundOf(round)]);
  return ['', ...pairs, nameOf(decided)];
}

/**
 * Plays until all honest replicas that are up have decided. It returns a moment for each step, with the round
 * and the cells of each replica, and all PREVOTEs for a value that honest replicas sent.
 */
export async function playRun(seed, bugs, sizes = [4, 4, 4, 4, 5, 6, 7]) {
  const random = createRandom(seed);
  const { pick, sample } = random;
  const ids = [...Array(pick(sizes)).keys()];
  const liars = sample(ids, pick(ids.length === 7 ? [0, 0, 1, 1, 2, 2, 3] : [0, 0, 0, 0, 0, 1, 1, 1, 1, 2]));
  const honest = ids.filter((id) => !liars.includes(id));
  const driver = await createDriver(seed, ids, liars, bugs, random);
  const delayOf = createNetwork(ids, random);
  const crashes = sample(honest, bugs.includes('lock-forgotten') ? 3 : pick([0, 0, 1])).map((replica) => {
    const from = pick([4, 7, 10, 14, 18, 24]);
    return { replica, from, until: from + pick(bugs.length > 0 ? [1, 2] : [2, LOST, LOST]) };
  });

  const due = new Map();
  const moments = [];
  const prevotes = new Map();
  for (let step = 0; step < MAX_STEPS; step++) {
    const end = driver.now + STEP_US;
    for (const { replica, from, until } of crashes) {
      if (step === from) driver.give({ do: 'crash', replica });
      if (step === until) driver.give({ do: 'recover', replica });
    }
    driver.round((envelope) => {
      const { type, slot, round, replica, digest } = envelope.message;
      if (type === 'PREVOTE' && slot === 1 && digest !== nil && honest.includes(replica))
        prevotes.set(`${replica} ${round}`, { replica, round, value: nameOf(digest) });
      const key = envelopeId(envelope);
      if (!due.has(key)) due.set(key, step + delayOf(envelope));
      if (due.get(key) === LOST) return 'drop';
      return due.get(key) <= step ? 'deliver' : 'hold';
    });
    driver.runUntil(Math.max(end, driver.now));

    const down = crashes.filter(({ from, until }) => from <= step && until === LOST).map((c) => c.replica);
    const replicas = ids.map((id) => (liars.includes(id) ? null : readReplica(driver, id)));
    moments.push({ replicas, down });
    if (honest.every((id) => down.includes(id) || replicas[id].cells[5] !== '-')) break;
  }
  return { liars, moments, prevotes: [...prevotes.values()], random };
}
