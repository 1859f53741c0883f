/** Reads from a run which option each replica is about to hear from a liar. */
import { isSameStatement, type Statement, statementOf } from '../../../../core/kernel/choice.ts';
import type { Digest, ReplicaId } from '../../../../core/kernel/ids.ts';
import type { Message } from '../../../../core/kernel/message.ts';
import { optionLabels } from '../../../../session/choices/text/options.ts';
import { describeValue } from '../../../../session/choices/values.ts';
import type { ChoiceOption } from '../../../../session/frames/liar-choice.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';

/** One message to one receiver, with the names that its run gives to its value. */
export interface Heard extends Pick<ChoiceOption, 'value' | 'label'> {
  readonly to: ReplicaId;
  readonly about: Statement;
  /** The values in its certificates. */
  readonly carried: readonly Digest[];
  readonly letter: string | undefined;
  readonly payment: string | undefined;
}

interface Position {
  readonly run: PageRun;
  readonly cursor: number;
}

/** By default, a liar's next statement is looked for in this many events for each replica. */
const EVENTS_PER_REPLICA = 150;

/** In the order of their arrival. */
export function hearInFlight({ run, cursor }: Position, liar: ReplicaId): readonly Heard[] {
  return [...run.recording.pictureAt(cursor).flights.values()]
    .sort((one, other) => one.dueAt - other.dueAt)
    .flatMap(({ from, to, message }) =>
      from === liar && typeof to === 'number' ? read(run, to, message) : [],
    );
}

/** The liar's first coming message that passes the test. Null if it sends none before the cursor `end`. */
export async function hearNext(
  start: Position,
  liar: ReplicaId,
  test: (heard: Heard) => boolean,
  end?: number,
): Promise<Heard | null> {
  for await (const heard of simulateSending(start, liar, end)) if (test(heard)) return heard;
  return null;
}

/** The first coming message of this statement for each receiver. */
export async function hearStatement(
  start: Position,
  liar: ReplicaId,
  about: Statement,
): Promise<readonly Heard[]> {
  const all: Heard[] = [];
  for await (const heard of simulateSending(start, liar)) {
    if (isSameStatement(heard.about, about) && !all.some(({ to }) => to === heard.to)) all.push(heard);
    if (all.length === start.run.assembly.plan.replicas - 1) break;
  }
  return all;
}

/** The liar's coming messages to other replicas, without routine ones. */
async function* simulateSending(
  { run, cursor }: Position,
  liar: ReplicaId,
  end = cursor + EVENTS_PER_REPLICA * run.assembly.plan.replicas,
): AsyncGenerator<Heard> {
  for (let index = cursor; index < end; index++) {
    await run.extend(() => run.length > index);
    const event = run.recording.event(index);
    if (event === undefined) return;
    for (const { from, to, resend, message } of event.sent) {
      if (from !== liar || typeof to !== 'number' || to === liar) continue;
      if (!resend && !run.assembly.manifest.idleTypes.includes(message.type)) yield read(run, to, message);
    }
  }
}

function read(run: PageRun, to: ReplicaId, message: Message): Heard {
  const { manifest, application } = run.assembly;
  const summary = manifest.summary(message);
  const { value, label = value === null ? optionLabels.empty : undefined } = describeValue(run, message);
  const [named] = run.recording.log.values.keyOf(value ? [value] : [], run.length, application.readOperation);
  const names = { letter: named?.letter, payment: named?.words ?? undefined, ...(label && { label }) };
  return { to, about: statementOf(summary), value, carried: summary.carried ?? [], ...names };
}
