/**
 * Runs a scenario and compares its explanations with its trace: each rule and refusal, what each replica
 * waits for after each change, and now and then the verdicts. Replicas that have lied are left out, because
 * they do not send what their rules say.
 */

import { type Assembly, assemble } from '../../../src/assembly/assemble.ts';
import { workloadRows } from '../../../src/assembly/workload.ts';
import type { ClientId, ReplicaId } from '../../../src/core/kernel/ids.ts';
import type { Goal } from '../../../src/core/kernel/protocol.ts';
import type { Waiting } from '../../../src/core/kernel/shown/waiting.ts';
import type { ReplicaEvent, TraceEvent } from '../../../src/core/kernel/trace.ts';
import type { ReplicaState } from '../../../src/core/replica/replica.ts';
import { drive } from '../../../src/core/run/drive.ts';
import { createExplainer } from '../../../src/core/run/stall/explain.ts';
import type { Scenario } from '../../../src/core/scenario/types.ts';
import { replicaWaits } from '../../../src/core/text/waiting.ts';
import { versionAfter } from '../../../src/session/history/versions.ts';
import { fixtures } from '../fixtures.ts';
import type { Oracle } from './oracle.ts';
import { follow, judgeReason, judgeWaiting, type Reason } from './replica.ts';
import { type Judged, judgeVerdict, type Seen } from './verdicts.ts';
import { Witness } from './witness.ts';
import { World } from './world.ts';

export interface Checked {
  readonly assembly: Assembly;
  /** How often each form of explanation was compared. */
  readonly forms: Map<string, number>;
  /** By form and claim: the first explanation of which the claim is false. */
  readonly falsehoods: Map<string, string>;
}

/** Positive controls change explanations before they are judged. */
export interface Alterations {
  waiting?(waiting: Waiting, replica: ReplicaId): Waiting;
  reason?(reason: Reason): Reason;
}

/** Events between two looks at the waits for goals, and between two looks at the whole cluster. */
const [goalsEvery, clusterEvery] = [11, 199];
/** The first events get more looks, so that short runs have some too. */
const [early, earlyEvery] = [120, 11];

export async function checkExplanations(scenario: Scenario, altered: Alterations = {}): Promise<Checked> {
  const rows = workloadRows(scenario, null);
  if (!rows.ok) throw new Error(rows.problem);
  const source = {
    scenario,
    rows: rows.value,
    seed: scenario.seed,
    commands: scenario.commands,
    openEnded: false,
  };
  const assembly = await assemble(source, (event) => checker.observe(event), {
    keepsVersions: true,
    hashes: false,
  });
  const checker: Checker = new Checker(assembly, altered);
  await drive(assembly.engine, assembly.host, () => true);
  checker.lookAtCluster();
  return checker;
}

class Checker implements Checked {
  readonly forms = new Map<string, number>();
  readonly falsehoods = new Map<string, string>();
  readonly assembly: Assembly;
  private readonly altered: Alterations;
  private readonly seen: Seen & { readonly decided: readonly Map<number, (string | null)[]>[] };
  private readonly oracles: readonly Oracle[];
  private readonly states: (ReplicaState | null)[];
  private lastEvent = 0;

  constructor(assembly: Assembly, altered: Alterations) {
    const { manifest, plan, host } = assembly;
    const { replicas, faults, options } = plan;
    const witnesses = Array.from(
      { length: replicas },
      (_, self) => new Witness(self, manifest, { replicas, faults, options }),
    );
    const cuts = plan.network.links.flatMap(({ from, to, cut }) => (cut ? [[from, to] as const] : []));
    this.assembly = assembly;
    this.altered = altered;
    this.seen = { world: new World(cuts), manifest, witnesses, decided: witnesses.map(() => new Map()) };
    this.oracles = witnesses.map(fixtures[manifest.id].explanations.oracle);
    this.states = witnesses.map(({ self }) => host.memory(self));
  }

  observe(event: TraceEvent): void {
    const version = versionAfter(event, this.assembly.host);
    const isChanged = version !== null && version.state?.protocol !== this.states[version.replica]?.protocol;
    if (version !== null) this.states[version.replica] = version.state;
    this.lastEvent = event.index;
    this.seen.world.observe(event);
    if (event.kind === 'replica') this.lookAtReplica(event, isChanged);
    if (event.kind === 'command' && event.refused === null && event.command.do === 'lose-disk')
      (this.seen.witnesses[event.command.replica] as Witness).disk = new Map();
    if (event.kind !== 'command' && event.index % (event.index < early ? earlyEvery : clusterEvery) === 0)
      this.lookAtCluster();
  }

  lookAtCluster(): void {
    const { assembly, seen } = this;
    const waitsOf = (replica: ReplicaId, client: ClientId) => {
      const waiting = this.waitingOf(replica, {
        client,
        timestamp: seen.world.asking.get(client)?.timestamp ?? 0,
      });
      return waiting && replicaWaits(replica, waiting);
    };
    for (const verdict of assembly.engine.state.monitor.verdicts(
      createExplainer(assembly, (id) => this.states[id] ?? null),
    ))
      if (verdict.verdict !== 'holds')
        this.note([
          `verdict: ${verdict.property} ${verdict.verdict}`,
          verdict,
          judgeVerdict(verdict, seen, waitsOf),
        ]);
  }

  private lookAtReplica(event: ReplicaEvent, isChanged: boolean): void {
    const { replica, effects, index } = event;
    const { world, witnesses, decided } = this.seen;
    const [witness, oracle] = [witnesses[replica] as Witness, this.oracles[replica] as Oracle];
    for (const effect of effects)
      if (effect.kind === 'commit')
        decided[replica]?.set(effect.slot, [...(decided[replica].get(effect.slot) ?? []), effect.digest]);
    if (world.lies.has(replica)) return;
    follow(witness, oracle, event, (reason, moment) => {
      this.note(judgeReason(witness, oracle, this.altered.reason?.(reason) ?? reason, moment), replica);
    });
    if (!isChanged && index % goalsEvery > 0) return;
    const requests = [...world.asking].map(([client, { timestamp }]) => ({ client, timestamp }));
    for (const goal of index % goalsEvery === 0
      ? [undefined, 'catch-up' as const, ...requests]
      : [undefined]) {
      const waiting = this.waitingOf(replica, goal);
      if (waiting === null) continue;
      this.note(judgeWaiting(witness, oracle, this.altered.waiting?.(waiting, replica) ?? waiting), replica);
      if (goal !== undefined) this.note(['waits for a goal', goal, {}]);
    }
  }

  private waitingOf(self: ReplicaId, goal?: Goal): Waiting | null {
    const { manifest, config } = this.seen.witnesses[self] as Witness;
    const state = this.states[self];
    return state ? manifest.waitingFor(state.protocol, { ...config, self }, goal) : null;
  }

  private note([form, data, claims]: Judged, replica?: ReplicaId): void {
    this.forms.set(form, (this.forms.get(form) ?? 0) + 1);
    for (const claim in claims) {
      if (claims[claim] || this.falsehoods.has(`${form}: ${claim}`)) continue;
      const where = `event ${this.lastEvent}${replica === undefined ? '' : `, R${replica}`}`;
      this.falsehoods.set(`${form}: ${claim}`, `${where}: ${JSON.stringify(data)}`);
    }
  }
}
