/** Reads a scene from a ledger, and from what the sequencer and the challenger have executed. */
import { createTrieView } from '../../../core/ledger/state/view.ts';
import type { Trie } from '../../../core/ledger/trie/trie.ts';
import { endOf } from '../model/bridge/batches.ts';
import { disputes, pendingBatch, readRollup } from '../model/bridge/book.ts';
import { currentTick } from '../model/bridge/clock.ts';
import { lateBy } from '../model/bridge/disputes.ts';
import { limits } from '../model/bridge/limits.ts';
import type { LocalLedger } from '../model/play/local-ledger.ts';
import { people } from '../model/play/people.ts';
import type { ExecutedBatch } from '../model/play/runs.ts';
import type { Participants } from '../model/play/scripts.ts';
import { findBisection, stepOf, withLatest } from './bisection.ts';
import type { BatchContent, JudgedStep, Scene } from './scene.ts';

type Programs = LocalLedger['programs'];

export function samplePayments(run: ExecutedBatch, programs: Programs): BatchContent['samples'] {
  const transfers = run.steps.flatMap((step, at) => (step.kind === 'transfer' ? { ...step, at } : []));
  const largest = transfers.toSorted((one, other) => Number(other.amount - one.amount)).slice(0, 1);
  const shown = [...new Set([...transfers.slice(0, 2), ...largest])];
  return shown.map(({ at }) => stepOf(run, { low: BigInt(at) }, programs));
}

/** Brings the scene of a posted batch up to date with a ledger. */
export function updateScene(
  scene: Scene,
  ledger: Trie,
  participants: Participants,
  programs: Programs,
): Scene {
  const state = createTrieView(ledger);
  const { batches = 0n, root } = readRollup(state) ?? {};
  const batch = pendingBatch(state, batches);
  if (batch === null)
    return { ...scene, batch: root === scene.content?.root ? 'final' : 'taken back', bonds: {} };
  const tick = currentTick(state);
  const dispute = disputes.read(state, [batches, people.watcher]);
  const search = findBisection({ localLedger: { view: { ledger, tick }, programs }, participants });
  const total = Number(limits.dataTicks);
  return {
    ...scene,
    batch: batch.disputes > 0 ? 'disputed' : 'waits',
    window: Math.max(0, Number(endOf(batch) - tick)),
    searches: withLatest(scene.searches, search),
    dial:
      dispute?.about.kind === 'data'
        ? { kind: 'data', count: Math.min(total, total + Number(lateBy(dispute, tick))), total }
        : null,
    bonds: { sequencer: batch.bond, watcher: dispute?.bond ?? 0n },
  };
}

/** The ledger keeps only the winner, so the disputed step is executed again with the ledger's program. */
export function judgeStep(
  { searches }: Scene,
  ledger: Trie,
  { poster, watcher }: Participants,
  programs: Programs,
): JudgedStep | null {
  const search = searches.at(-1);
  const rollup = readRollup(createTrieView(ledger));
  if (!search?.last || !rollup) return null;
  const { step: at, sequencer: agreed } = search.low;
  const run = [...poster.runs, ...watcher.runs].findLast(({ states }) => states[at]?.hash === agreed);
  const [state, step] = [run?.states[at], run?.steps[at]];
  const root = run && state && step && programs[rollup.judge]?.run(state, step, run.batch).hash;
  return root ? { root, isOutdated: rollup.judge !== 0 } : null;
}
