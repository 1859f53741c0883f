/**
 * Searches with the powers that a stage gives its adversary, first for stalls, and replays what it finds. The
 * search has independent parts. Its budget and its seed are fixed, so every machine gets the same parts.
 */
import { createProtocolError } from '../../../assembly/custom/watch.ts';
import { setCustomProtocols } from '../../../assembly/known.ts';
import { broken } from '../../../core/kernel/assert.ts';
import type { Effect } from '../../../core/kernel/effect.ts';
import type { Manifest } from '../../../core/kernel/protocol.ts';
import { drive } from '../../../core/run/drive.ts';
import { runBatch } from '../../../explore/attack/driver/batch.ts';
import { generateBatches, type SearchBatch } from '../../../explore/attack/driver/plan.ts';
import { limits as searchLimits } from '../../../explore/attack/limits.ts';
import { readQuestion } from '../../../explore/attack/question.ts';
import { countRuns } from '../../../explore/attack/text/progress.ts';
import { shortenAttack } from '../../../explore/minimise/attack/shorten.ts';
import { toScenario } from '../../../explore/minimise/candidates/case.ts';
import { createScenario, RunPlayer } from '../../../explore/stalls/player.ts';
import { playPlan, searchStalls } from '../../../explore/stalls/search.ts';
import { limits } from '../model/limits.ts';
import { countStallRuns, findProgressDemand } from '../model/progress.ts';
import type { WorkshopStage } from '../model/stage.ts';
import { searchWithExceptions } from './exceptions.ts';
import { openRun, type StageRun } from './run.ts';

interface Finding {
  readonly run: StageRun;
  readonly verdict: string | null;
}

/** Resolves with null if it finds nothing. It counts only its own runs. */
export type SearchPart = (onRuns: (runs: number) => void) => Promise<Finding | null>;

export function listSearchParts(stage: WorkshopStage, manifest: Manifest): readonly SearchPart[] {
  const batches = listBatches(stage, manifest);
  function toPart(batch: SearchBatch, index: number): SearchPart {
    return (onRuns) =>
      searchWithExceptions(manifest, (searched) => {
        // After an exception, any later batch may find the run that shows it.
        const tried = searched === manifest ? [batch] : batches.slice(index);
        return searchBatches(stage, searched, tried, onRuns);
      });
  }
  return [
    (onRuns) => findStall(stage, manifest, 'main', onRuns),
    (onRuns) => findStall(stage, manifest, 'rest', onRuns),
    ...batches.map(toPart),
  ];
}

/** Registers the code for the stored attacks and for the search for stalls. */
export function registerForPlayer(manifest: Manifest): void {
  setCustomProtocols({
    ...manifest,
    notPromised: { ...manifest.notPromised, termination: 'each attack has its own demand' },
  });
}

function registerForBatches(stage: WorkshopStage, manifest: Manifest): void {
  const lastView = stage.hasTimeouts ? limits.lastView : 0;
  const bounded = stage.verdicts.includes('termination') ? manifest : withLastView(manifest, lastView);
  setCustomProtocols(withTrusted(bounded, stage.trusted));
}

async function findStall(
  stage: WorkshopStage,
  manifest: Manifest,
  part: 'main' | 'rest',
  onRuns: (runs: number) => void,
): Promise<Finding | null> {
  registerForPlayer(manifest);
  const { settings, hasLiar, hasTimeouts } = findProgressDemand(stage);
  const [{ replicas, trusted }, runs] = [stage, countStallRuns(stage)];
  const [{ types }, faults] = [manifest.grammar, manifest.cluster.faultsOf(replicas)];
  const shapes = types.filter(({ type }) => hasLiar && !trusted.includes(type));
  const liesOnlyInSettings = stage.liars === 0;
  const adversary = { replicas, faults, types, shapes, hasTimeouts, settings, liesOnlyInSettings };
  const plan = await searchStalls({ ...adversary, protocol: manifest.id, runs, seed: 1, part }, onRuns);
  if (plan === null) return null;
  const parts = await openRun(createScenario(manifest.id, plan.inputs));
  const player = new RunPlayer(parts, parts.run.events);
  await playPlan(player, adversary, plan);
  if (player.verdict === null && parts.run.exceptions.size === 0)
    throw createProtocolError('expected a run that can be repeated, found another');
  return { run: parts.run, verdict: player.verdict };
}

/** The batches of the general search, which `try` uses too. */
function listBatches(stage: WorkshopStage, manifest: Manifest): readonly SearchBatch[] {
  registerForBatches(stage, manifest);
  const { liars, budget } = stage;
  const flags = new Map(Object.entries({ protocol: manifest.id, replicas: stage.replicas, liars, budget }));
  const value = (name: string) => flags.get(name)?.toString() ?? null;
  const question = readQuestion({ value, place: String, memory: searchLimits.pageMb });
  return question.ok ? [...generateBatches(question.value)] : broken(question.problem);
}

async function searchBatches(
  stage: WorkshopStage,
  manifest: Manifest,
  batches: readonly SearchBatch[],
  onRuns: (runs: number) => void,
): Promise<Finding | null> {
  registerForBatches(stage, manifest);
  let runs = 0;
  for (const batch of batches) {
    const { tally, finding, cut } = await runBatch(batch, (totals) => onRuns(runs + countRuns(totals)));
    if (cut !== null) throw createProtocolError(`expected a search that ends, found it out of ${cut}`);
    runs += countRuns(tally);
    onRuns(runs);
    if (finding === null) continue;
    const found = { ...finding, fewestReplicas: stage.replicas };
    const { played, violation } = await shortenAttack(found, found.verdict, () => {
      onRuns(runs);
      return false;
    });
    const { run, engine, host } = await openRun(toScenario(played));
    await drive(engine, host, () => run.events.length <= violation.event);
    return { run, verdict: found.verdict };
  }
  return null;
}

/** No timer runs from this view on. Otherwise a replica that is left alone would time out for ever. */
function withLastView(manifest: Manifest, lastView: number): Manifest {
  const stopped = (effect: Effect): Effect =>
    effect.kind === 'arm' ? { kind: 'disarm', timer: effect.timer } : effect;
  const bounded = (protocol: Manifest['protocol']): Manifest['protocol'] => ({
    ...protocol,
    step(...given) {
      const step = protocol.step(...given);
      return manifest.view(step.state) < lastView ? step : { ...step, effects: step.effects.map(stopped) };
    },
  });
  const { protocol, source } = manifest;
  return {
    ...manifest,
    protocol: bounded(protocol),
    ...(source && { source: { ...source, traced: (onEffect) => bounded(source.traced(onEffect)) } }),
  };
}

/** A liar makes messages from the grammar, and changes them by edits and by the protocol's own behaviours. */
function withTrusted(manifest: Manifest, trusted: readonly string[]): Manifest {
  const { grammar, lies } = manifest;
  if (trusted.length === 0 || lies === undefined) return manifest;
  return {
    ...manifest,
    grammar: { ...grammar, types: grammar.types.filter(({ type }) => !trusted.includes(type)) },
    behaviours: {},
    lies: {
      fields: (message, ...rest) => (trusted.includes(message.type) ? [] : lies.fields(message, ...rest)),
      alter: (message, ...rest) =>
        trusted.includes(message.type)
          ? { refused: 'the stage trusts this type' }
          : lies.alter(message, ...rest),
    },
  };
}
