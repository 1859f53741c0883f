/** What the closing caption tells of the record, as it stands at the playhead. */
import { type Assembly, assembleAgain } from '../../assembly/assemble.ts';
import { wholeSentence } from '../../core/text/names.ts';
import type { Frame } from '../frames/frame.ts';
import type { Outcome } from '../frames/outcome.ts';
import { takeTurn } from '../history/simulate-again.ts';
import type { PageRun } from '../run/page-run.ts';
import { type Aspect, listConsequences } from './model/aspects.ts';
import { nameRecord } from './read-outcome.ts';
import { readRecord } from './record.ts';
import { describeAspect } from './text/outcome.ts';

/** The caption has its own words for the answers, the decisions and the verdicts. */
const TOLD_OTHERWISE: readonly Aspect[] = ['harm', 'unanswered', 'invariant'];

export function withClosing(run: PageRun, frame: Frame): Frame {
  const outcome = nameRecord(run, readRecord(replayTo(run, frame.cursor), 'finished'));
  const aspects = listConsequences(outcome).filter(
    (aspect) => !TOLD_OTHERWISE.includes(aspect) && (aspect !== 'behind' || outcome.did === null),
  );
  const consequences = aspects.map((aspect) => ({
    aspect,
    text: describeConsequence(aspect, outcome),
  }));
  return { ...frame, closing: { consequences, next: outcome.next.kind } };
}

function describeConsequence(aspect: Aspect, outcome: Outcome): string {
  // The caption has its own words for what is wrong with the leader.
  if (aspect === 'next' && outcome.next.kind === 'needs-leader')
    return 'The next request needs a new leader.';
  return wholeSentence(describeAspect(aspect, outcome));
}

const replayers = new WeakMap<PageRun, Assembly>();

/** The run's own engine is usually ahead of the playhead, so another one goes there from a checkpoint. */
function replayTo(run: PageRun, cursor: number): Assembly {
  if (cursor === run.length) return run.assembly;
  const { scenario, interventions } = run.session;
  const replayer =
    replayers.get(run) ??
    assembleAgain(run.assembly, [...scenario.commands, ...interventions], () => undefined);
  replayers.set(run, replayer);
  const { engine, host } = replayer;
  const checkpoint = run.recording.checkpointBefore(cursor);
  if (engine.state.events > cursor || engine.state.events < checkpoint.cursor) {
    engine.restore(checkpoint.engine);
    host.restore(checkpoint.processes);
  }
  while (engine.state.events < cursor && engine.ended === null) takeTurn(replayer);
  return replayer;
}
