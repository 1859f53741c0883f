/**
 * Searches a small protocol for a stall. Messages arrive in any order until GST, and a liar keeps lying
 * after it. A run that violates another guarantee on the way is a finding too.
 */
import { assemble } from '../../assembly/assemble.ts';
import { isMistake } from '../../assembly/custom/watch.ts';
import { getManifest } from '../../assembly/loaded.ts';
import { type Envelope, envelopeId, type TraceEvent } from '../../core/kernel/trace.ts';
import type { ScenarioCommandBody } from '../../core/scenario/types.ts';
import { createRng } from '../swarm/draw/rng.ts';
import { createLiar } from './lies.ts';
import { drawPlan, type StallAdversary, type StallMove, type StallPlan } from './plan.ts';
import { createScenario, type Deciders, fastMs, RunPlayer } from './player.ts';
import { createOldVotePlanner, createViewPlanner } from './views.ts';

export interface StallQuestion extends StallAdversary {
  readonly protocol: string;
  readonly runs: number;
  readonly seed: number;
  /**
   * Makes only some of the runs, so that two threads can share them. Those that go view by view learn from
   * each other, so they are all in the `main` part.
   */
  readonly part?: 'main' | 'rest';
}

/** The first runs find most mistakes, so the main part makes all of them. */
const firstRuns = 50;
const plansPerOldVoteRun = 5;

/** Two messages in a row overtake one on a slow link. */
const slowMs = 2.5 * fastMs;

/** The plan of a run that violates a guarantee or makes the code throw, without its needless parts. */
export async function searchStalls(
  question: StallQuestion,
  onRuns: (runs: number) => void,
): Promise<StallPlan | null> {
  const rng = createRng(question.seed);
  const planByViews = createViewPlanner(question.protocol, question, createRng(question.seed));
  const planByOldVotes = createOldVotePlanner(question.protocol, question, createRng(question.seed));
  const isDecision = getManifest(question.protocol).spec?.solves === 'decision';
  const hasViews = isDecision && question.hasTimeouts && question.settings?.length !== 0;
  // With settings, a run that goes view by view seeks either a stall or a fork, so it takes more of them.
  const plansPerViewRun = question.settings === null ? 3 : 2;
  let runs = 0;
  for (let number = 1; number <= question.runs; number++) {
    const plans = [drawPlan(rng, question)];
    const goesByViews = hasViews && number % plansPerViewRun === 0;
    const part = goesByViews || number <= firstRuns ? 'main' : 'rest';
    if (part !== (question.part ?? part)) continue;
    runs++;
    const addsOldVotes = hasViews && part === 'rest' && number % plansPerOldVoteRun === 0;
    const suspect = goesByViews ? await planByViews() : addsOldVotes ? await planByOldVotes() : null;
    if (suspect !== null) plans.push(suspect);
    for (const plan of plans) {
      const outcome = await findOutcome(question, plan);
      onRuns(runs);
      if (outcome !== null) return shrinkPlan(question, plan, outcome, () => onRuns(runs));
    }
  }
  return null;
}

async function shrinkPlan(
  question: StallQuestion,
  found: StallPlan,
  outcome: string,
  onTrial: () => void,
): Promise<StallPlan> {
  let plan = found;
  for (const part of ['lies', 'slowLinks', 'moves'] as const)
    for (let at = plan[part].length - 1; at >= 0; at--) {
      const shorter = { ...plan, [part]: plan[part].toSpliced(at, 1) };
      if ((await findOutcome(question, shorter)) === outcome) plan = shorter;
      onTrial();
    }
  const lies = plan.moves.some((move) => move.kind === 'round' && move.arrivals.some(({ lie }) => lie));
  // A liar that says nothing is easier to understand as a replica that has crashed.
  const crashed = { ...plan, liars: [] };
  return !lies && plan.lies.length === 0 && (await findOutcome(question, crashed)) === outcome
    ? crashed
    : plan;
}

async function findOutcome(question: StallQuestion, plan: StallPlan): Promise<string | null> {
  try {
    return (await runPlan(question, plan)).verdict;
  } catch (error) {
    if (isMistake(error)) return 'mistake';
    throw error;
  }
}

export async function runPlan(question: StallQuestion, plan: StallPlan): Promise<RunPlayer> {
  const scenario = createScenario(question.protocol, plan.inputs);
  const source = { scenario, rows: [], seed: scenario.seed, commands: [], openEnded: false };
  const events: TraceEvent[] = [];
  const player = new RunPlayer(
    await assemble(source, (event) => events.push(event), { hashes: false }),
    events,
  );
  await playPlan(player, question, plan);
  return player;
}

export async function playPlan(player: RunPlayer, adversary: StallAdversary, plan: StallPlan): Promise<void> {
  const { liars } = plan;
  const [liar] = liars;
  const lie = liar === undefined ? () => [] : createLiar(player, liar, plan.lies);
  await player.instant(listOpeningCommands(plan));
  let lastDelivery = 0;
  for (const move of plan.moves) {
    await player.deliverAll(({ to }) => liars.includes(Number(to)));
    const lies = lie();
    if (lies.length > 0) await player.instant(lies);
    if (player.listInFlight(({ from }) => from === liar).length > 0) await player.instant();
    if (move.kind === 'timeout') await player.timeOut(move.replicas.filter((id) => id !== liar));
    else if (move.kind === 'round') await playRound(player, move);
    else if (move.kind === 'hold')
      await player.deliverAll(
        ({ to, message }) => message.type !== move.type || !move.to.includes(Number(to)),
      );
    else if (move.kind === 'crash') {
      const lost = player.listInFlight(
        ({ from, to }) => from === move.replica && move.lost.includes(Number(to)),
      );
      const drops = lost.map((envelope) => ({ do: 'drop', message: envelopeId(envelope) }) as const);
      await player.instant([{ do: 'crash', replica: move.replica }, ...drops]);
    } else {
      const due = player
        .listInFlight(({ cause }) => move.includesLate || cause >= lastDelivery)
        .filter(({ from, to }) => move.from.includes(Number(from)) && move.to.includes(Number(to)));
      lastDelivery = player.events.length;
      await player.deliver(move.isReversed ? due.toReversed() : due);
    }
  }
  await player.finish(chooseDeciders(player, adversary, plan), lie);
}

async function playRound(player: RunPlayer, round: StallMove & { readonly kind: 'round' }): Promise<void> {
  const { summary } = player.parts.manifest;
  for (const { from, to, lie } of round.arrivals) {
    if (lie !== null) await player.instant([{ do: 'say', replica: from, to: [to], content: lie }]);
    const fits = ({ message }: Envelope) =>
      lie !== null || (message.type === round.type && (summary(message).view ?? null) === round.view);
    const due = player.listInFlight((envelope) => envelope.from === from && envelope.to === to);
    await player.deliver(due.filter(fits).slice(0, 1));
  }
}

function listOpeningCommands({ faulty, liars, slowLinks }: StallPlan): readonly ScenarioCommandBody[] {
  return [
    ...faulty.map(
      (replica): ScenarioCommandBody =>
        liars.includes(replica) ? { do: 'behave', replica, as: 'silent' } : { do: 'crash', replica },
    ),
    ...slowLinks.map((link) => ({ do: 'link', ...link, delayMs: { min: slowMs, max: slowMs } }) as const),
  ];
}

/**
 * A liar or an early timeout can make one replica decide and stop before it has helped the others. Only a
 * protocol that promises termination has to prevent that. A broadcast's own verdicts say who must deliver.
 */
function chooseDeciders({ parts }: RunPlayer, { settings }: StallAdversary, plan: StallPlan): Deciders {
  if (plan.mayStall) return 'none';
  if (settings === null) return parts.manifest.spec?.solves === 'broadcast' ? 'none' : 'all';
  const hasLies = plan.lies.length > 0 || plan.moves.some(({ kind }) => kind === 'round');
  return hasLies || plan.moves.some(({ kind }) => kind === 'timeout') ? 'one' : 'all';
}
