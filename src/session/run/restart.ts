/** Starts the open session again with the header's settings. A problem leaves the session unchanged. */

import { findScenario } from '../../assembly/on-demand/catalogue.ts';
import { known } from '../../assembly/on-demand/known.ts';
import { loadLabs, loadRowParser } from '../../assembly/on-demand/load.ts';
import { parseRows } from '../../assembly/workload.ts';
import type { OperationRow } from '../../core/kernel/operation.ts';
import { limits } from '../../core/scenario/limits.ts';
import { accept, type Checked } from '../../core/scenario/problem.ts';
import type { Scenario } from '../../core/scenario/types.ts';
import { checkCommands, validateScenario } from '../../core/scenario/validate.ts';
import { withoutCommentary } from '../../core/scenario/without-commentary.ts';
import { createSession, inCurrentEdition, isEqual, type PageSession } from './page-session.ts';
import { type Problem, withSettingName } from './problem.ts';
import { changeOptions, longerLoad, withFewerReplicas } from './resize.ts';
import type { RestartWith } from './sources.ts';

/** Loads what the changes need, and then makes them. */
export async function loadRestart(
  open: PageSession,
  changes: RestartWith,
  accounts: readonly number[],
): Promise<PageSession | Problem> {
  const { file, insert, applicationBugs } = changes;
  if (file !== undefined) await loadRowParser();
  if ((file ?? insert ?? applicationBugs) !== undefined) await loadLabs();
  return restartSession(open, changes, accounts);
}

/** The open scenario with other parameters. The user's acts stay only if just the rules change. */
export function restartSession(
  open: PageSession,
  changes: RestartWith,
  accounts: readonly number[] = [],
): PageSession | Problem {
  const session = inCurrentEdition(open);
  const { scenario } = session;
  const { replicas, faults, seed, count, everyMs, bugs, applicationBugs, file, insert } = changes;
  const rows = newRows(session, changes);
  if (rows !== null && !rows.ok) return { problem: `${file?.name}: ${rows.problem}` };
  const { count: _count, requestBytes: padding, ...workload } = scenario.workload;
  const { requestBytes = padding } = changes;
  const { faults: before, ...protocol } = scenario.protocol;
  const f = faults === undefined ? before : faults;
  const inline = rows === null ? {} : { source: 'inline', commands: rows.value, count: rows.value.length };
  const kept = _count === undefined ? {} : { count: _count };
  const { commands, links } = withFewerReplicas(scenario, replicas ?? protocol.replicas);
  const checked = validateScenario(
    {
      ...withoutCommentary(scenario),
      ...(applicationBugs !== undefined && { applicationBugs }),
      ...(file !== undefined &&
        rows !== null && { story: storyWith(file.name, rows.value.length, scenario) }),
      ...(count !== undefined && withAnyCount(scenario, count)),
      seed: seed ?? session.seed,
      protocol: {
        ...protocol,
        ...(typeof f === 'number' && { faults: f }),
        replicas: replicas ?? scenario.protocol.replicas,
        ...resizeMembers(protocol, replicas),
        ...changes.members,
        options: changeOptions(protocol.options, changes),
        bugs: bugs ?? scenario.protocol.bugs,
      },
      commands,
      network: { ...changeNetwork(scenario.network, changes), links },
      workload: {
        ...workload,
        ...kept,
        ...inline,
        ...(count !== undefined && {
          ...(rows === null && longerLoad(scenario.workload, accounts, count)),
          count,
        }),
        ...(everyMs !== undefined && { everyMs }),
        ...(typeof requestBytes === 'number' && { requestBytes }),
      },
    },
    known,
  );
  if (!checked.ok) return { problem: withSettingName(checked.problem) };
  // A session stores the seed beside the scenario, so another seed does not change a catalogue scenario.
  const same = isEqual({ ...checked.value, seed: scenario.seed }, withoutCommentary(scenario));
  const next = same ? scenario : withoutStaleExpectations(checked.value);
  const acts = (bugs ?? applicationBugs ?? insert) === undefined ? [] : session.interventions;
  // A new threshold cannot go with the changes of members that the user has made.
  const memberChanges = checkCommands(
    next,
    acts.filter((act) => act.do === 'members'),
    known,
  );
  if (changes.own && !memberChanges.ok) return { problem: memberChanges.problem };
  const begun = createSession(next, same && session.fromCatalogue, checked.value.seed);
  return 'problem' in begun ? begun : { ...begun, interventions: acts };
}

function changeNetwork(before: Scenario['network'], changes: RestartWith) {
  const { gst: _gst, uplinkMbps: _uplinkMbps, ...network } = before;
  const { delayMs = before.delayMs, gst = before.gst, uplinkMbps = before.uplinkMbps } = changes;
  return { ...network, delayMs, ...(gst && { gst }), ...(uplinkMbps && { uplinkMbps }) };
}

/** A changed scenario keeps only its expected violations, unless `hasOtherSettings()` knows its original. */
function withoutStaleExpectations(scenario: Scenario): Scenario {
  if (isEqual(findScenario(scenario.id, known)?.expect, scenario.expect)) return scenario;
  const violations = Object.entries(scenario.expect.verdicts).filter(([, wanted]) => wanted === 'violated');
  return { ...scenario, expect: { verdicts: Object.fromEntries(violations) } };
}

/** With another load, the scenario no longer ends by the number of its commits, and may take longer. */
function withAnyCount({ until, workload }: Scenario, count: number) {
  const before = workload.count ?? workload.commands.length;
  if (count === before) return {};
  const { commits: _last, ms, ...end } = until;
  const longer = ms && { ms: Math.min(limits.untilMs, ms * Math.ceil(count / Math.max(1, before))) };
  return { until: { ...end, ...longer } };
}

/** Weights and operators for another number of replicas. A new replica has one vote and no operator. */
function resizeMembers({ weights, operators }: Scenario['protocol'], length: number | undefined) {
  if (length === undefined) return {};
  const left = operators?.map(({ name, replicas }) => ({
    name,
    replicas: replicas.filter((id) => id < length),
  }));
  return {
    ...(weights && { weights: Array.from({ length }, (_, id) => weights[id] ?? 1) }),
    ...(left && { operators: left.filter(({ replicas }) => replicas.length > 0) }),
  };
}

/** The rows of the user's file, or the old ones with one more. Null if they stay as they are. */
function newRows(
  { scenario, rows }: PageSession,
  { file, insert }: RestartWith,
): Checked<readonly OperationRow[]> | null {
  if (file !== undefined) return parseRows({ ...file, application: known.application });
  if (insert === undefined) return null;
  const planned = rows.slice(0, scenario.workload.count ?? rows.length);
  return accept(planned.toSpliced(insert.after, 0, insert.row));
}

/** The story of a scenario whose rows were replaced by the user's file. */
function storyWith(file: string, rows: number, { title }: Scenario): readonly string[] {
  const count = rows === 1 ? '1 row' : `${rows} rows`;
  return [`Network and faults are those of “${title}”; the load is the ${count} of ${file.slice(0, 60)}.`];
}
