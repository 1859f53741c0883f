/**
 * The walk: a search for a fork that needs no knowledge of the protocol. It returns to a half-finished view
 * or a first decision, and from there leads a group of replicas to the other value. It runs on remembered
 * steps, and the engine only repeats attacks.
 */

import { getManifest } from '../../../assembly/loaded.ts';
import { adversaryPowers } from '../../../core/kernel/spec.ts';
import type { Reach } from '../../covered/reach.ts';
import { createRng, type Rng } from '../../swarm/draw/rng.ts';
import type { Searcher } from '../driver/method.ts';
import { calm, createGuidedSearcher } from '../guided.ts';
import { Harness, type Saved, type ViolatingRun } from '../harness.ts';
import { violates } from '../judge.ts';
import { limits } from '../limits.ts';
import { required } from '../local-states.ts';
import type { SchedulePath } from '../model.ts';
import { playPath } from '../play.ts';
import { harnessesFor } from '../settings.ts';
import type { SearchQuestion } from '../text/progress.ts';
import { Archive, type ArchiveEntry } from './archive.ts';
import { attackBroadcast } from './broadcast.ts';
import { canWalk } from './can-walk.ts';
import { WalkCluster } from './cluster.ts';
import { Episode } from './episode.ts';
import { Experience } from './experience.ts';
import { runInLockStep } from './lock-step.ts';
import { listHealingActs, pathOf, startOf } from './path.ts';
import { StepCache } from './step-cache.ts';
import { attackByViews } from './views/attack.ts';

export interface WalkQuestion extends SearchQuestion {
  /** True: the runs are generated view by view, and not in episodes. */
  readonly byViews?: boolean;
}

export async function createWalkSearcher(
  question: WalkQuestion,
  maxBytes: number,
  reach: Reach,
): Promise<Searcher> {
  const manifest = getManifest(question.protocol);
  const { delays, restarts } = adversaryPowers(manifest);
  if (!canWalk(question)) return createGuidedSearcher(question, maxBytes, reach);
  const harnesses = await openHarnesses(question, reach);
  // The first inputs get half of the runs and of the memory.
  const turns = harnesses.flatMap((_, i) => (question.hasInputs && !question.byViews ? [i, 0] : i));
  const rng = createRng(question.seed);
  const experience = new Experience(rng);
  const answers = new Set<string>();
  const walkers: Walker[] = [];
  for (const harness of harnesses) {
    harness.restore(harness.beginning);
    await harness.instant();
    const atOnce = harness.finding();
    if (atOnce !== null) return { run: async () => atOnce };
    const share = turns.filter((turn) => turn === walkers.length).length / turns.length;
    const requests = harness.engine.state.clients.flatMap(({ outstanding }) => outstanding?.request ?? []);
    const steps = new StepCache(
      harness.parts,
      question.hasInputs ? [] : requests,
      reach,
      (share * maxBytes) / limits.stepBytes,
    );
    walkers.push(new Walker(question, harness, steps, rng, experience, answers));
  }
  const acts = delays ? ['deliver', 'duplicate', 'expire', ...(restarts ? ['crash', 'recover'] : [])] : [];
  for (const act of question.liars > 0 ? [...acts, 'say'] : acts) reach.act(act);
  return { run: () => required(walkers[rng.pick('options', turns)]).run() };
}

async function openHarnesses(question: WalkQuestion, reach: Reach): Promise<readonly Harness[]> {
  if (!question.hasInputs) return harnessesFor(question, reach);
  // With these inputs, each leader wants another value than the one before it.
  const alternating = await Harness.open(question, { own: { inputs: '0,1' } }, reach);
  // A run of many views is expensive unless most of its steps are remembered.
  if (question.byViews) return [alternating, await Harness.open(question, { own: { inputs: '1,0' } }, reach)];
  return [alternating, ...(await harnessesFor(question, reach))];
}

class Walker {
  private readonly question: WalkQuestion;
  private readonly harness: Harness;
  private readonly steps: StepCache;
  private readonly rng: Rng;
  private readonly experience: Experience;
  /** The kinds of answer that the walkers of this batch have seen. */
  private readonly answers: Set<string>;
  private readonly archive = new Archive();
  /** The run of the last episode, if that made the first decision. */
  private decided: ArchiveEntry | null = null;
  /** By the set of liars. */
  private readonly starts = new Map<string, Saved>();
  private episodes = 0;
  private due = 0;
  private falseStalls = 0;

  constructor(
    question: WalkQuestion,
    harness: Harness,
    steps: StepCache,
    rng: Rng,
    experience: Experience,
    answers: Set<string>,
  ) {
    this.question = question;
    this.harness = harness;
    this.steps = steps;
    this.rng = rng;
    this.experience = experience;
    this.answers = answers;
  }

  /** A run is a fixed amount of work, because episodes differ much in their cost. */
  async run(): Promise<ViolatingRun | null> {
    const { steps, question, rng } = this;
    const isBroadcast = question.hasInputs && steps.parts.manifest.spec?.solves === 'broadcast';
    const seeksDelivery =
      isBroadcast && question.goal === 'any' && !steps.keepsTime && rng.chance('delivery', 0.5);
    for (this.due += limits.workPerRun; steps.work < this.due;) {
      let finding: ViolatingRun | null;
      if (seeksDelivery) finding = await attackBroadcast(this.harness, steps, question.liars, rng);
      else finding = await (question.byViews ? this.seekByViews() : this.seekFork());
      if (finding !== null) return finding;
    }
    return null;
  }

  private async seekByViews(): Promise<ViolatingRun | null> {
    const { steps, question, rng, harness } = this;
    const { manifest, plan } = steps.parts;
    // Honest replicas that crash can cause a stall too, but only if no liar uses up the faults.
    const lies = question.liars > plan.faults || rng.chance('lies', 0.7);
    const liars = rng.shuffled('liars', question.replicas).slice(0, lies ? question.liars : 0);
    // The search for stalls judges the protocols that measure a stall in views.
    const seeksStall = question.goal === 'any' && !manifest.spec?.countsViews && liars.length <= plan.faults;
    // A stall that the engine has often failed to confirm is probably none.
    const heals = seeksStall && rng.chance('heals', 1 / (1 + this.falseStalls) ** 2);
    const deciders = question.hasInputs ? 'all' : 'one';
    const { cluster, stall } = attackByViews(
      steps,
      {
        liars,
        down: [],
        crashes: plan.faults - liars.length,
        seeksFork: true,
        lockCounts: [1, 2, 2, 2, 3],
        timesOutTogether: false,
        deciders: heals ? deciders : 'none',
      },
      rng,
      this.experience,
    );
    steps.work += limits.workPerEpisode;
    if (stall === null) return this.judge(cluster, question.goal === 'any' && !question.hasInputs);
    const path = await this.toPath(cluster);
    steps.work += 100 * path.steps.length;
    const finding = await playPath(path);
    if (finding !== null) return finding;
    this.falseStalls++;
    await calm({ harness, question }, listHealingActs(harness, stall));
    return harness.finding();
  }

  private async seekFork(): Promise<ViolatingRun | null> {
    const { steps, question, rng } = this;
    const cluster = this.runEpisode();
    if (steps.parts.manifest.source && !cluster.isForked) await this.checkForFlood(cluster);
    // All verdicts together cost more than an episode, so later episodes are seldom judged.
    const judges = question.goal === 'any' && rng.chance('judges', 0.05 + 20 / (20 + this.episodes));
    return this.judge(cluster, judges);
  }

  /** The engine repeats a run that has forked, or that seems to violate another verdict. */
  private async judge(cluster: WalkCluster, usesAllVerdicts: boolean): Promise<ViolatingRun | null> {
    const { steps } = this;
    if (!cluster.isForked && !usesAllVerdicts) return null;
    const path = await this.toPath(cluster);
    steps.work += 8 * path.steps.length;
    if (!cluster.isForked && !violates(path)) return null;
    const finding = await playPath(path);
    if (finding !== null) return finding;
    steps.work += 100 * path.steps.length;
    return null;
  }

  private async toPath(cluster: WalkCluster): Promise<SchedulePath> {
    const start = this.starts.get(`${cluster.liars}`) ?? (await startOf(cluster, this.harness));
    this.starts.set(`${cluster.liars}`, start);
    return pathOf(cluster, start);
  }

  /** A walk merges equal messages, which hides a flood. So the engine replays each new kind of answer. */
  private async checkForFlood(cluster: WalkCluster): Promise<void> {
    const known = this.answers.size;
    for (const { move, sent } of cluster.actions)
      if (move.kind === 'message') this.answers.add(`${move.message.type} ${sent[0]?.move.message.type}`);
    if (this.answers.size === known) return;
    await playPath(await this.toPath(cluster));
    await this.harness.followFlood(0);
  }

  /** A fork needs a second decision, so the next episode goes on from a first one. */
  private drawEntry(): ArchiveEntry {
    const { rng, question } = this;
    const isFresh = rng.chance('fresh', 0.04 + 3 / (3 + this.episodes++));
    const kept = this.decided ?? (isFresh ? null : this.archive.choose(rng));
    if (kept !== null) return kept;
    return {
      history: null,
      liars: rng.shuffled('liars', question.replicas).slice(0, question.liars),
      depth: 0,
    };
  }

  private runEpisode(): WalkCluster {
    const { steps, rng, archive } = this;
    const { history, liars, depth } = this.drawEntry();
    const cluster = new WalkCluster(steps, liars, history);
    const wasOpen = cluster.decided.size === 0 && !steps.isLockStep;
    if (steps.isLockStep) runInLockStep(cluster, rng);
    else new Episode(cluster, rng, this.experience, () => archive.add(cluster, depth + 1)).run();
    this.decided =
      wasOpen && cluster.decided.size > 0 ? { history: cluster.history, liars, depth: depth + 1 } : null;
    steps.work += limits.workPerEpisode + 2 * (cluster.history?.length ?? 0);
    return cluster;
  }
}
