/**
 * Finds the deliveries in which a slot of a log only repeats the last one. After each fault or act of the
 * user, one slot is told step by step again.
 */
import type { Fact, FactKind } from '../frames/narration.ts';
import { resultWords } from '../frames/text/explain.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Delivery } from './deliveries.ts';

/** What happens in a log while nothing disturbs it. */
const ORDINARY: readonly FactKind[] = [
  'request',
  'proposal',
  'step',
  'sent',
  'quorum',
  'decision',
  'gap',
  'answer',
  'checkpoint',
  'transfer',
  'restored',
];

/** How far the slot has come that is told step by step. */
type Progress = 'none' | 'proposed' | 'decided' | 'repeating';

export function findRepetitions(run: PageRun, deliveries: readonly Delivery[]): ReadonlySet<Delivery> {
  const repetitions = new Set<Delivery>();
  if (!hasSimilarSlots(run)) return repetitions;
  const told = new Set<string>();
  let progress: Progress = 'none';
  for (const delivery of deliveries) {
    const { facts, hasAct } = delivery;
    const news = facts.filter(({ weight }) => weight === undefined || weight === 'essential');
    if (hasAct || !news.every(isOrdinary)) {
      told.clear();
      progress = 'none';
    }
    const isAfterFirst = progress === 'decided' || progress === 'repeating';
    progress = facts.reduce(advance, progress);
    const isKnown = news.every((fact) => !isMilestone(fact) && told.has(patternOf(fact, run)));
    const isStalled = facts.every(({ weight }) => weight === 'routine');
    if (isAfterFirst && progress === 'repeating' && isKnown && !isStalled) repetitions.add(delivery);
    for (const fact of facts) told.add(patternOf(fact, run));
  }
  return repetitions;
}

/**
 * The blocks of a chain overlap. In a lab or with a corrupted ledger, the news is in what a slot executes.
 */
function hasSimilarSlots({ assembly: { manifest, plan }, narrators }: PageRun): boolean {
  const { kind } = manifest.board ?? {};
  if (kind === 'tree' || kind === 'graph' || narrators.length > 0) return false;
  return !plan.commands.some((command) => command.do === 'corrupt');
}

function isOrdinary({ kind, isKey, slot, view }: Fact): boolean {
  const isNextInTurn = kind === 'leader' && slot !== undefined && view === 0;
  return !isKey && (ORDINARY.includes(kind) || isNextInTurn);
}

/** It is told however often it happens. */
function isMilestone({ kind, weight, isLate }: Fact): boolean {
  return (
    isLate || kind === 'restored' || kind === 'transfer' || (kind === 'checkpoint' && weight === 'essential')
  );
}

function advance(progress: Progress, { kind, weight }: Fact): Progress {
  if (kind === 'proposal' && progress === 'none') return 'proposed';
  if (kind === 'decision' && weight === 'essential' && progress === 'proposed') return 'decided';
  return kind === 'proposal' && progress === 'decided' ? 'repeating' : progress;
}

/** What a fact has in common with its like in another slot. A refused payment is unlike one that is paid. */
export function patternOf(fact: Fact, run: PageRun): string {
  const { kind, code, because, message, event: index } = fact;
  const event = kind === 'answer' ? run.recording.glance(index) : undefined;
  const reply = event?.kind === 'client' && event.action.kind === 'received' ? event.action : undefined;
  const outcome = reply?.accepted && resultWords(reply.accepted.result, run.wording);
  return JSON.stringify([kind, code, because?.case, message?.type, outcome, executesRefusal(fact, run)]);
}

function executesRefusal({ kind, slot, event }: Fact, { recording, assembly }: PageRun): boolean {
  if (kind !== 'decision' || slot === undefined) return false;
  const receipts = recording.log.work.decisionsIn(slot, event + 1).at(-1)?.receipts ?? [];
  return receipts.some((receipt) => (assembly.application.readReceipt(receipt)?.code ?? 0) !== 0);
}
