/** Turns a solver's claim into an answer. A "yes" counts only if a run of the real replicas confirms it. */

import { known } from '../../../assembly/on-demand/known.ts';
import { EDITION } from '../../../core/scenario/edition.ts';
import { limits } from '../../../core/scenario/limits.ts';
import type { Scenario } from '../../../core/scenario/types.ts';
import { validateScenario } from '../../../core/scenario/validate.ts';
import { SITUATION_RUN } from '../index.ts';
import { listOutcomes } from '../model/outcomes.ts';
import type { Situation, SituationAnswer, SituationForm, SituationRun } from '../model/situation.ts';
import { type Claim, ROUND_MS, type RunScript } from '../model/solver.ts';
import { Driver, ScriptFailure } from './driver.ts';
import { distinguishValues, nameRun } from './run-names.ts';
import { findBrokenFact, findBrokenOutcome } from './stated.ts';

const ARRIVAL = 'This is the state that the answer describes. The board shows what each replica holds.';

/** @param form given if the run must end in the situation itself, and does not go on from there */
export async function confirmClaim(
  situation: Situation,
  claim: Claim<unknown>,
  form?: SituationForm,
): Promise<SituationAnswer> {
  const { script, ...explanation } = { ...claim, reason: capitaliseNames(claim.reason) };
  try {
    if (script === undefined) throw new ScriptFailure('we found no run that leads here');
    return { ...explanation, run: await recordRun(situation, script, form) };
  } catch (error) {
    if (!(error instanceof ScriptFailure)) throw error;
    if (claim.answer !== 'yes') return explanation;
    const reason = `It looks possible, but our replicas could not confirm it (${error.message}).`;
    return { answer: 'unknown', headline: 'We could not tell.', reason };
  }
}

/** Plays the script, and then checks its claim in a fresh run of the recorded scenario. */
async function recordRun(
  situation: Situation,
  script: RunScript<unknown>,
  form: SituationForm | undefined,
): Promise<SituationRun> {
  const { protocol, rows, bugs } = situation;
  const setup = {
    version: 1,
    id: SITUATION_RUN,
    title: 'Your own situation',
    protocol: { id: protocol, replicas: rows.length, bugs, options: script.options },
    network: { delayMs: ROUND_MS },
    workload: { count: 0 },
    ...nameRun(situation, script.names),
    ...script.scenario,
  };
  const driver = await Driver.create(toScenario(setup));
  script.play(driver);
  if (form !== undefined) driver.sayAtEnd(ARRIVAL);
  const ms = Math.floor(driver.now / 1000) + 1;
  const scenario = toScenario({
    ...setup,
    commands: [...(setup.commands ?? []), ...driver.commands],
    captions: [...(setup.captions ?? []), ...driver.captions].slice(0, limits.captions),
    until: { ...setup.until, quiet: false, ms },
  });
  const replay = await Driver.create(scenario);
  replay.runUntil(ms * 1000);
  if (!script.confirm(replay)) throw new ScriptFailure('the run ended in another state');
  const broken = form && findBrokenFact(situation, form, script, replay);
  if (broken) throw new ScriptFailure(`the run and your table differ about ${broken}`);
  const past = replay.events.slice(0, driver.start || undefined);
  const outcome = findBrokenOutcome(listOutcomes(situation), past, scenario.workload.names);
  if (outcome) throw new ScriptFailure(`“${outcome.text}” does not hold in our run`);
  const shown = distinguishValues(scenario);
  const session = { version: 1, session: { scenario: shown, commands: [], edition: EDITION } } as const;
  return { label: script.label, session, from: driver.start, to: replay.events.length };
}

/** A name such as "replica 2" may begin a sentence. */
function capitaliseNames(text: string): string {
  return text.replace(/(?<=^|\. )[a-z](?=[a-z]{3,} \d)/g, (letter) => letter.toUpperCase());
}

function toScenario(source: unknown): Scenario {
  const checked = validateScenario(source, known);
  if (!checked.ok) throw new ScriptFailure(checked.problem);
  return checked.value;
}
