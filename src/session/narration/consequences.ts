/** Finds out whether a fault still has consequences when every client has its answer. */
import type { TimeUs } from '../../core/kernel/ids.ts';
import type { Frame } from '../frames/frame.ts';
import type { Fact, FactKind } from '../frames/narration.ts';
import { limits } from '../limits.ts';
import { PageRun } from '../run/page-run.ts';
import { factsBefore, factsBetween } from './deliveries.ts';
import { sameKey } from './rank.ts';
import { needsElection } from './text/replicas.ts';

const CONSEQUENCES: readonly FactKind[] = ['timeout', 'takeover', 'decision', 'restored', 'repair'];

/**
 * True if an honest replica does something new before the timers that run now have all fired. We play a copy
 * of the run, so that the diagram does not grow if nothing happens.
 */
export async function hasConsequences(run: PageRun, cursor: number): Promise<boolean> {
  const frame = run.frame(cursor);
  // A scenario keeps its own end, unless nobody can win its elections.
  if (run.session.interventions.length === 0 && !needsElection(frame)) return false;
  const lastDueAt = findLastTimer(frame);
  if (lastDueAt === undefined) return false;
  const { manifest, plan } = run.assembly;
  const until = lastDueAt + 2 * plan.network.delay.max;
  const copy = await PageRun.begin(run.session, null, { run, cursor });
  await copy.extend(
    () => copy.assembly.engine.state.now > until || copy.length > cursor + limits.eventsPerSection,
  );
  const keyOf = (fact: Fact): string => `${fact.who} ${sameKey(fact, manifest)}`;
  const told = new Set(factsBefore(run, cursor).map(keyOf));
  return factsBetween(copy, cursor, copy.length).some(
    (fact) => CONSEQUENCES.includes(fact.kind) && isHonest(fact, frame) && !told.has(keyOf(fact)),
  );
}

/** The latest time at which a timer fires with which an honest replica waits for somebody. */
function findLastTimer({ replicas }: Frame): TimeUs | undefined {
  const times = replicas
    .filter(({ status, behaviour }) => status === 'up' && behaviour === 'honest')
    .flatMap(({ timers, glyph }) => timers.filter(({ name, idle }) => !idle || glyph?.armed?.includes(name)))
    .map(({ dueAt }) => dueAt);
  return times.length === 0 ? undefined : Math.max(...times);
}

function isHonest({ who }: Fact, { replicas }: Frame): boolean {
  return replicas.some(({ id, behaviour }) => who.includes(id) && behaviour === 'honest');
}
