/** A held message has a time of arrival like any other, so a run on the page must not wait for it. */
import type { Assembly } from '../../assembly/assemble.ts';
import { HOLD_TIME } from '../../core/kernel/commands/standing-rules.ts';
import { isEnvelope } from '../../core/sim/instant.ts';
import { isHeldBack } from '../frames/holding.ts';
import type { PageSession } from './page-session.ts';

export interface HoldingRun {
  readonly assembly: Assembly;
  /** Absent without a page. */
  readonly session?: PageSession;
}

/** True if the script holds messages at any time. */
export function usesHolding({ assembly: { plan }, session }: HoldingRun): boolean {
  const holds = plan.commands.some((command) => 'by' in command && command.by === HOLD_TIME);
  return holds && !session?.waitsForHeldMessages;
}

/** True if nothing would happen before the held messages arrive by themselves. */
export function hasOnlyHeldMessages({ assembly: { engine, plan } }: HoldingRun): boolean {
  const { agenda, now, nextCommand } = engine.state;
  const dueAt = agenda.next();
  if (!engine.atRest || nextCommand < plan.commands.length || dueAt === undefined) return false;
  return isHeldBack({ dueAt }, now) && agenda.find(isEnvelope) !== undefined;
}
