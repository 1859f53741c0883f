/** Runs the three worlds, or one broadcast from each general, and reads what was heard and decided. */
import '../../assembly/known.ts';
import { findRefusal } from '../../core/kernel/effect.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { inputAt, nameOfValue } from '../../core/kernel/verdicts/values.ts';
import type { ScenarioSource } from '../../core/scenario/schema.ts';
import { seenBy } from '../../session/history/taken-in.ts';
import { defineCall, type Problem } from '../../session/open/call.ts';
import type { OpenSession } from '../../session/open/open-session.ts';
import { readRecord } from '../../session/outcome/record.ts';
import { PageRun } from '../../session/run/page-run.ts';
import { readSession } from '../../session/run/page-session.ts';
import { sessionFile } from '../../session/run/session-data.ts';
import {
  choosePlan,
  createBroadcast,
  MAX_GENERALS,
  numberInBroadcast,
  type Vector,
} from './model/vectors.ts';
import {
  createScenarios,
  findSetting,
  type GeneralsWorld,
  type HeardOrder,
  lieutenants,
  type Seat,
  type WorldsSettings,
} from './model/worlds.ts';

export const service = (session: OpenSession) => ({
  worlds: defineCall({ full: playWorlds, local: 'same' }),
  /** The worlds with the generals and the rules of the open run. They say nothing about its liar. */
  likeOpenRun: defineCall({ full: () => worldsLike(session.run), local: 'same' }),
  vectors: defineCall({ full: () => playVectors(session.run), local: 'same' }),
});

export async function playWorlds(setting: WorldsSettings): Promise<readonly GeneralsWorld[] | Problem> {
  const worlds: GeneralsWorld[] = [];
  for (const source of createScenarios(setting)) {
    const world = await playWorld(source);
    if ('problem' in world) return world;
    worlds.push(world);
  }
  return worlds;
}

export function worldsLike({
  session,
}: Pick<PageRun, 'session'>): Promise<readonly GeneralsWorld[] | Problem> | Problem {
  const setting = findSetting(session.scenario.protocol);
  if (setting !== null) return playWorlds(setting);
  return { problem: 'The three worlds need a run of three or four generals, or of Dolev-Strong among three' };
}

/** One vector for each honest general, with the inputs, the rules and the liars of the run's scenario. */
export async function playVectors({ session, assembly }: PageRun): Promise<readonly Vector[] | Problem> {
  const { id, replicas } = session.scenario.protocol;
  if (id !== 'generals' || replicas > MAX_GENERALS)
    return { problem: `The vectors need a run of at most ${MAX_GENERALS} generals` };
  const generals = Array.from({ length: replicas }, (_, general) => general);
  const inputs = generals.map((general) => inputAt(assembly.plan.options, general));
  const broadcasts: PageRun[] = [];
  for (const [sender, input] of inputs.entries()) {
    const run = await playToEnd(createBroadcast(session.scenario, assembly.plan.faults, sender, input));
    if ('problem' in run) return run;
    broadcasts.push(run);
  }
  const isHonest = (general: ReplicaId): boolean =>
    broadcasts[0]?.assembly.engine.state.replicas[general]?.behaviour === 'honest';
  return generals.filter(isHonest).map((general) => {
    const entries = broadcasts.map((run, sender) =>
      sender === general ? orderOf(run) : decisionOf(run, numberInBroadcast(general, sender)),
    );
    const outvoted = broadcasts.map((run, sender) => {
      const told = summariseSeat(run, numberInBroadcast(general, sender)).heard.find(
        ({ from }) => from === 0,
      );
      return told === undefined || told.order === entries[sender] ? null : told.order;
    });
    return { general, entries, outvoted, plan: choosePlan(entries) };
  });
}

async function playToEnd(source: ScenarioSource): Promise<PageRun | Problem> {
  const session = readSession({ kind: 'json', value: source });
  if ('problem' in session) return session;
  const run = await PageRun.begin(session, null, null);
  const { engine } = run.assembly;
  await run.extend(() => engine.atRest && engine.state.now >= 1000 * (source.until?.ms ?? 0));
  return run;
}

/** The name of the commander's input. */
function orderOf({ assembly: { manifest, plan } }: PageRun): string {
  return manifest.spec?.values?.[inputAt(plan.options, 0)] ?? '';
}

function decisionOf(run: PageRun, replica: ReplicaId): string {
  return readRecord(run.assembly).replicas[replica]?.decision?.value ?? 'nothing';
}

async function playWorld(source: ScenarioSource): Promise<GeneralsWorld | Problem> {
  const run = await playToEnd(source);
  if ('problem' in run) return run;
  const { replicas, violations } = readRecord(run.assembly);
  return {
    liar: replicas.findIndex(({ isHonest }) => !isHonest),
    order: orderOf(run),
    replicas: replicas.length,
    seats: lieutenants.map((replica) => summariseSeat(run, replica)),
    broken: violations.map(({ property }) => property),
    session: sessionFile(run.session),
  };
}

function summariseSeat(run: PageRun, replica: ReplicaId): Seat {
  const { spec, summary } = run.assembly.manifest;
  const events = run.recording.slice(0, run.length);
  const heard = events.flatMap((event): readonly HeardOrder[] => {
    if (event.kind !== 'replica' || event.replica !== replica || event.input.kind !== 'message') return [];
    const { from, message } = event.input.envelope;
    const order = nameOfValue(spec?.values ?? [], summary(message).digest);
    return typeof from === 'number' ? [{ from, order, isRefused: Boolean(findRefusal(event.effects)) }] : [];
  });
  return { replica, heard, seen: seenBy(events, replica), decision: decisionOf(run, replica) };
}
