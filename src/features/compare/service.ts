/** Runs one script under one protocol, for the page and for the command line. */

import type { EngineTurn } from '../../core/sim/engine.ts';
import type { OpenSession } from '../../session/open/open-session.ts';
import type { Pacer } from '../../session/run/page-run.ts';
import '../../assembly/known.ts';
import type { Assembly } from '../../assembly/assemble.ts';
import { logPacks } from '../../assembly/logs.ts';
import { packs } from '../../assembly/protocols.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { TraceEvent } from '../../core/kernel/trace.ts';
import { drive } from '../../core/run/drive.ts';
import { offerIds } from '../../core/scenario/ids.ts';
import { show } from '../../core/scenario/problem.ts';
import type { Pack } from '../../protocols/pack.ts';
import { defineCall, type Problem } from '../../session/open/call.ts';
import { readRecord } from '../../session/outcome/record.ts';
import { begin, pageEvents } from './begin.ts';
import { findMissingFeature, toContender, usualContenders } from './model/contenders.ts';
import { createProbes } from './model/differences.ts';
import { Meter, measureDecision, Proposals } from './model/meter.ts';
import { ReplayRecorder } from './model/replay.ts';
import type { ComparedRun, CompareResult, OnPaper, SettingDifference } from './model/result.ts';
import { createRow, type MeasuredScript } from './model/rows.ts';
import {
  type CompareScript,
  deltaMs,
  type Fitted,
  fitScript,
  paymentCount,
  type ScriptVariant,
  withInputs,
} from './model/script.ts';
import { lackWords } from './text/compare.ts';

export interface RunBudget {
  /** A longer run is given up. */
  readonly maxEvents: number;
  readonly replays: boolean;
  /** Further runs show how much each difference matters. */
  readonly probes: boolean;
  /** Divides the page's call into parts. */
  readonly pacer?: Pacer;
}

export type RunExtras = Pick<RunBudget, 'replays' | 'probes'>;

export const offer = { all: logPacks.map(toContender), usual: usualContenders(logPacks) };

export const service = ({ longCalls: pacer }: OpenSession) => ({
  offer: defineCall({ full: () => offer, local: 'same' }),
  run: defineCall({
    full: (id: string, script: CompareScript, wanted: RunExtras) =>
      compareProtocol(id, script, { ...wanted, maxEvents: pageEvents, pacer }),
    local: 'same',
  }),
  rows: defineCall({
    full: (replicas: number) => packs.map((pack) => createRow(pack, replicas)),
    local: 'same',
  }),
  measured: defineCall({ full: measureScript, local: 'same' }),
});

/** A script of the table, under any protocol. */
export async function measureScript(id: string, script: CompareScript): Promise<MeasuredScript | Problem> {
  if (packs.some(({ definition }) => definition.id === id && definition.spec?.values))
    return measureOneDecision(id, script);
  const result = await compareProtocol(id, script, { maxEvents: pageEvents, replays: false, probes: false });
  return 'lacks' in result ? { problem: lackWords(result) } : result;
}

async function measureOneDecision(id: string, script: CompareScript): Promise<MeasuredScript | Problem> {
  const events: TraceEvent[] = [];
  const source = withInputs(script, id);
  const run = await begin(source, pageEvents, (event) => events.push(event));
  if ('problem' in run) return run;
  const { engine, host } = run.assembly;
  await drive(engine, host, () => true);
  const measures = measureDecision(events, readRecord(run.assembly));
  const ending = classifyEnding(run.assembly, { isAnswered: measures.latency.value !== null });
  return { measures, ending, session: run.session };
}

export async function compareProtocol(
  id: string,
  script: CompareScript,
  effort: RunBudget,
): Promise<CompareResult | Problem> {
  const pack = packs.find(({ definition }) => definition.id === id);
  if (pack === undefined)
    return {
      problem: `expected a protocol (${offerIds(
        offer.all.map((known) => known.id),
        id,
      )}), found ${show(id)}`,
    };
  const named = { protocol: toContender(pack), script };
  const lacks = logPacks.includes(pack) ? findMissingFeature(pack, script) : 'log';
  if (lacks !== null) return { ...named, lacks };
  const run = await race(pack, script, {}, effort);
  if ('problem' in run) return run;
  const differences: SettingDifference[] = [];
  for (const [difference, otherScript, variant = {}] of createProbes(pack, script)) {
    const isProbed = otherScript && effort.probes && run.ending === 'answered';
    const other = isProbed ? await race(pack, otherScript, variant, { ...effort, replays: false }) : null;
    if (other && 'problem' in other) return other;
    const isKnown = other !== null && other.ending !== 'too-long';
    differences.push({ ...difference, ...(isKnown && { otherwise: other.measures.latency.value }) });
  }
  return { ...named, ...run, differences, paper: onPaper(pack, script) };
}

/** A first run without the fault shows whom the fault must strike, and what it costs. */
async function race(pack: Pack, script: CompareScript, variant: ScriptVariant, effort: RunBudget) {
  const fit = fitScript(script, pack, variant);
  const hasFault = script.fault !== 'none';
  const calm = await measure(pack, script, fit, null, { ...effort, replays: effort.replays && !hasFault });
  if ('problem' in calm) return calm;
  const victim = calm.proposals.carrier ?? 0;
  const struck = hasFault ? await measure(pack, script, fit, victim, effort) : calm;
  if ('problem' in struck) return struck;
  const { run, proposals } = struck;
  const lacksLie =
    script.fault === 'liar' && run.ending !== 'too-long' && !proposals.equivocators.has(victim);
  const baseline = hasFault ? calm.run.measures.latency.value : null;
  return { ...run, victim, lacksLie, baseline, remark: fit.remark };
}

async function measure(
  pack: Pack,
  script: CompareScript,
  fit: Fitted,
  victim: ReplicaId | null,
  effort: RunBudget,
) {
  const { replicas, fault, network } = script;
  const start = Math.round(1000 * fit.startMs);
  const meter = new Meter(pack.definition, paymentCount(script), fault === 'liar' ? victim : null);
  const proposals = new Proposals(pack.definition);
  const recorder = effort.replays ? new ReplayRecorder(pack.definition, replicas, start) : null;
  const run = await begin(fit.scenario(victim), effort.maxEvents, (event) => {
    effort.pacer?.countEvents(1);
    if (event.at < start) return;
    for (const observer of [meter, proposals, recorder]) observer?.observe(event);
  });
  if ('problem' in run) return run;
  const { engine } = run.assembly;
  const witness = ((victim ?? 0) + replicas - 1) % replicas;
  await driveInParts(run.assembly, effort.pacer, ({ kind }) => {
    if (kind === 'rest' && engine.state.now >= start)
      recorder?.see(engine.state.now, leaderAt(run.assembly, witness));
    return !meter.isAnswered;
  });
  const found = meter.measured(fault !== 'none');
  const replay = recorder?.replay(found.duration, 100 * deltaMs[network]) ?? null;
  return {
    run: { ...found, ending: classifyEnding(run.assembly, meter), session: run.session, replay },
    proposals,
  };
}

/** A call that the page has given up never returns from its pause. */
async function driveInParts(
  { engine, host }: Assembly,
  pacer: Pacer | undefined,
  shouldContinue: (turn: EngineTurn) => boolean,
): Promise<void> {
  let isCut = false;
  do {
    if (isCut) await pacer?.pause();
    isCut = false;
    await drive(engine, host, (turn) => {
      if (!shouldContinue(turn)) return false;
      isCut = pacer?.isDue === true;
      return !isCut;
    });
  } while (isCut);
}

function leaderAt({ manifest, host, plan }: Assembly, self: ReplicaId): ReplicaId | null {
  const { replicas, faults, options } = plan;
  const { leaders } = manifest.glyph(host.lastMemory(self).protocol, { replicas, faults, options, self });
  return leaders[0] ?? null;
}

function classifyEnding(
  { engine }: Assembly,
  { isAnswered }: Pick<Meter, 'isAnswered'>,
): ComparedRun['ending'] {
  if (engine.ended === 'violation') return 'broken';
  if (isAnswered) return 'answered';
  return engine.ended === 'time' || engine.ended === 'quiet' ? 'unanswered' : 'too-long';
}

function onPaper({ formulas }: Pack, { replicas }: CompareScript): OnPaper | null {
  if (formulas === undefined) return null;
  const { messages: formula, besides, delays, source, caveat, leaderChange } = formulas;
  const withClient = typeof delays === 'number' ? delays + 2 : delays;
  return {
    formula,
    messages: formulas.messagesAt(replicas),
    besides,
    delays: withClient,
    source,
    caveat,
    leaderChange,
  };
}
