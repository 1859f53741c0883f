/**
 * Finds the deliveries that tell nothing new. After each act and each timeout, one payment is told round by
 * round. From then on, only the first decision of a payment is news in a chain, and nowhere is it news that
 * followers learn a decision.
 */
import type { Fact, FactKind } from '../frames/narration.ts';
import type { PageRun } from '../run/page-run.ts';
import { hasRivalPayments } from '../run/rivals.ts';
import type { Delivery } from './deliveries.ts';
import { sameKey } from './rank.ts';

/** What happens for every block of a chain or a graph. */
const BLOCK_ROUTINE: readonly FactKind[] = ['proposal', 'step', 'sent', 'quorum', 'leader', 'answer'];

/** How far the payment has come that is told round by round. */
type Progress = 'begun' | 'decided' | 'told';

export function findOldNews(run: PageRun, deliveries: readonly Delivery[]): ReadonlySet<Delivery> {
  const old = new Set<Delivery>();
  // A prepared run has the pace that its author saw, and in a lab the news is in what a slot executes.
  if (run.session.interventions.length === 0 || run.narrators.length > 0) return old;
  const { manifest, plan } = run.assembly;
  // Whoever plays a liar may choose in any round, also when it only replies to a client.
  if (plan.commands.some((command) => command.do === 'control')) return old;
  const hasBlocks = manifest.board?.kind === 'tree' || manifest.board?.kind === 'graph';
  const keyOf = (fact: Fact): string => `${fact.who} ${sameKey(fact, manifest)}`;
  const hasRivals = hasRivalPayments(run);
  const told = new Set<string>();
  /** Those whose lies have been told since the last act. */
  const liars = new Set<string>();
  const cases = new Set<unknown>();
  let progress: Progress = 'begun';
  const isOld = (fact: Fact, isAfterDecision: boolean): boolean => {
    const { kind, weight, isKey, isLate } = fact;
    if (isKey || isLate) return false;
    // Only the answers show which of two rival payments was made.
    if (kind === 'answer' && hasRivals) return false;
    if (kind === 'step' && told.has(keyOf(fact))) return true;
    if (kind === 'decision' && hasBlocks) return weight !== 'essential' || !decidesPayment(fact, run);
    if (progress !== 'told' && !isAfterDecision) return false;
    if (kind === 'decision') return weight !== 'essential';
    if (kind === 'equivocation' || kind === 'lie') return liars.has(`${fact.who}`);
    // A special case of a rule, such as a block for a secret chain, is news the first time.
    if (fact.because?.case !== undefined && !cases.has(fact.because.case)) return false;
    return weight === 'minor' || (hasBlocks && BLOCK_ROUTINE.includes(kind));
  };
  for (const delivery of deliveries) {
    const { facts, hasAct } = delivery;
    const news = facts.filter(({ weight }) => weight !== 'routine');
    if (hasAct) {
      told.clear();
      liars.clear();
    }
    if (hasAct || news.some(({ kind }) => kind === 'timeout' || kind === 'takeover')) progress = 'begun';
    const isAfterDecision =
      hasBlocks && progress === 'decided' && news.some(({ kind }) => kind === 'decision');
    if (!hasAct && news.length > 0 && news.every((fact) => isOld(fact, isAfterDecision))) old.add(delivery);
    if (progress === 'decided' && news.some(({ kind }) => kind === 'answer')) progress = 'told';
    if (news.some((fact) => fact.weight === 'essential' && decidesPayment(fact, run)))
      progress = progress === 'begun' ? 'decided' : 'told';
    for (const fact of news) {
      told.add(keyOf(fact));
      cases.add(fact.because?.case);
      if (fact.kind === 'equivocation' || fact.kind === 'lie') liars.add(`${fact.who}`);
    }
  }
  return old;
}

export function decidesPayment({ kind, values = [], event }: Fact, { recording }: PageRun): boolean {
  const { names } = recording.log.values;
  return (
    kind === 'decision' && values.some((digest) => digest && names.find(digest, event + 1)?.requests?.length)
  );
}
