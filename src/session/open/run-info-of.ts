/** Describes the open run for the page: everything that does not depend on the moment shown. */

import { listModules } from '../../assembly/ledger.ts';
import { findShortfall } from '../../core/kernel/cluster.ts';
import { affects } from '../../core/kernel/commands/traits.ts';
import { digestValue } from '../../core/kernel/crypto/hash.ts';
import { getOrInsert, remembered } from '../../core/kernel/maps/remembered.ts';
import { firstMembers } from '../../core/kernel/members.ts';
import { listMessageStyles } from '../../core/kernel/present.ts';
import type { Manifest } from '../../core/kernel/protocol.ts';
import { isLockStep, plainSpec } from '../../core/kernel/spec.ts';
import type { CommandEvent } from '../../core/kernel/trace.ts';
import { findValueField, inputAt } from '../../core/kernel/verdicts/values.ts';
import { createDeclaration } from '../../core/ledger/modules.ts';
import { listQuorumOptions } from '../../core/run/changed-thresholds.ts';
import { lastMsWithCommands } from '../../core/scenario/last-ms.ts';
import {
  type SavedBranch,
  type Scenario,
  type ScenarioCommand,
  toMicroseconds,
} from '../../core/scenario/types.ts';
import { listSettingFaults } from '../branches/without/setting-faults.ts';
import { actionKind } from '../frames/action-kind.ts';
import { taskOf, viewWordFor } from '../frames/task.ts';
import { commandWords } from '../run/command-words.ts';
import { clientsShown } from '../run/inputs.ts';
import type { PageRun } from '../run/page-run.ts';
import type { PageSession } from '../run/page-session.ts';
import { removedRules } from '../run/removed-rules.ts';
import { chartsOfRun } from '../run/run-charts.ts';
import { startCursor } from '../run/run-start.ts';
import { isSameRun, sessionFile } from '../run/session-data.ts';
import type { Branches, KeptBranch, Removal, Visit } from './branches.ts';
import type { Branch, RemovedBranch, RunInfo, Sayable } from './run-info.ts';
import { describeSettings } from './settings-of.ts';
import { branchWords, doneWords } from './text/acts.ts';

export function runInfo(run: PageRun, branches: Branches): RunInfo {
  const { session, assembly, recording } = run;
  const { scenario, seed } = session;
  const { manifest, plan, engine } = assembly;
  const { delayMs, lossRate, duplicateRate, regions, topology, bandwidthMbps, gst } = scenario.network;
  const { uplinkMbps, requestBytes } = plan.network;
  const modules = listModules(plan);
  const tooSmall = findShortfall(manifest.cluster, firstMembers(plan), plan.faults);
  return {
    scenario: { id: scenario.id, title: scenario.title || scenario.id, story: scenario.story },
    variant: digestVariant(scenario),
    protocol: describeProtocol(run),
    ...(session.unplayed && { unplayed: session.unplayed }),
    bugs: removedRules(plan.bugs, manifest),
    ...(listQuorumOptions(manifest, plan.options.own).length > 0 && { setsThresholds: true }),
    thresholds: manifest.thresholds?.({ ...run.contextOf(0), bugs: new Set(plan.bugs) }),
    applicationBugs: plan.applicationBugs,
    cluster: describeCluster(run),
    ...getTask(run),
    ...(tooSmall && { tooSmall }),
    ...(scenario.protocol.operators && { operators: scenario.protocol.operators }),
    replicas: plan.replicas,
    faults: plan.faults,
    clients: clientsShown(assembly).length,
    seed,
    authenticator: plan.authenticator,
    delayMs,
    lossRate,
    duplicateRate,
    ...(regions !== undefined && { regions }),
    ...(plan.network.neighbours && { neighbours: plan.network.neighbours }),
    ...(topology && { topology }),
    ...(gst && { gst }),
    ...(bandwidthMbps !== undefined && { bandwidthMbps }),
    ...(uplinkMbps !== undefined && { uplinkMbps }),
    ...(requestBytes !== undefined && { requestBytes }),
    load: {
      count: plan.clients.reduce((sum, client) => sum + client.operations.length, 0),
      everyMs: scenario.workload.everyMs,
    },
    host: run.isLive ? 'workers' : 'inline',
    length: run.length,
    start: startCursor(run),
    endedAt: engine.state.now,
    ...describePlanned(run),
    hasFaults: findFaultSources(session),
    until: toMicroseconds(lastMsWithCommands(scenario, session.rows)),
    ended: run.ended,
    traceHash: engine.traceHash,
    application: createDeclaration(modules),
    accounts: listAccounts(run),
    ...describeSettings(run),
    ledgerModules: modules.map(({ id }) => id),
    session: sessionFile(session),
    notes: session.notes,
    interventions: listInterventions(run),
    marks: recording.log.marks,
    firstView: run.firstView,
    ...describeRounds(run),
    ...summariseHistory(branches),
  };
}

/** What the user has done: the branches, and the acts to undo and redo. */
function summariseHistory(branches: Branches) {
  const { past, future } = branches.current;
  return {
    canUndo: past.length > 0,
    canRedo: future.length > 0,
    undoes: findAct(past),
    undoKind: past.at(-1)?.act.kind,
    redoes: findAct(future),
    branches: branches.all.map((branch) => describeBranch(branch, branches.current)),
    savedBranches: savedBranches(branches),
    generation: branches.generation,
    isAsOpened: branches.all.every(({ run }) => branches.opened.includes(run.session)),
    ...(branches.removal && { removedBranch: describeRemoval(branches.removal) }),
  };
}

function describeRemoval({ session, ...removal }: Removal): RemovedBranch {
  const { id, title } = session.scenario;
  return { ...removal, scenario: { id, title }, seed: session.seed, file: sessionFile(session) };
}

/** These lies do nothing where there are no requests. */
const ABOUT_REQUESTS = ['drop-client', 'garbage-replies', 'collude'];

function describeProtocol(run: PageRun): RunInfo['protocol'] {
  const { manifest } = run.assembly;
  const { id, title, paper, simplified, idleTypes } = manifest;
  const messages = listMessageStyles(manifest);
  const { notPromised } = manifest;
  const viewWord = viewWordFor(manifest);
  return {
    id,
    title,
    paper,
    simplified,
    ...(viewWord !== undefined && { viewWord }),
    messages,
    idleTypes,
    refusals: Object.keys(manifest.refusals),
    charts: chartsOfRun(run),
    ...(manifest.board?.kind === 'tree' && { chartedUnit: 'block' }),
    ...(manifest.board?.kind === 'graph' && { chartedUnit: 'leader’s slot' }),
    ...(manifest.board?.statuses && { blocksHaveStatus: true }),
    ...(manifest.board?.majorities && { hasMajorities: true }),
    ...(manifest.spec && { solves: manifest.spec.solves }),
    ...(notPromised && { notPromised }),
    ...(manifest.changes && { tellsChanges: true }),
    ...(manifest.offersEveryLie && { offersEveryLie: true }),
    ...((manifest.board?.leaderOf || manifest.board?.life) && { buildsBlocks: true }),
    behaviours: listBehaviours(manifest),
  };
}

export function listBehaviours({ behaviours, spec }: Manifest): RunInfo['protocol']['behaviours'] {
  return Object.entries(behaviours)
    .filter(([name]) => !(spec?.values && ABOUT_REQUESTS.includes(name)))
    .map(([id, { title }]) => ({ id, title }));
}

export function getTask({ assembly: { manifest, plan } }: PageRun): Pick<RunInfo, 'task'> {
  const task = taskOf(manifest);
  if (task === undefined) return {};
  const inputs = Array.from({ length: plan.replicas }, (_, replica) => inputAt(plan.options, replica));
  const sayable = (manifest.grammar?.types ?? []).flatMap((shape): readonly Sayable[] => {
    const valueField = findValueField(shape, task.values);
    const others = Object.entries(shape.fields).filter(([name]) => name !== valueField);
    const numbers = others.flatMap(([name, field]) =>
      field.kind === 'number' ? { name, least: field.least, most: field.most } : [],
    );
    return valueField && numbers.length === others.length ? [{ type: shape.type, valueField, numbers }] : [];
  });
  return { task: { ...task, inputs, sayable } };
}

function describeCluster({ assembly: { manifest, plan } }: PageRun): RunInfo['cluster'] {
  const { cluster } = manifest;
  const { total } = firstMembers(plan);
  return {
    model: cluster.model,
    ...(cluster.work && { byWork: true }),
    least: cluster.least,
    ...(cluster.smallest !== undefined && { smallest: cluster.smallest }),
    tolerated: cluster.faultsOf(total),
    quorum: cluster.thresholds?.decide ?? cluster.quorum(total, plan.faults),
    replies: cluster.thresholds?.reply ?? cluster.replies(plan.faults, total),
    ...(cluster.thresholds && { thresholds: cluster.thresholds }),
    ...(cluster.members && { members: cluster.members }),
  };
}

/** The timeline names this many rounds. */
const ROUNDS_NAMED = 60;

export function describeRounds({
  assembly: { manifest, plan, engine },
  recording,
}: PageRun): Pick<RunInfo, 'rounds'> {
  if (!isLockStep(manifest.spec ?? plainSpec)) return {};
  const length = Number(plan.options.own?.round);
  const count = manifest.rounds?.({ faults: plan.faults, bugs: new Set(plan.bugs) }) ?? null;
  const begun = Math.min(count ?? ROUNDS_NAMED, ROUNDS_NAMED, Math.floor(engine.state.now / length) + 1);
  const starts = Array.from({ length: begun }, (_, before) => recording.log.index.cursorAt(before * length));
  return { rounds: { length, count, starts } };
}

export function findFaultSources({ scenario, interventions }: PageSession): RunInfo['hasFaults'] {
  return {
    own: interventions.some(isFault),
    prepared: scenario.commands.some(isFault) || listSettingFaults(scenario).length > 0,
  };
}

function isFault(command: ScenarioCommand): boolean {
  return !affects(command, 'client');
}

/** Commands are sorted by time. */
function describePlanned({ assembly: { plan } }: PageRun): Pick<RunInfo, 'planned' | 'isHurried'> {
  const last = plan.commands.at(-1);
  if (last === undefined) return {};
  const deliveryTimes = new Set(
    plan.commands.filter((command) => command.do === 'deliver').map(({ at }) => at),
  );
  const isHurried = deliveryTimes.size > 1 && last.at < plan.network.delay.max;
  return { planned: last.at, ...(isHurried && { isHurried }) };
}

/** The accounts that can pay and be paid: all accounts of the genesis except the custody gateway. */
export function listAccounts({ assembly }: PageRun): readonly number[] {
  const { application } = assembly;
  const { tables } = application.describe(application.genesis);
  const accounts = tables.find(({ name }) => name === 'account')?.records ?? [];
  return accounts.map(({ id }) => Number(id)).filter((account) => account !== 0);
}

type ListedCommand = RunInfo['interventions'][number];

/** Every move lists all commands, and a stream has thousands of requests. */
const requests = new WeakMap<CommandEvent, ListedCommand>();

function listInterventions(run: PageRun): RunInfo['interventions'] {
  const describe = (event: CommandEvent): ListedCommand => ({
    at: event.at,
    cursor: event.index + 1,
    text: commandWords(run, event),
    ...(event.refused === null && { kind: actionKind(event.command) }),
  });
  return run.recording.log.commands
    .slice()
    .map((event) =>
      event.command.do === 'submit' ? getOrInsert(requests, event, describe) : describe(event),
    );
}

function describeBranch(branch: KeptBranch, current: KeptBranch): Branch {
  const { run, forkedCursor, from, id, past } = branch;
  // Acts before a restart belong to another run.
  const own = past.filter(({ session }) => from !== null || isSameRun(session, run.session));
  return {
    id,
    current: branch === current,
    from,
    forkedAt: forkedCursor > run.length ? null : run.recording.log.index.timeOf(forkedCursor - 1),
    forkedCursor,
    length: run.length,
    differs: branchWords(own, from === null),
    acts: isSameRun(run.session, current.run.session) ? run.session.interventions : null,
  };
}

function findAct(visits: readonly Visit[]): string | null {
  const last = visits.at(-1);
  return last === undefined ? null : doneWords(last.act);
}

/** The branches of the open session as its file holds them. ../branches/restore.ts opens them again. */
function savedBranches({ all, current }: Branches): readonly SavedBranch[] {
  const open = current.run.session;
  return all
    .filter((branch) => branch === current || !isComparison(branch, open))
    .map((branch): SavedBranch => {
      const { id, from, forkedCursor, seen, run, past } = branch;
      const [first] = past;
      const isOther = from !== null && first !== undefined && !isSameRun(first.session, run.session);
      return {
        id,
        ...(from !== null && { from, cursor: forkedCursor }),
        ...(isOther && { title: first.act.first }),
        ...(branch !== current && { seen, run: differences(run.session, open) }),
      };
    });
}

/** True for a branch that only repeats the open one under another protocol. A link names it in `beside`. */
function isComparison({ plays }: KeptBranch, open: PageSession): boolean {
  return plays !== undefined && isSameRun(plays, open);
}

function differences(session: PageSession, open: PageSession): object {
  const { scenario, seed, commands, notes } = sessionFile(session).session;
  const isSame = isSameRun(session, open) && session.fromCatalogue === open.fromCatalogue;
  return {
    ...(!isSame && { scenario, seed }),
    commands,
    ...(notes && { notes }),
    ...(session.edition !== open.edition && { edition: session.edition }),
  };
}

const digestVariant = remembered(({ protocol, network, commands, applicationBugs = [] }: Scenario): string =>
  digestValue({ protocol, network, commands, applicationBugs }),
);
