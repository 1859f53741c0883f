/**
 * Opens the table of "Try every lie" and its tiles with the page's calls, and reads the runs from their
 * traces.
 */
import { selectVariedChoice } from '../../../src/app/tools/every-lie/offer.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import type { TriedLie } from '../../../src/session/every-lie/model/groups.ts';
import { listLies } from '../../../src/session/every-lie/model/lies.ts';
import type { LiarChoice } from '../../../src/session/frames/liar-choice.ts';
import { good } from '../pages.ts';
import type { Truth } from '../summaries/truth.ts';
import type { Sandbox } from './sandbox.ts';

/** The choice for which the page offers the table, or shows it if `cover` is "lies". */
export function findTable(page: Sandbox, state = {}): LiarChoice | null {
  const shown = { offersChoices: true, beside: null, cover: null, choosing: { index: 0 } };
  return selectVariedChoice({ ...shown, ...page.now(), ...state });
}

export async function tryLies(page: Sandbox, choice: LiarChoice, picks?: readonly number[]) {
  const { answers } = listLies(choice, 1);
  const tried: TriedLie[] = [];
  for (const answer of picks?.map((index) => answers[index]) ?? answers)
    tried.push({ ...good(await page.engine.tryLie(page.now().frame.cursor, answer)), answer });
  return tried;
}

/** The open run with all its commands. */
export function readScenario(page: Sandbox): Scenario {
  const { scenario, seed, interventions } = page.session.run.session;
  return { ...scenario, seed, commands: [...scenario.commands, ...interventions] };
}

/** What honest replicas commit in the slot up to the first harm, by its names in the open run, sorted. */
export async function readWinners(page: Sandbox, { about }: LiarChoice, truth: Truth): Promise<string[]> {
  const end = truth.harms[0]?.event ?? Number.POSITIVE_INFINITY;
  const commits = truth.commits.filter(
    ({ event, slot }) => event <= end && (slot === about.slot || !truth.takesRequests),
  );
  const { run } = page.session;
  await run.extend(() => commits.every(({ event }) => event < run.length));
  const names = commits.map(({ digest }) => run.recording.log.values.letterAt(digest, run.length) ?? 'No-op');
  return [...new Set(names)].sort();
}
