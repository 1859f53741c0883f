/** Finds the moments at which a liar decides whether to publish its secret chain, and decides them. */
import { statementOf } from '../../../../../core/kernel/choice.ts';
import type { ReplicaId, TimeUs } from '../../../../../core/kernel/ids.ts';
import type { ReplicaEvent } from '../../../../../core/kernel/trace.ts';
import { findNamedSides } from '../../../../../session/choices/named-sides.ts';
import { listWithheld } from '../../../../../session/choices/statements.ts';
import type { LiarChoice } from '../../../../../session/frames/liar-choice.ts';
import type { PageRun } from '../../../../../session/run/page-run.ts';
import { afterCommands, type RunPosition } from '../../../script/service/moves.ts';
import { type Decision, KEEP_SECRET, PUBLISH } from '../../model/race.ts';

export interface Moment {
  readonly run: PageRun;
  /** The liar's step. */
  readonly event: ReplicaEvent;
  /** The chain is kept secret from every receiver. */
  readonly choice: LiarChoice;
}

/** The first moment from this position on. Null if there is none until the given time. */
export async function findMoment({ run, cursor }: RunPosition, until: TimeUs): Promise<Moment | null> {
  for (let index = cursor; ; index++) {
    await run.extend(() => run.length > index);
    const event = run.recording.event(index);
    if (event === undefined || event.at > until) return null;
    if (event.kind !== 'replica') continue;
    const choice = readChoice(run, event);
    if (choice !== null) return { run, event, choice };
  }
}

/** True if the lie says that it has ended, so that no further moment can come. */
export function isRaceOver({ run, cursor }: RunPosition, liar: ReplicaId): boolean {
  const lie = run.recording.stateAt(liar, cursor)?.behaviour;
  return !lie || run.assembly.manifest.behaviours[lie.as]?.isUnfinished?.(lie.memory) === false;
}

function readChoice(run: PageRun, event: ReplicaEvent): LiarChoice | null {
  const [message] = listWithheld(event);
  const sides = message && findNamedSides(run, event, message);
  if (!sides) return null;
  const { replicas } = run.frame(event.index);
  const honest = replicas.filter(({ behaviour }) => behaviour === 'honest');
  return {
    ...sides,
    liar: event.replica,
    about: statementOf(run.assembly.manifest.summary(message)),
    receivers: honest.map(({ id }) => ({ replica: id, hears: KEEP_SECRET })),
  };
}

/** Runs the liar's instant again with a selection, as the sandbox does, and stops at its end. */
export function decide({ run, event, choice }: Moment, selection: Decision): Promise<RunPosition> {
  const versions = [PUBLISH, KEEP_SECRET].map((side) => ({
    side,
    to: choice.receivers.flatMap(({ replica }, index) => (selection[index] === side ? replica : [])),
  }));
  const command = {
    do: 'choose',
    replica: choice.liar,
    ...choice.about,
    versions: versions.filter(({ to }) => to.length > 0),
  };
  const cursor = run.recording.log.index.instantStart(event.index);
  return afterCommands({ run, cursor, now: event.at }, [command]);
}
