/** Runs a short scenario ahead, so that a lab can step through its commands and knows how it ends. */

import type { Problem } from '../../../session/open/call.ts';
import { PageRun } from '../../../session/run/page-run.ts';
import { readSession } from '../../../session/run/page-session.ts';
import type { SessionSource } from '../../../session/run/sources.ts';
import type { LabScenario } from '../model/day.ts';
import type { MarketPicture } from '../model/picture.ts';
import { wholeMarket } from './whole-market.ts';

export interface PlayedMarket {
  readonly source: SessionSource;
  /** The ledger of R0 after each command that the lab shows, with the cursor of that moment. */
  readonly steps: readonly { readonly cursor: number; readonly market: MarketPicture }[];
}

/** A scenario of a lab needs a few hundred events. */
export const maxEvents = 20_000;

/** @param skipped this many commands at the start are not shown */
export async function playScenario(value: LabScenario, skipped = 0): Promise<PlayedMarket | Problem> {
  const source = { kind: 'json', value: { ...value, protocol: { id: 'pbft', replicas: 4 } } } as const;
  const session = readSession(source);
  if ('problem' in session) return session;
  const run = await PageRun.begin(session, null, null);
  const { work } = run.recording.log;
  const executed = () => work.executions.slice().filter(({ replica }) => replica === 0);
  await run.extend(() => run.length > maxEvents || executed().length >= session.rows.length);
  const steps = executed()
    .slice(skipped)
    .flatMap(({ cursor }) => {
      const market = wholeMarket(run, cursor, 0, null);
      return market === null ? [] : [{ cursor, market }];
    });
  return { source, steps };
}
