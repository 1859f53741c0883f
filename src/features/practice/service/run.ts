/**
 * Plays a run, and finds the moments in it that can be asked about. The key of each is the step in the trace.
 */
import { type Assembly, assemble } from '../../../assembly/assemble.ts';
import { known } from '../../../assembly/on-demand/known.ts';
import { workloadRows } from '../../../assembly/workload.ts';
import { broken } from '../../../core/kernel/assert.ts';
import type { Digest, ReplicaId } from '../../../core/kernel/ids.ts';
import type { ReplicaEvent, TraceEvent } from '../../../core/kernel/trace.ts';
import type { ReplicaState } from '../../../core/replica/replica.ts';
import { drive } from '../../../core/run/drive.ts';
import { EDITION } from '../../../core/scenario/edition.ts';
import type { Checked } from '../../../core/scenario/problem.ts';
import type { Scenario, SessionFile } from '../../../core/scenario/types.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { awaitsElection } from '../../../core/sim/elections.ts';
import type { Engine } from '../../../core/sim/engine.ts';
import { isCatchingUp, isIdle } from '../../../core/sim/quiet.ts';
import type { Rng } from '../../../explore/swarm/draw/rng.ts';
import { PRACTICE_SCENARIO } from '../index.ts';
import { type DrawnRun, drawFault, drawFaults, drawRun } from '../model/draw-run.ts';
import { limits } from '../model/limits.ts';
import { distinct } from '../model/pack/parts.ts';
import type { PackPractice } from '../model/pack/practice.ts';
import { runTitle } from '../text/run.ts';
import type { LoadedPractice } from './protocols.ts';
import type { SeatContext } from './seat.ts';
import {
  findTaken,
  listSituations,
  listSpecs,
  readStep,
  type SeatSituation,
  type SeatStep,
} from './situations.ts';

export interface PracticeRun extends LoadedPractice {
  readonly scenario: Scenario;
  readonly session: SessionFile;
  readonly assembly: Assembly;
  readonly events: readonly TraceEvent[];
  readonly liars: readonly ReplicaId[];
  readonly moments: readonly SeatMoment[];
}

/** One step of a correct replica. */
interface RecordedStep {
  readonly event: ReplicaEvent;
  readonly before: ReplicaState;
  readonly after: ReplicaState;
}

export interface SeatMoment extends RecordedStep {
  readonly step: SeatStep;
  /** Its values have no letters yet. */
  readonly situation: SeatSituation;
  /** Its place among the situations of the event. */
  readonly position: number;
  /** The action that the replica took. */
  readonly action: string;
}

function unwrap<T>(checked: Checked<T>): T {
  return checked.ok ? checked.value : broken(checked.problem);
}

async function beginRun(
  { pack }: LoadedPractice,
  parts: DrawnRun,
  onEvent: (event: TraceEvent) => void,
): Promise<Pick<PracticeRun, 'scenario' | 'assembly'>> {
  const file = { ...parts, version: 1, id: PRACTICE_SCENARIO, title: runTitle(pack.definition.title) };
  const scenario = unwrap(validateScenario(file, known));
  const { seed, commands } = scenario;
  const source = { scenario, rows: unwrap(workloadRows(scenario, null)), seed, commands, openEnded: false };
  return { scenario, assembly: await assemble(source, onEvent, { keepsVersions: true, hashes: false }) };
}

function advance({ engine, host, plan }: Assembly, isDone = (): boolean => false): Promise<void> {
  return drive(
    engine,
    host,
    () => !isDone() && !hasSettled(engine) && engine.state.events < limits.eventsPerReplica * plan.replicas,
  );
}

/**
 * Unlike other runs, these do not wait for a replica that has missed a view. Its steps would add moments to
 * choose from, and so change the rounds that students have already submitted.
 */
function hasSettled(engine: Engine): boolean {
  const { state, setup } = engine;
  if (!engine.atRest || state.events === 0 || state.nextCommand < setup.plan.commands.length) return false;
  return isIdle(engine) && !isCatchingUp(state) && !awaitsElection(engine);
}

/** Draws the rule that a run should bring up. */
export function drawRule({ practice }: LoadedPractice, names: readonly string[], rng: Rng): string {
  const often = names.filter((name) => practice.rules[name]?.asked === 'often');
  return rng.pick('rule', often.length > 0 && rng.chance('often', limits.oftenShare) ? often : names);
}

/**
 * Faults at drawn times seldom leave a value with only a few replicas. So some runs are first played up to a
 * message of the recipe, whose sender is then cut off. The next cut ends the one before it.
 */
export async function playDrawnRun(data: LoadedPractice, rule: string, rng: Rng): Promise<PracticeRun> {
  const recipe = { ...data.practice.runs, ...data.practice.rules[rule]?.runs };
  const type = rng.pick('cut at', recipe.cutAt);
  let run = drawRun(data.pack.definition.id, recipe, rng);
  let last: ReplicaEvent | undefined;
  for (let cuts = type === null ? 0 : rng.whole('cuts', 1, limits.cuts); cuts > 0; cuts--) {
    const found: ReplicaEvent[] = [];
    const { assembly } = await beginRun(data, run, (event) => {
      if (event.kind !== 'replica' || event.replica === last?.replica || event.at <= (last?.at ?? 0)) return;
      if (event.sent.some(({ message }) => message.type === type)) found.push(event);
    });
    await advance(assembly, () => found.length > 0);
    [last] = found;
    if (last === undefined) break;
    const atMs = last.at / 1000;
    const commands = run.commands.map((command) => ({ ...command, atMs: Math.min(command.atMs, atMs) }));
    run = drawFault({ ...run, commands }, last.replica, atMs, false, rng);
  }
  return playRun(data, drawFaults(run, rng));
}

async function playRun(data: LoadedPractice, parts: DrawnRun): Promise<PracticeRun> {
  const events: TraceEvent[] = [];
  const steps: RecordedStep[] = [];
  const states = new Map<ReplicaId, ReplicaState | null>();
  const record = (event: TraceEvent): void => {
    events.push(event);
    if (event.kind !== 'replica') return;
    const before = states.get(event.replica);
    const state = assembly.host.takeVersion(event.replica);
    states.set(event.replica, state);
    if (before && state && !liars.includes(event.replica) && listSpecs(data.practice, event).length > 0)
      steps.push({ event, before, after: state });
  };
  const { scenario, assembly } = await beginRun(data, parts, record);
  const liars = distinct(
    scenario.commands.map((command) => (command.do === 'behave' ? command.replica : null)),
  );
  await advance(assembly);
  const moments = steps.flatMap((step) => findMoments(data.practice, assembly, step));
  const session: SessionFile = { version: 1, session: { scenario, commands: [], edition: EDITION } };
  return { ...data, scenario, session, assembly, events, liars, moments };
}

export function createSeat(
  { plan, manifest }: Assembly,
  { event, before }: RecordedStep,
  letter: (digest: Digest) => string,
): SeatContext {
  const { replicas, faults, options } = plan;
  return { self: event.replica, replicas, faults, options, manifest, state: before.protocol, letter };
}

function findMoments(
  practice: PackPractice,
  assembly: Assembly,
  recorded: RecordedStep,
): readonly SeatMoment[] {
  const seat = createSeat(assembly, recorded, (digest) => digest);
  const step = readStep(practice, seat, recorded.after.protocol, recorded.event.effects);
  return listSituations(practice, seat, recorded.event, step).flatMap((situation, position) => {
    const taken = findTaken(situation.options, step);
    return taken ? { ...recorded, step, situation, position, action: taken.action } : [];
  });
}
