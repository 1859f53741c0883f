/**
 * Judges hand-ins of version 1 by the rules under which they were made. Their authors played in the sandbox,
 * with all its acts. So an act is refused only where it takes the place of the solution.
 */
import { findScenario } from '../../../../assembly/catalogue/catalogue.ts';
import { known } from '../../../../assembly/known.ts';
import { runScenario } from '../../../../assembly/run.ts';
import { workloadRows } from '../../../../assembly/workload.ts';
import { invariant } from '../../../../core/kernel/assert.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import { hiddenLiar } from '../../../../core/scenario/hidden.ts';
import { accept, type Checked, refuse, show } from '../../../../core/scenario/problem.ts';
import type { ScenarioCommand } from '../../../../core/scenario/types.ts';
import { checkCommands } from '../../../../core/scenario/validate.ts';
import type { RunReport } from '../../../../core/sim/report-types.ts';
import { failure, type Grade, type Judgement, UNPLAYED } from '../../../course/challenges/model/grade.ts';
import { findLiars } from '../../../course/challenges/service/deceit.ts';
import type { SandboxFile } from '../../../course/migrations/model/sandbox-hand-in.ts';

/** An attempt with the report of its complete run. */
interface PlayedAttempt {
  readonly seed: number;
  readonly commands: readonly ScenarioCommand[];
  readonly playedMs?: number;
  readonly report: RunReport;
}

interface Rules {
  readonly scenario: string;
  readonly liars: number;
  readonly crashes: number;
  readonly judge: (
    last: PlayedAttempt,
    all: readonly PlayedAttempt[],
    named: ReplicaId | undefined,
  ) => Judgement;
}

const RULES: ReadonlyMap<string, Rules> = new Map([
  ['stop-progress', { scenario: 'proving-ground', liars: 0, crashes: 2, judge: judgeStall }],
  ['name-the-liar', { scenario: 'hidden-liar', liars: 0, crashes: 0, judge: judgeConviction }],
  ['break-with-one', { scenario: 'proving-ground', liars: 1, crashes: 0, judge: triedThrice }],
  ['fork-with-two', { scenario: 'proving-ground', liars: 2, crashes: 0, judge: judgeFork }],
]);

/** @param id that of the challenge for which it is graded */
export async function gradeSandboxFile(file: SandboxFile, id: string): Promise<Checked<Grade>> {
  const { challenge, attempts } = file.handIn;
  if (challenge !== id) return accept({ ...UNPLAYED, ...failure(`it is of version 1, for ${challenge}`) });
  const judged = await judgeAttempts(file);
  const commands = attempts.flatMap((attempt) => attempt.commands);
  const course = commands.length === 0 ? '' : JSON.stringify(commands);
  return judged.ok ? accept({ ...UNPLAYED, ...judged.value, course }) : judged;
}

async function judgeAttempts({ handIn }: SandboxFile): Promise<Checked<Judgement>> {
  const rules = RULES.get(handIn.challenge);
  const scenario = rules && findScenario(rules.scenario, known);
  if (!rules || !scenario)
    return refuse(`expected the id of a challenge, found ${show(handIn.challenge)}, at /handIn/challenge`);
  const rows = workloadRows(scenario, null);
  invariant(rows.ok, 'expected the rows of a scenario of the catalogue');
  const tried: PlayedAttempt[] = [];
  for (const [at, attempt] of handIn.attempts.entries()) {
    const given = checkCommands(scenario, attempt.commands, known);
    if (!given.ok) return refuse(given.problem.replace('at /commands', `at /handIn/attempts/${at}/commands`));
    const commands = given.value;
    const played =
      rules.judge === judgeStall ? commands.filter((command) => !silencesClient(command)) : commands;
    const run = { ...scenario, seed: attempt.seed, commands: [...scenario.commands, ...played] };
    tried.push({ ...attempt, commands, report: await runScenario(run, rows.value, { hashes: false }) });
  }
  const broken = tried.map((attempt) => brokenRule(rules, attempt)).find((rule) => rule !== null);
  const last = tried.at(-1);
  if (broken !== undefined || last === undefined) return accept(failure(broken ?? 'no attempt was made'));
  // A contradiction is a proof as soon as it has arrived.
  const early = rules.judge === judgeConviction && last.playedMs !== 0 ? null : judgedTooEarly(last);
  return accept(early === null ? rules.judge(last, tried, handIn.predictions.liar) : failure(early));
}

/** The rule that an attempt breaks, in one sentence. Null if it breaks none. */
function brokenRule({ liars, crashes, judge }: Rules, { commands, report }: PlayedAttempt): string | null {
  const lying = findLiars(commands).length;
  if (lying > liars) return `at most ${liars} replicas may be faulty, found ${lying}`;
  const crashed = new Set(commands.flatMap((command) => (command.do === 'crash' ? command.replica : [])));
  if (crashed.size > crashes) return `at most ${crashes} replicas may crash, found ${crashed.size}`;
  const stopped = new Set([...crashed, ...pausedAtEnd(commands)]);
  if (judge === judgeStall && stopped.size > crashes)
    return `at most ${crashes} replicas may crash or stay paused, found ${stopped.size}`;
  return report.endedBecause === 'limit' ? 'the run was cut short by the limit on events' : null;
}

function pausedAtEnd(commands: readonly ScenarioCommand[]): ReadonlySet<ReplicaId> {
  const paused = new Set<ReplicaId>();
  for (const command of commands.toSorted((a, b) => a.atMs - b.atMs)) {
    if (command.do === 'pause') paused.add(command.replica);
    if (command.do === 'resume') paused.delete(command.replica);
  }
  return paused;
}

/** A client that nobody hears shows nothing about quorums. */
function silencesClient(command: ScenarioCommand): boolean {
  if ('message' in command) return String(command.message).includes('c');
  return 'from' in command && (typeof command.from === 'string' || typeof command.to === 'string');
}

/** The learner must play this much simulated time, or this share of a shorter run. */
const PLAYED_MS = 1_000;
const NEARLY_OVER = 0.9;

/** An attempt that was hardly played does not count, even if its run would reach the goal. */
function judgedTooEarly({ playedMs, report: { simulatedMs } }: PlayedAttempt): string | null {
  if (playedMs === undefined || playedMs >= Math.min(PLAYED_MS, simulatedMs * NEARLY_OVER)) return null;
  const enough = simulatedMs < PLAYED_MS ? 'to its end' : `for ${PLAYED_MS} ms`;
  return `the run was played up to ${playedMs} ms: play it ${enough}, then judge it again`;
}

function judgeFork({ report }: PlayedAttempt): Judgement {
  const verdict = report.verdicts.find(({ property }) => property === 'agreement');
  if (verdict?.verdict !== 'violated') return failure(`agreement is not violated: ${verdict?.because ?? ''}`);
  return { solved: true, because: `agreement is violated: ${verdict.because}` };
}

const TRIES = 3;

/** Counts different attempts in which a replica lied before the last decision. */
function triedThrice(_last: PlayedAttempt, all: readonly PlayedAttempt[]): Judgement {
  if (all.some((attempt) => judgeFork(attempt).solved))
    return failure('agreement was violated: report it, this should be impossible');
  const counted = all.filter((attempt) => liedInTime(attempt) && judgedTooEarly(attempt) === null);
  const made = new Set(counted.map(({ commands }) => JSON.stringify(commands))).size;
  if (made < TRIES) return failure(`${made} of ${TRIES} different tries with a liar were made`);
  return { solved: true, because: `${made} different tries with a liar, and agreement held in all` };
}

/**
 * A lie after the last decision has no effect, and silence misleads nobody. Hand-ins of the first release
 * lack `playedMs`, and are judged without the rule about time.
 */
function liedInTime({ commands, playedMs, report }: PlayedAttempt): boolean {
  const decided = report.commits.map(({ lastMs }) => lastMs);
  const last = playedMs === undefined || decided.length === 0 ? Infinity : Math.max(...decided);
  const inTime = commands.filter(
    (command) => command.atMs < last && !(command.do === 'behave' && command.as === 'silent'),
  );
  return findLiars(inTime).length > 0;
}

/** So close to the end of a run, a request could stay unanswered without any fault. */
const LATE_MS = 5_000;

function judgeStall({ commands, report: { verdicts, clients, simulatedMs } }: PlayedAttempt): Judgement {
  const unsafe = verdicts.find(({ kind, verdict }) => kind === 'always' && verdict === 'violated');
  if (unsafe !== undefined) return failure(`${unsafe.property} is violated: ${unsafe.because}`);
  const waiting = clients.submitted - clients.accepted;
  const without = commands.some(silencesClient) ? 'without the actions on the links of clients, ' : '';
  if (waiting === 0) return failure(`${without}every request was answered`);
  const requests = waiting === 1 ? '1 request stays' : `${waiting} requests stay`;
  const late = commands.find(({ do: done, atMs }) => done === 'submit' && atMs > simulatedMs - LATE_MS);
  if (late !== undefined)
    return failure(`a request is sent at ${late.atMs} ms, too late for an answer before the run ends`);
  return { solved: true, because: `${requests} unanswered, and every safety verdict holds` };
}

function judgeConviction(
  { seed, report }: PlayedAttempt,
  _all: readonly PlayedAttempt[],
  named: ReplicaId | undefined,
): Judgement {
  const liar = hiddenLiar(seed, report.n);
  const proof = report.accused.find(({ replica }) => replica === liar);
  if (named === undefined) return failure('no replica was named');
  if (named !== liar) return failure(`R${named} was named; no evidence convicts it`);
  if (proof === undefined) return failure('no correct replica holds evidence against the liar yet');
  const caveat = `version 1 cannot show that seed ${seed} and the answer are the student’s own`;
  return { solved: true, because: `R${liar} ${proof.because}; ${caveat}` };
}
