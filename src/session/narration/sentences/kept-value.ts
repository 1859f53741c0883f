/** Follows a value that some replicas had decided before a new leader had to propose it again. */
import type { Endpoint } from '../../../core/kernel/ids.ts';
import { hasChangedRules } from '../../../core/run/changed-thresholds.ts';
import type { Fact } from '../../frames/narration.ts';
import { about } from '../text/replicas.ts';
import { type Telling, valueNames } from './facts.ts';

/** When the leader proposes it again. Only an observer knows that somebody has decided it. */
export function alreadyDecidedWords(top: Fact, telling: Telling): string {
  const who = listEarlyDeciders(top, telling);
  if (who.length === 0) return '';
  const value = valueNames([String(top.because?.digest)], telling);
  return about(who, `In fact, {who} {has|have} already decided ${value}.`);
}

/** When the first of the others decide it. */
export function keptValueWords(top: Fact, telling: Telling): string {
  if (top.kind !== 'decision' || telling.frame.broken) return '';
  const previous = telling.earlier.findLast(
    (fact) => fact.event < top.event && (fact.kind === 'decision' || isProposedAgain(fact)),
  );
  if (previous === undefined || !decidesSame(top, previous)) return '';
  const who = listEarlyDeciders(previous, telling);
  if (who.length === 0) return '';
  const value = valueNames([String(previous.because?.digest)], telling);
  return about(who, `The new leader has kept ${value}, which only {who} had decided before.`);
}

/** Empty if no running replica needed the second proposal. */
function listEarlyDeciders(proposal: Fact, { run, frame, earlier }: Telling): readonly Endpoint[] {
  if (!isProposedAgain(proposal) || frame.viewer !== undefined || hasChangedRules(run.assembly)) return [];
  if (!earlier.some((fact) => fact.event < proposal.event && decidesSame(fact, proposal))) return [];
  const { slot = 0 } = proposal;
  const past = earlier.filter(({ event }) => event < proposal.event);
  const who = past
    .filter((fact) => ['decision', 'restored'].includes(fact.kind) && (fact.slot ?? 0) >= slot)
    .flatMap((fact) => fact.who);
  const isNeeded = frame.replicas.some(({ id, status }) => status === 'up' && !who.includes(id));
  // What a liar has decided is unknown.
  return isNeeded && frame.faulty.liars.length === 0 && !frame.broken ? [...new Set(who)] : [];
}

function isProposedAgain({ kind, isKey }: Fact): boolean {
  return isKey === true && (kind === 'takeover' || kind === 'proposal');
}

function decidesSame({ kind, slot, values = [] }: Fact, proposal: Fact): boolean {
  return kind === 'decision' && slot === proposal.slot && values.at(-1) === proposal.because?.digest;
}
