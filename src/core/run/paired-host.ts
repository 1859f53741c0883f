/**
 * The host of a run that the user watches. The workers execute each instant, and the simulator routes the
 * messages and timers that they return. The inline host runs the same inputs, to keep the states for
 * rewinding and to check the workers. A difference stops the run, which is then not reproducible (ADR 1).
 */
import { effectsDigest } from '../replica/effects-digest.ts';
import type { Control, ControlResult, Host, StepRequest } from '../sim/host.ts';
import type { InlineHost, InlineResult } from './inline-host.ts';
import { NotReproducible } from './not-reproducible.ts';
import type { ProcessOutcome } from './replica-process.ts';
import { isRouted, type WorkerOutcome } from './worker-calls.ts';
import type { WorkerHost } from './worker-host.ts';

export class PairedHost implements Host {
  private readonly inline: InlineHost;
  private readonly workers: WorkerHost;

  constructor(inline: InlineHost, workers: WorkerHost) {
    this.inline = inline;
    this.workers = workers;
  }

  async step(requests: readonly StepRequest[]): Promise<readonly InlineResult[]> {
    const executing = this.workers.step(requests);
    const followed = this.inline.step(requests);
    const executed = await executing;
    if (executed === null) return followed;
    return followed.map(({ replica, outcomes }, position) => ({
      replica,
      outcomes: outcomes.map((copy, input) => {
        const own = executed[position]?.[input];
        if (copy === null && own === null) return null;
        if (!copy || !own || !agree(copy, own)) throw NotReproducible.inWorker(replica, input, own?.digest);
        return withWorkersEffects(copy, own);
      }),
    }));
  }

  async control(control: Control): Promise<ControlResult> {
    const result = this.inline.control(control);
    // These change nothing that a step reads, and both sides would compute the same answer.
    if (control.do === 'alter' || control.do === 'say') return result;
    const saved = this.inline.mark()[control.replica];
    if (saved !== undefined && result.refused === null) await this.workers.control(control, saved);
    return result;
  }

  close(): void {
    this.workers.close();
  }
}

/** The routed effects are hashed as they arrived, so the trace hash covers what the channel carries. */
function agree(copy: ProcessOutcome, own: WorkerOutcome): boolean {
  if (copy.digest !== own.digest) return false;
  return effectsDigest(own.routed, []) === effectsDigest(copy.effects.filter(isRouted), []);
}

function withWorkersEffects(copy: ProcessOutcome, { routed }: WorkerOutcome): ProcessOutcome {
  if (routed.length === 0) return copy;
  let next = 0;
  const effects = copy.effects.map((effect) => (isRouted(effect) ? (routed[next++] ?? effect) : effect));
  return { ...copy, effects };
}
