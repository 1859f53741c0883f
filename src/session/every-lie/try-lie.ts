/**
 * Plays one answer to a liar's choice to its end, with the commands that `choose` would add. It is measured
 * against the run in which the liars stop lying instead.
 */
import type { Slot, TimeUs } from '../../core/kernel/ids.ts';
import type { Intervention } from '../branches/intervention.ts';
import { listControlled } from '../choices/control.ts';
import { insertCommands } from '../choices/insert.ts';
import type { OpenChoice } from '../choices/open-choices.ts';
import { planAnswer } from '../choices/service.ts';
import { optionLabels } from '../choices/text/options.ts';
import { type ChoiceAnswer, isSide } from '../frames/liar-choice.ts';
import { listDecided, type Outcome, type RequestOutcome } from '../frames/outcome.ts';
import type { OpenSession } from '../open/open-session.ts';
import { playToEnd } from '../outcome/play-to-end.ts';
import { readOutcome } from '../outcome/read-outcome.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Problem } from '../run/problem.ts';
import { chooseGroup, type LieResult } from './model/groups.ts';
import { lieLimits } from './model/limits.ts';
import { tableNotes } from './text/table.ts';

export async function tryLie(
  session: OpenSession,
  cursor: number,
  answer: ChoiceAnswer,
): Promise<LieResult | Problem> {
  const plan = planAnswer(session.run, cursor, answer);
  if ('problem' in plan) return plan;
  const honest = await playHonestly(session, cursor, plan.before);
  if ('problem' in honest) return honest;
  const played = await playWith(session, cursor, plan.before, plan.parts);
  if ('problem' in played) return played;

  const { run, outcome } = played;
  const { slot = 0 } = answer.about;
  const isContested = createContestedTest(run, plan.answered, slot);
  const first = findFirstAnswer(outcome.requests.filter(isContested));
  const usual = findFirstAnswer(honest.requests.filter(isContested));
  const slack = lieLimits.slackInDelays * run.assembly.plan.network.delay.max;
  const isLate = usual !== undefined && (first === undefined || first.at > usual.at + slack);
  return {
    outcome,
    winners: outcome.did === null ? nameWinners(run, outcome, slot) : listDecided(outcome),
    wait: first?.wait ?? null,
    isLate,
    group: chooseGroup(outcome, honest, isLate),
  };
}

/** @param before the open choice before which the parts go */
async function playWith(
  session: OpenSession,
  cursor: number,
  before: OpenChoice,
  parts: readonly Intervention[],
): Promise<{ readonly run: PageRun; readonly outcome: Outcome } | Problem> {
  const { run } = session;
  const { index } = before.spoken.event;
  const changed = await insertCommands(run, cursor, index, parts);
  if ('problem' in changed) return changed;
  const start = run.recording.log.index.instantStart(index);
  const played = await playToEnd(session, changed.session, { run, cursor: start });
  return { run: played.run, outcome: readOutcome(played) };
}

/** All lies of a table are measured against the same run, so it is played once. */
const lastHonest = new WeakMap<PageRun, { readonly cursor: number; readonly outcome: Outcome }>();

async function playHonestly(
  session: OpenSession,
  cursor: number,
  before: OpenChoice,
): Promise<Outcome | Problem> {
  const { run } = session;
  const known = lastHonest.get(run);
  if (known?.cursor === cursor) return known.outcome;
  const stops = [...listControlled(run, cursor)].map((replica) => ({ do: 'behave', replica, as: 'honest' }));
  const played = await playWith(session, cursor, before, stops);
  if ('problem' in played) return played;
  const { outcome } = played;
  if (outcome.ending === 'limit') return { problem: tableNotes.tooLong };
  lastHonest.set(run, { cursor, outcome });
  return outcome;
}

/** A liar may propose a payment of an earlier slot again. Its answer says nothing about this slot. */
function createContestedTest(
  run: PageRun,
  { options }: OpenChoice,
  slot: Slot,
): (request: RequestOutcome) => boolean {
  const { names } = run.recording.log.values;
  const proposed = options
    .filter(isSide)
    .flatMap(({ value, request }) => (value && names.find(value)?.requests) || (request ?? []));
  return (request) =>
    (request.slot ?? slot) >= slot &&
    proposed.some(({ client, timestamp }) => request.client === client && request.timestamp === timestamp);
}

function findFirstAnswer(
  requests: readonly RequestOutcome[],
): { readonly at: TimeUs; readonly wait: TimeUs } | undefined {
  const answers = requests.flatMap(({ sentAt, wait }) =>
    sentAt === null || wait === null ? [] : { at: sentAt + wait, wait },
  );
  return answers.sort((one, other) => one.at - other.at)[0];
}

function nameWinners(run: PageRun, { replicas }: Outcome, slot: Slot): readonly string[] {
  const { world } = run.assembly.engine.state.monitor;
  const winners = new Set<string>();
  for (const { id } of replicas.filter(({ isHonest }) => isHonest)) {
    let entry = world.decidedLog(id);
    while (entry !== null && entry.slot > slot) entry = entry.previous;
    if (entry?.slot !== slot) continue;
    const letter = entry.digest && run.recording.log.values.letterAt(entry.digest, run.length);
    winners.add(letter ?? optionLabels.noOp);
  }
  return [...winners];
}
