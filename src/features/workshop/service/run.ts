/** One run of a student's code in the engine. Beside the trace, it notes which line of the code did what. */
import { assemble } from '../../../assembly/assemble.ts';
import { RunRecorder } from '../../../assembly/custom/recorder.ts';
import type { ProtocolMistake } from '../../../assembly/custom/watch.ts';
import type { Effect } from '../../../core/kernel/effect.ts';
import type { Input } from '../../../core/kernel/input.ts';
import type { Message } from '../../../core/kernel/message.ts';
import type { Manifest, Protocol } from '../../../core/kernel/protocol.ts';
import type { TraceEvent } from '../../../core/kernel/trace.ts';
import type { SourceLine } from '../../../core/kernel/verdicts/source.ts';
import { inputAt } from '../../../core/kernel/verdicts/values.ts';
import { InlineHost } from '../../../core/run/inline-host.ts';
import type { Scenario } from '../../../core/scenario/types.ts';
import type { TableRun } from '../../../explore/explain/table/acts.ts';
import type { WorkshopStage } from '../model/stage.ts';
import { catchExceptions } from './exceptions.ts';

export interface StageRun {
  readonly events: TraceEvent[];
  readonly solves: WorkshopStage['solves'];
  /** By replica. */
  readonly inputs: readonly number[];
  readonly recorder: RunRecorder;
  /** By event: the view of its replica afterwards. */
  readonly views: number[];
  /** The line that sent each message, and the line of each decision and timer. */
  readonly lines: Map<Message | Effect, number | undefined>;
  readonly manifest: Manifest;
  readonly plan: TableRun['plan'];
  /** By the input of their step. */
  readonly exceptions: Map<Input | undefined, ProtocolMistake>;
  /** The exception with which the events end. */
  readonly thrown?: ProtocolMistake;
}

export async function openRun(scenario: Scenario) {
  const { seed, commands } = scenario;
  const source = { scenario, rows: [], seed, commands, openEnded: false };
  function onEvent(event: TraceEvent): void {
    run.events.push(event);
    if (event.kind === 'replica') run.recorder.observe(event);
    if (event.kind === 'replica')
      run.views[event.index] = manifest.view(host.lastMemory(event.replica).protocol);
  }
  const assembly = await assemble(source, onEvent, { hashes: false });
  const { manifest, plan, engine, planner } = assembly;
  const solves = manifest.spec?.solves === 'broadcast' ? 'broadcast' : 'decision';
  const inputs = Array.from({ length: plan.replicas }, (_, replica) => inputAt(plan.options, replica));
  const run: StageRun = {
    events: [],
    solves,
    recorder: new RunRecorder(),
    inputs,
    views: [],
    lines: new Map(),
    manifest,
    plan,
    exceptions: new Map(),
  };
  const caught = catchExceptions(withLines(manifest, run), (mistake, input) => {
    run.exceptions.set(input, mistake);
    return [];
  });
  const protocol = run.recorder.follow(caught, manifest.source);
  const host = new InlineHost({ ...assembly, manifest: { ...manifest, protocol } });
  return { run, engine, host, planner, manifest };
}

function withLines({ protocol, source }: Manifest, run: StageRun): Protocol<unknown> {
  const stacks = new WeakMap<Effect, () => readonly SourceLine[]>();
  const traced = source?.traced((effect, calls) => stacks.set(effect, calls)) ?? protocol;
  return {
    ...traced,
    step(state, input, ctx) {
      const step = traced.step(state, input, ctx);
      for (const effect of step.effects)
        if (effect.kind !== 'disarm')
          run.lines.set('message' in effect ? effect.message : effect, stacks.get(effect)?.()[0]?.line);
      return step;
    },
  };
}
