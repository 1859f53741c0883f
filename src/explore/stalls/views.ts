/**
 * Generates attacks view by view for the search for stalls. They run on remembered steps, and only those
 * that seem to stall or fork become plans for the engine.
 */
import { assemble } from '../../assembly/assemble.ts';
import { isMistake } from '../../assembly/custom/watch.ts';
import { toSayContent } from '../attack/play.ts';
import { stepsTo } from '../attack/walk/cluster.ts';
import { Experience } from '../attack/walk/experience.ts';
import { StepCache } from '../attack/walk/step-cache.ts';
import {
  attackByOldVotes,
  attackByViews,
  type ViewAdversary,
  type ViewAttack,
} from '../attack/walk/views/attack.ts';
import { Reach } from '../covered/reach.ts';
import type { Rng } from '../swarm/draw/rng.ts';
import type { StallAdversary, StallMove, StallPlan } from './plan.ts';
import { createScenario } from './player.ts';

/** Each list of inputs has its own remembered steps, and a stage may name many lists. */
const maxCaches = 2;
const stepsPerCache = 10_000;

/** Each call of the result makes one run. It gives null if the run shows nothing. */
export function createViewPlanner(
  protocol: string,
  adversary: StallAdversary,
  rng: Rng,
  play: typeof attackByViews = attackByViews,
): () => Promise<StallPlan | null> {
  const experience = new Experience(rng);
  const caches = new Map<string, StepCache>();
  return async () => {
    const { inputs, faults } = drawFaults(rng, adversary);
    try {
      const steps = caches.get(inputs.join()) ?? (await openCache(protocol, inputs, adversary));
      if (!caches.has(inputs.join()) && caches.size >= maxCaches) caches.clear();
      caches.set(inputs.join(), steps);
      const attack = play(steps, faults, rng, experience);
      if (attack.stall === null && !attack.cluster.isForked) return null;
      const { liars, down } = faults;
      const faulty = [...liars, ...down];
      const moves = listMoves(attack, faulty);
      return { inputs, faulty, liars, lies: [], moves, slowLinks: [], mayStall: faults.deciders === 'none' };
    } catch (error) {
      // A probe that throws leaves no run to show. The general search reports exceptions with their run.
      if (isMistake(error)) return null;
      throw error;
    }
  };
}

/** Its runs need no faulty replica, and look only for a fork. */
export function createOldVotePlanner(
  protocol: string,
  adversary: StallAdversary,
  rng: Rng,
): () => Promise<StallPlan | null> {
  const draw = createViewPlanner(
    protocol,
    { ...adversary, shapes: [], settings: null },
    rng,
    attackByOldVotes,
  );
  return async () => {
    const plan = await draw();
    return plan && { ...plan, mayStall: true };
  };
}

/**
 * In a fixed setting, only a liar may fall silent late, and one decision is all that is promised.
 * Agreement is promised in every setting, so half of the runs then choose freely and look only for a fork.
 */
function drawFaults(rng: Rng, { replicas, faults, shapes, settings, liesOnlyInSettings }: StallAdversary) {
  const canLie = shapes.length > 0;
  if (settings !== null && rng.chance('keeps-setting', 0.5)) {
    const { inputs, faulty } = rng.pick('setting', settings);
    const liars = faulty.slice(0, canLie ? 1 : 0);
    const down = faulty.slice(liars.length);
    const limited: ViewAdversary = {
      liars,
      down,
      crashes: 0,
      timesOutTogether: true,
      deciders: 'one',
      seeksFork: false,
      lockCounts: [1, 2, 2, 2, 3],
    };
    return { inputs, faults: limited };
  }
  // With these inputs, each leader wants another value than the one before it.
  const first = rng.whole('input', 0, 1);
  const inputs = Array.from({ length: replicas }, (_, id) => (first + id) % 2);
  const lies = canLie && !liesOnlyInSettings && faults > 0 && rng.chance('lies', 0.7);
  const liars = lies ? [rng.whole('liar', 0, replicas - 1)] : [];
  const crashes = faults - liars.length;
  const deciders = settings === null ? 'all' : 'none';
  const free: ViewAdversary = {
    liars,
    down: [],
    crashes,
    timesOutTogether: false,
    deciders,
    seeksFork: true,
    // Votes of different views add up to a quorum only after a value has been locked a second time.
    lockCounts: [1, 2, 2, 3, 3, 3, 4],
    addsSpareVotes: true,
  };
  return { inputs, faults: free };
}

async function openCache(protocol: string, inputs: readonly number[], { shapes }: StallAdversary) {
  const scenario = createScenario(protocol, inputs);
  const source = { scenario, rows: [], seed: scenario.seed, commands: [], openEnded: false };
  const parts = await assemble(source, () => {}, { hashes: false });
  // The liars make up only the types of the grammar.
  const grammar = { ...parts.manifest.grammar, ...(shapes.length > 0 && { types: shapes }) };
  const manifest = { ...parts.manifest, grammar };
  return new StepCache({ ...parts, manifest }, [], new Reach(), stepsPerCache);
}

/** Joins the timeouts in a row, and the messages of one round, so that the plan shrinks in few trials. */
function listMoves({ cluster, stall }: ViewAttack, faulty: readonly number[]): readonly StallMove[] {
  const moves: StallMove[] = [];
  for (const { move, to } of stepsTo(cluster.history)) {
    const last = moves.at(-1);
    if (move.kind === 'timer') {
      const joins = last?.kind === 'timeout' && !last.replicas.includes(to.replica);
      if (joins) moves.pop();
      moves.push({ kind: 'timeout', replicas: [...(joins ? last.replicas : []), to.replica] });
    } else if (move.kind === 'message') {
      const { from, message, topic } = move;
      const lie = cluster.isLiar(from) ? toSayContent(cluster.steps.parts, message) : null;
      const arrival = { from: Number(from), to: to.replica, lie };
      const joins = last?.kind === 'round' && last.type === message.type && last.view === topic.view;
      if (joins) moves.pop();
      const arrivals = [...(joins ? last.arrivals : []), arrival];
      moves.push({ kind: 'round', type: message.type, view: topic.view, arrivals });
    }
  }
  for (const replica of stall?.silenced ?? []) {
    const lost = stall?.lost.includes(replica) ? cluster.honest : [];
    if (!faulty.includes(replica)) moves.push({ kind: 'crash', replica, lost });
  }
  return moves;
}
