/** Runs one protocol under a steady load, for the page's workers and for the command line. */

import { logPacks, whyNoLog } from '../../../assembly/logs.ts';
import { drive } from '../../../core/run/drive.ts';
import { offerIds } from '../../../core/scenario/ids.ts';
import { show } from '../../../core/scenario/problem.ts';
import type { Problem } from '../../../session/open/call.ts';
import { begin } from '../begin.ts';
import { type Contender, toContender } from '../model/contenders.ts';
import { countAnswers, fitLoad, keepsOwnPace, type Load } from '../model/steady/load.ts';
import { LoadMeter } from '../model/steady/load-meter.ts';
import type { Failure, Point } from '../model/steady/point.ts';

export interface Offer {
  readonly all: readonly Contender[];
  readonly usual: readonly string[];
}

const loadable = logPacks.filter((pack) => !keepsOwnPace(pack));

export const offer: Offer = {
  all: loadable.map(toContender),
  usual: loadable.filter(({ underLoad }) => underLoad?.isFeatured).map(({ definition }) => definition.id),
};

/** @param maxEvents a longer run is given up */
export async function measureLoad(id: string, load: Load, maxEvents: number): Promise<Point | Problem> {
  const pack = loadable.find(({ definition }) => definition.id === id);
  if (pack === undefined) return { problem: explainRefusal(id) };
  const { title, cluster } = pack.definition;
  if (load.replicas < cluster.least)
    return { problem: `expected at least ${cluster.least} replicas for ${title}, found ${load.replicas}` };
  const { scenario, startMs } = fitLoad(pack, load);
  const meter = new LoadMeter(pack.definition, load, countAnswers(pack, load));
  const run = await begin(scenario, maxEvents, (event) => {
    if (event.at >= 1000 * startMs) meter.observe(event);
  });
  if ('problem' in run) return run;
  const { engine, host } = run.assembly;
  await drive(engine, host, () => !meter.isDone);
  const measured = meter.measured(classifyEnding(engine.ended));
  const { uneven, handicap } = pack.underLoad ?? {};
  return { ...measured, protocol: toContender(pack), load, uneven, handicap, session: run.session };
}

function explainRefusal(id: string): string {
  const known = offerIds(
    offer.all.map((contender) => contender.id),
    id,
  );
  const expected = `expected a protocol (${known}), found ${show(id)}`;
  return whyNoLog(id) === null ? `${expected}, whose pace is set by a clock or by chance` : expected;
}

function classifyEnding(ended: string | null): Failure {
  if (ended === 'violation') return 'broken';
  return ended === 'time' || ended === 'quiet' ? 'unsteady' : 'too-long';
}
