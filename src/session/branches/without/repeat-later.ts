/** Repeats the user's later acts in a run that a new act has changed. */
import { affects } from '../../../core/kernel/commands/traits.ts';
import { isSameData } from '../../../core/kernel/crypto/canonical.ts';
import type { SingleCommand } from '../../../core/scenario/operators.ts';
import type { ScenarioCommand } from '../../../core/scenario/types.ts';
import { findRepair } from '../../faults/repairs.ts';
import { PageRun } from '../../run/page-run.ts';
import { type PageSession, withInterventions } from '../../run/page-session.ts';
import type { Problem } from '../../run/problem.ts';
import { faultName, sideEffectWords } from '../text/fault-names.ts';
import { type Action, continuesAction } from './repeat-action.ts';
import { repeatSteps } from './replay.ts';
import { findFaults, readScript, type ScriptFault } from './script-faults.ts';

export async function repeatLaterActs(
  run: PageRun,
  cursor: number,
  changed: PageSession,
  acts: readonly ScenarioCommand[],
): Promise<{ readonly session: PageSession; readonly sideEffects: string } | Problem> {
  // A session holds its interventions as single commands.
  const later = withoutRepeated(acts as readonly SingleCommand[], changed);
  const before = findFaults(readScript(run.session));
  const after = findFaults(readScript({ ...changed, interventions: [...changed.interventions, ...later] }));
  const superfluous = listSuperfluous(before, after);
  const needed = later.filter((act) => !superfluous.has(act));
  // Nothing depends on the exact place of the payments after the last fault, and there may be thousands.
  const firstPayment = needed.findLastIndex((act) => !affects(act, 'client')) + 1;

  const begin: Parameters<typeof repeatSteps>[0]['begin'] = (session, from = null) =>
    PageRun.begin(session, null, from);
  const open = await begin(run.session, { run, cursor });
  const changedAt = run.recording.log.index.timeOf(cursor - 1);
  const steps = groupActions(needed.slice(0, firstPayment));
  const repeated = await repeatSteps({ run: open, begin }, changed, steps, changedAt);
  const session = withInterventions(changed, [
    ...changed.interventions,
    ...repeated.commands.flat(),
    ...needed.slice(firstPayment),
  ]);
  if ('problem' in session) return session;
  const merged = before
    .filter(({ causes: [first] }) => needed.includes(first))
    .filter(({ causes: [first] }) => !after.some(({ causes }) => causes.includes(first)))
    .map(({ causes }) => faultName(causes, null));
  return { session, sideEffects: sideEffectWords({ ...repeated, merged }) };
}

/** Whoever goes back and does the very same again means the act that is there already. */
function withoutRepeated(later: readonly SingleCommand[], changed: PageSession): readonly SingleCommand[] {
  const lastAt = changed.interventions.at(-1)?.atMs;
  const newest = changed.interventions.filter(({ atMs }) => atMs === lastAt);
  return later.filter((act) => !newest.some((other) => isSameData(act, other)));
}

/** If the new act ends a fault sooner, its planned end and a liar's further lies have nothing to act on. */
function listSuperfluous(before: readonly ScriptFault[], after: readonly ScriptFault[]): Set<SingleCommand> {
  const repairs = before.flatMap(({ causes, dependents }) => findRepair([...causes, ...dependents]));
  const stillUsed = new Set(
    after
      .filter(({ causes: [first] }) => !repairs.includes(first))
      .flatMap(({ causes, dependents, cures }) => [...causes, ...dependents, ...cures]),
  );
  const used = before.flatMap(({ dependents, cures }) => [...dependents, ...cures]);
  return new Set(used.filter((command) => !stillUsed.has(command)));
}

function groupActions(commands: readonly SingleCommand[]): readonly Action[] {
  const actions: [SingleCommand, ...SingleCommand[]][] = [];
  for (const command of commands) {
    const last = actions.at(-1);
    if (last !== undefined && continuesAction(last, command)) last.push(command);
    else actions.push([command]);
  }
  return actions;
}
