/**
 * Finds out what a liar would say if all receivers were on one side of its lie. Its steps run again, and
 * nothing in the run changes. So an option is offered only if the real liar would really send it.
 */
import { isSameStatement, type Side, statementOf } from '../../core/kernel/choice.ts';
import type { ReplicaId, TimeUs } from '../../core/kernel/ids.ts';
import type { Message } from '../../core/kernel/message.ts';
import { addChoice } from '../../core/replica/behaviours/chosen.ts';
import { expandBroadcast } from '../../core/replica/behaviours/outgoing.ts';
import type { ReplicaState } from '../../core/replica/replica.ts';
import type { HostInput } from '../../core/sim/host.ts';
import type { PageRun } from '../run/page-run.ts';
import type { Spoken } from './statements.ts';

/** The first message of a statement for one receiver. */
export interface Told {
  readonly message: Message;
  readonly at: TimeUs;
  /** The liar's state after the step that sends it. */
  readonly state: ReplicaState;
}

export type Rehearsal = ReadonlyMap<ReplicaId, Told>;

interface TimedInput {
  readonly at: TimeUs;
  readonly input: Exclude<HostInput, { kind: 'recover' }>;
}

/**
 * @param side null for what the liar would say if the user had not chosen this statement
 * @param cursor the playhead, which is in the statement's instant
 */
export function rehearse(
  run: PageRun,
  cursor: number,
  spoken: Spoken,
  receivers: readonly ReplicaId[],
  side: Side | null,
): Rehearsal {
  const { liar, about, event } = spoken;
  const { host, manifest, plan } = run.assembly;
  const cluster = { self: liar, replicas: plan.replicas };
  const before = run.recording.stateAt(liar, event.index);
  const told = new Map<ReplicaId, Told>();
  if (!before?.behaviour) return told;
  const choices = (before.behaviour.choices ?? []).filter(
    (choice) => choice.at !== event.at || !isSameStatement(choice, about),
  );
  const unchosen = { ...before.behaviour, choices };
  const versions = side === null ? null : [{ to: receivers, side }];
  const lie = versions && addChoice(unchosen, { ...about, at: event.at, versions }, cluster);
  let state: ReplicaState = { ...before, behaviour: { ...unchosen, ...lie } };
  for (const { at, input } of listInputs(run, cursor, spoken)) {
    if (told.size === receivers.length) break;
    const outcome = host.rehearse(liar, state, at, input);
    state = outcome.state;
    for (const effect of outcome.effects) {
      if (effect.kind !== 'send' && effect.kind !== 'broadcast') continue;
      const { message } = effect;
      if (effect.resend || !isSameStatement(statementOf(manifest.summary(message)), about)) continue;
      for (const { to } of effect.kind === 'send' ? [effect] : expandBroadcast(effect, cluster))
        if (receivers.includes(to) && !told.has(to)) told.set(to, { message, at, state });
    }
  }
  return told;
}

/** The liar's inputs from the statement to the playhead, and then those that were already on their way. */
function listInputs({ recording }: PageRun, cursor: number, { liar, event }: Spoken): readonly TimedInput[] {
  const done = recording.slice(event.index, cursor).flatMap((step): readonly TimedInput[] => {
    if (step.kind !== 'replica' || step.replica !== liar || step.input.kind === 'recover') return [];
    if (step.input.kind !== 'message') return [{ at: step.at, input: step.input }];
    const { from, message } = step.input.envelope;
    return [{ at: step.at, input: { kind: 'message', from, message } }];
  });
  const coming = [...recording.pictureAt(cursor).flights.values()]
    .filter(({ to, sentAt, held }) => to === liar && sentAt <= event.at && !held)
    .sort((one, other) => one.dueAt - other.dueAt)
    .map(
      ({ dueAt, from, message }): TimedInput => ({ at: dueAt, input: { kind: 'message', from, message } }),
    );
  return [...done, ...coming];
}
