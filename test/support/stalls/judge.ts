/**
 * Judges the reason of a stall: every replica, count and cause that it names must be in the trace. What a
 * replica waits for is compared by the protocol's oracle. A claim about the future is tested by running on: a
 * certain stall must last, and one that is put down to chance must end.
 */
import { type Assembly, assemble } from '../../../src/assembly/assemble.ts';
import type { Endpoint, ReplicaId } from '../../../src/core/kernel/ids.ts';
import { hasReliableLinks, plainSpec } from '../../../src/core/kernel/spec.ts';
import type { TraceEvent } from '../../../src/core/kernel/trace.ts';
import type { Verdict } from '../../../src/core/kernel/verdicts/property.ts';
import type { Cause } from '../../../src/core/kernel/verdicts/stall.ts';
import { drive } from '../../../src/core/run/drive.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import type { Claims, Oracle } from '../explanations/oracle.ts';
import { follow, judgeReason, judgeWaiting } from '../explanations/replica.ts';
import { Witness } from '../explanations/witness.ts';
import { fixtures } from '../fixtures.ts';
import { pageSession } from '../pages.ts';
import { Facts } from './facts.ts';

export interface Judged {
  /** The verdicts of liveness that do not hold. Empty if the run has not stalled. */
  readonly verdicts: readonly Verdict[];
  /** The number of claims that were compared. */
  readonly claims: number;
  /** The claims that are false, each with the verdict's sentence. */
  readonly falsehoods: readonly string[];
}

/** In µs: how long a run goes on to test a claim about its future, and a time that covers one heartbeat. */
const [future, lately] = [30_000_000, 500_000];
/** A stall for which nothing is promised is judged after so long, because waiting adds nothing. */
const enough = 3_000_000;

/** @param alter changes a verdict before it is judged, for positive controls */
export async function judgeStall(scenario: Scenario, alter = (verdict: Verdict) => verdict): Promise<Judged> {
  const run = await Run.begin(scenario, alter);
  await run.toTheStall();
  const found = run.judged ?? run.judgeNow();
  const all: (readonly [Verdict, Claims])[] = [...found];
  for (const [verdict] of found) all.push([verdict, await judgeFuture(verdict, run)]);
  const claims = all.flatMap(([{ because }, told]) =>
    Object.entries(told).map((entry) => [...entry, because]),
  );
  return {
    verdicts: found.map(([verdict]) => verdict),
    claims: claims.length,
    falsehoods: claims.filter(([, isTrue]) => !isTrue).map(([claim, , because]) => `${claim}: ${because}`),
  };
}

class Run {
  assembly!: Assembly;
  /** Set at the first violation. */
  judged: readonly (readonly [Verdict, Claims])[] | null = null;
  readonly facts: Facts;
  readonly scenario: Scenario;
  private witnesses: readonly Witness[] = [];
  private oracles: readonly Oracle[] = [];
  private readonly alter: (verdict: Verdict) => Verdict;

  private constructor(scenario: Scenario, alter: Run['alter']) {
    this.scenario = scenario;
    this.alter = alter;
    this.facts = new Facts(scenario);
  }

  static async begin(scenario: Scenario, alter: Run['alter'] = (verdict) => verdict): Promise<Run> {
    const run = new Run(scenario, alter);
    const { rows, seed } = pageSession({ scenario, commands: [] });
    const source = { scenario, rows, seed, commands: scenario.commands, openEnded: true };
    run.assembly = await assemble(source, (event) => run.observe(event), { hashes: false });
    const { manifest, plan } = run.assembly;
    const { replicas, faults, options } = plan;
    run.witnesses = run.facts.replicas.map(
      (self) => new Witness(self, manifest, { replicas, faults, options }),
    );
    run.oracles = run.witnesses.map(fixtures[manifest.id].explanations.oracle);
    return run;
  }

  async toTheStall(): Promise<void> {
    const { engine, plan } = this.assembly;
    const lastCommand = plan.commands.at(-1)?.at ?? 0;
    await this.runTo(1000 * (this.scenario.until.ms ?? 30_000), () => {
      const waited = this.facts.now - lastCommand;
      return this.judged !== null || (waited > enough && !engine.state.monitor.isWaiting());
    });
  }

  async runTo(time: number, isDone: () => boolean): Promise<void> {
    const { engine, host } = this.assembly;
    await drive(engine, host, ({ kind }) => kind !== 'rest' || (engine.state.now < time && !isDone()));
  }

  judgeNow(): readonly (readonly [Verdict, Claims])[] {
    const all = this.assembly.engine.state.monitor.verdicts();
    return all
      .filter(isWait)
      .map(this.alter)
      .map((verdict) => [verdict, { ...judgeSentence(verdict, this), ...this.judgeData(verdict) }]);
  }

  private judgeData({ stall, because, verdict }: Verdict): Claims {
    const { replica = null, waiting = null, causes = [] } = stall ?? {};
    const isStuck =
      verdict === 'violated' || /fewer than|more than f|replicas lose messages|not tolerate/.test(because);
    const named = new Set(JSON.stringify(stall ?? {}).match(/\d+/g));
    const reason = because
      .split(/[.;] /)
      .filter((part) => !/has waited|ha(s|ve) not|not guaranteed|may be the leader/.test(part))
      .join();
    return Object.assign(
      {
        'the reason is data': stall !== undefined,
        'a cause is named, or said to be unknown': !isStuck || causes.length > 0 !== /No cause/.test(because),
        'its words name no other replica': (reason.match(/(?<=R)\d+/g) ?? []).every((id) => named.has(id)),
      },
      replica !== null && waiting && judgeWaiting(this.witnesses[replica], this.oracles[replica], waiting)[2],
      ...causes.map((cause, at) => prefixClaims(`${cause.kind} ${at}`, judgeCause(cause, this))),
    );
  }

  private observe(event: TraceEvent): void {
    this.facts.observe(event);
    if (this.judged !== null) return;
    if (event.kind === 'replica' && !this.facts.had('behave', event.replica)) {
      const [witness, oracle] = [this.witnesses[event.replica], this.oracles[event.replica]];
      // An oracle learns from the rules that are cited, too.
      follow(witness, oracle, event, (reason, moment) => judgeReason(witness, oracle, reason, moment));
    }
    if (event.kind === 'command' && event.refused === null && event.command.do === 'lose-disk')
      this.witnesses[event.command.replica].disk = new Map();
    const violation = this.assembly.engine.state.monitor.firstViolation();
    if (violation !== null) this.judged = isWait(violation) ? this.judgeNow() : [];
  }
}

/** A wrong decision violates a verdict of liveness too, but is no stall. */
function isWait({ kind, verdict, because }: Verdict): boolean {
  return kind === 'eventually' && verdict !== 'holds' && /waited|ha(s|ve) not/.test(because);
}

function prefixClaims(name: string, claims: Claims): Claims {
  return Object.fromEntries(Object.entries(claims).map(([claim, isTrue]) => [`${name}, ${claim}`, isTrue]));
}

/** The counts and the replicas in the first part of a verdict's sentence. */
function judgeSentence({ because }: Verdict, { facts, assembly }: Run): Claims {
  const count = (pattern: RegExp): number | null => {
    const found = pattern.exec(because);
    return found && Number(found[1]);
  };
  const having = (is: (id: ReplicaId) => boolean): number => facts.replicas.filter(is).length;
  const hasMissed = (id: ReplicaId) =>
    hasReliableLinks(assembly.manifest.spec ?? plainSpec) && facts.had('recover', id);
  const [needed, failed, lied] = [
    /fewer than (\d+) honest/,
    /(\d+) of the replicas failed/,
    /(\d+) of the \w+ lied/,
  ].map(count);
  const group = /although (.*) (?:was|were) up/.exec(because)?.[1]?.match(/\d+/g)?.map(Number);
  return {
    ...(needed !== null && { 'too few are connected': facts.maxConnected(['c0']) < needed }),
    ...(failed !== null && {
      'so many failed':
        failed === having((id) => !facts.isUp(id) || facts.had('behave', id) || hasMissed(id)),
    }),
    ...(lied !== null && { 'so many lied': lied === having((id) => facts.had('behave', id)) }),
    ...(group && { 'they are connected': facts.areConnected(group, ['c0']) }),
  };
}

function judgeCause(cause: Cause, { facts, assembly }: Run): Claims {
  const { world, sent, received, now } = facts;
  const all = (is: (id: ReplicaId) => boolean): Claims => ({
    'it is true of each': 'replicas' in cause && cause.replicas.length > 0 && cause.replicas.every(is),
  });
  const links = (is: (from: Endpoint, to: Endpoint) => boolean): Claims => ({
    'it is true of each':
      'from' in cause && cause.from.every((a) => cause.to.every((b) => a === b || is(a, b))),
  });
  const hears = (speaker: ReplicaId) => (id: ReplicaId) =>
    received.some(({ from, to, dueAt }) => from === speaker && to === id && dueAt > now - lately);
  switch (cause.kind) {
    case 'crashed':
    case 'paused':
      return all((id) => world.status.get(id) === cause.kind);
    case 'lied':
      return all((id) => facts.had('behave', id));
    case 'restarted':
      return all((id) => facts.isUp(id) && (facts.had('recover', id) || facts.had('resume', id)));
    case 'lost-disk':
      return all((id) => facts.had('lose-disk', id));
    case 'damaged':
      return all((id) => facts.had('corrupt', id));
    case 'cut':
      return links((from, to) => facts.isCut(from, to));
    case 'lossy':
      return links((from, to) => facts.isLossy(from, to) || facts.isCut(from, to));
    case 'dropped':
      return links((from, to) =>
        sent.some((envelope) => envelope.from === from && envelope.to === to && envelope.lost !== null),
      );
    case 'slow':
      return { 'that is the delay': assembly.plan.network.delay.max === cause.delay };
    case 'heartbeats':
      return {
        'the followers hear it': cause.followers.length > 0 && cause.followers.every(hears(cause.leader)),
        'the candidates do not': cause.candidates.every(
          (id) => facts.isUp(id) && facts.isCut(cause.leader, id),
        ),
        'no majority can answer': !facts.isAnsweredByMajority(cause.leader),
      };
    case 'candidate':
      return {
        'the followers hear it': cause.followers.length > 0 && cause.followers.every(hears(cause.candidate)),
        'no majority can answer': !facts.isAnsweredByMajority(cause.candidate),
      };
    case 'rotation':
      return {
        ...all(
          (id) =>
            !facts.isUp(id) ||
            facts.had('behave', id) ||
            facts.replicas.some((other) => facts.isCut(id, other) || facts.isCut(other, id)),
        ),
        'the order is too short': longestRun(facts, assembly, cause.replicas) <= cause.longest,
        'more are needed': cause.longest < cause.needs,
      };
    case 'fixed-timeouts':
    case 'unknown-lock':
      return all((id) => facts.isUp(id) && !facts.had('behave', id));
    case 'dropped-rule':
      return { 'it is planted': assembly.plan.bugs.includes(cause.bug) };
    case 'chance':
      return {};
  }
}

/** The most views in a row in which others than these have proposed since the last command. */
function longestRun({ sent, lastCommand }: Facts, { manifest }: Assembly, bad: readonly Endpoint[]): number {
  const [type] = fixtures[manifest.id].proposal;
  const views = new Set(
    sent
      .filter(({ message, sentAt }) => message.type === type && sentAt > lastCommand)
      .filter(({ message, from }) => 'replica' in message && message.replica === from && !bad.includes(from))
      .map(({ message }) => manifest.summary(message).view ?? 0),
  );
  const runFrom = (view: number): number => (views.has(view) ? 1 + runFrom(view + 1) : 0);
  return Math.max(0, ...[...views].map(runFrom));
}

async function judgeFuture({ property, because, stall }: Verdict, run: Run): Promise<Claims> {
  const { facts, scenario } = run;
  const isChance = because.includes('high probability');
  // What was on its way at the last command may still end the wait.
  const isCertain =
    facts.now > facts.lastCommand + 2 * lately &&
    stall?.causes.some(({ kind }) => ['heartbeats', 'candidate', 'rotation'].includes(kind));
  if (property !== 'progress' || !(isChance || isCertain)) return {};
  const isAnswered = () => facts.world.asking.size === 0;
  await run.runTo(facts.now + (isChance ? future : future / 3), isAnswered);
  if (!isChance) return { 'the stall lasts': !isAnswered() };
  const other = await Run.begin({ ...scenario, seed: scenario.seed + 1 });
  await other.runTo(facts.now, () => other.facts.timers.length >= 40);
  const { timers } = other.facts;
  return {
    'chance: another seed draws other timers': timers.some(
      (after, at) => after !== (facts.timers[at] ?? after),
    ),
    'chance: further draws end the stall': isAnswered(),
  };
}
