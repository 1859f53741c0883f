/**
 * Decides whether a challenge is solved, from the commands of the attempts and the reports of their runs. The
 * verdict in the hand-in does not count.
 */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { liarOf } from '../../../core/scenario/hidden.ts';
import type { ScenarioCommand } from '../../../core/scenario/types.ts';
import type { RunReport } from '../../../core/sim/report-types.ts';
import type { Attempt, Challenge, Predictions } from './types.ts';

/** `because` gives the reason in one sentence, also for a solved challenge. */
export interface Judgement {
  readonly solved: boolean;
  readonly because: string;
}

/** An attempt with the report of its complete run. */
export interface Tried extends Attempt {
  readonly report: RunReport;
}

export function judge(challenge: Challenge, tried: readonly Tried[], predictions: Predictions): Judgement {
  for (const attempt of tried) {
    const broken = brokenRule(challenge, attempt);
    if (broken !== null) return failed(broken);
  }
  const { goal } = challenge;
  const [last] = tried.slice(-1);
  if (last === undefined) return failed('no attempt was made');
  // A contradiction is a proof as soon as it has arrived.
  const early = goal.goal === 'name-liar' && last.playedMs !== 0 ? null : judgedTooEarly(last);
  if (early !== null) return failed(early);
  switch (goal.goal) {
    case 'violate':
      return violated(goal.property, last.report);
    case 'cannot-violate':
      return cannot(goal.property, goal.tries, tried);
    case 'stall':
      return stalled(last);
    case 'name-liar':
      return named(last, predictions.liar);
  }
}

/** The rule of the challenge that an attempt breaks, in one sentence. Null if it breaks none. */
function brokenRule(challenge: Challenge, { commands, report }: Tried): string | null {
  const liars = replicasIn(commands, isLie);
  if (liars.length > challenge.liars)
    return `at most ${challenge.liars} replicas may be faulty, found ${liars.length}`;
  const crashed = replicasIn(commands, (command) => command.do === 'crash');
  if (crashed.length > challenge.crashes)
    return `at most ${challenge.crashes} replicas may crash, found ${crashed.length}`;
  return report.endedBecause === 'limit' ? 'the run was cut short by the limit on events' : null;
}

/** The learner must play this much simulated time, or this share of a shorter run. */
export const PLAYED_MS = 1_000;
const NEARLY_OVER = 0.9;

/** An attempt that was hardly played does not count, even if its run would reach the goal. */
function judgedTooEarly({ playedMs, report: { simulatedMs } }: Tried): string | null {
  if (playedMs === undefined || playedMs >= Math.min(PLAYED_MS, simulatedMs * NEARLY_OVER)) return null;
  const enough = simulatedMs < PLAYED_MS ? 'to its end' : `for ${PLAYED_MS} ms`;
  return `the run was played up to ${playedMs} ms: play it ${enough}, then judge it again`;
}

function isLie(command: ScenarioCommand): boolean {
  if (command.do === 'behave') return command.as !== 'honest';
  return command.do === 'corrupt' || command.do === 'lose-disk';
}

/** The replicas that the wanted commands name, without duplicates. */
function replicasIn(
  commands: readonly ScenarioCommand[],
  wanted: (command: ScenarioCommand) => boolean,
): readonly ReplicaId[] {
  const replicas = commands.flatMap((one) => (wanted(one) && 'replica' in one ? [one.replica] : []));
  return [...new Set(replicas)];
}

function violated(property: string, report: RunReport): Judgement {
  const verdict = report.verdicts.find((one) => one.property === property);
  if (verdict?.verdict !== 'violated')
    return failed(`${property} is not violated: ${verdict?.because ?? ''}`);
  return { solved: true, because: `${property} is violated: ${verdict.because}` };
}

function cannot(property: string, tries: number, tried: readonly Tried[]): Judgement {
  const broken = tried.find(({ report }) => violated(property, report).solved);
  if (broken !== undefined) return failed(`${property} was violated: report it, this should be impossible`);
  const made = triesIn(tried);
  if (made < tries) return failed(`${made} of ${tries} different tries with a liar were made`);
  return { solved: true, because: `${made} different tries with a liar, and ${property} held in all` };
}

/** Counts different attempts in which a replica lied before the last decision. */
export function triesIn(tried: readonly Tried[]): number {
  const counted = tried.filter((one) => liedInTime(one) && judgedTooEarly(one) === null);
  return new Set(counted.map(({ commands }) => JSON.stringify(commands))).size;
}

/**
 * A lie after the last decision has no effect, so it does not count. If nothing was decided, every lie
 * counts. Hand-ins of the first release lack `playedMs` and are judged without this rule.
 */
function liedInTime({ commands, playedMs, report }: Tried): boolean {
  const decided = report.commits.map(({ lastMs }) => lastMs);
  const last = playedMs === undefined || decided.length === 0 ? Infinity : Math.max(...decided);
  return commands.some((command) => isLie(command) && !isSilence(command) && command.atMs < last);
}

/** A replica that says nothing cannot mislead anybody. */
function isSilence(command: ScenarioCommand): boolean {
  return command.do === 'behave' && command.as === 'silent';
}

/** So close to the end of a run, a request could stay unanswered without any fault. */
const LATE_MS = 5_000;

function stalled({ commands, report: { verdicts, clients, simulatedMs } }: Tried): Judgement {
  const unsafe = verdicts.find(({ kind, verdict }) => kind === 'always' && verdict === 'violated');
  if (unsafe !== undefined) return failed(`${unsafe.property} is violated: ${unsafe.because}`);
  const waiting = clients.submitted - clients.accepted;
  if (waiting === 0) return failed('every request was answered');
  const requests = waiting === 1 ? '1 request stays' : `${waiting} requests stay`;
  const late = commands.find(({ do: done, atMs }) => done === 'submit' && atMs > simulatedMs - LATE_MS);
  if (late !== undefined)
    return failed(`a request is sent at ${late.atMs} ms, too late for an answer before the run ends`);
  return { solved: true, because: `${requests} unanswered, and every safety verdict holds` };
}

function named({ seed, report }: Tried, named: ReplicaId | undefined): Judgement {
  const liar = liarOf(seed, report.n);
  const proof = report.accused.find(({ replica }) => replica === liar);
  if (named === undefined) return failed('no replica was named');
  if (named !== liar) return failed(`R${named} was named; no evidence convicts it`);
  if (proof === undefined) return failed('no correct replica holds evidence against the liar yet');
  return { solved: true, because: `R${liar} ${proof.because}` };
}

function failed(because: string): Judgement {
  return { solved: false, because };
}
