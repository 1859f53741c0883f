/** Who has decided or delivered what, in a protocol with inputs. */
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { groupBy } from '../../../core/kernel/maps/group-by.ts';
import { endpointNames, formatCount, plural } from '../../../core/text/names.ts';
import type { Frame, ReplicaFrame } from '../frame.ts';
import type { InputTask } from '../task.ts';
import { listUndecided } from '../undecided.ts';

/** With more replicas than this, a sentence gives only their number. */
const NAMED = 4;

interface Decided {
  readonly id: ReplicaId;
  readonly value: string;
}

/** The decisions that a frame shows. It leaves out liars, and what a viewer cannot know. */
export function decisionWords(frame: Frame): string {
  const { replicas, task, viewer } = frame;
  const isKnown = ({ id, behaviour }: ReplicaFrame): boolean =>
    behaviour === 'honest' && id === (viewer ?? id);
  const decisions = replicas
    .filter(isKnown)
    .flatMap(({ id, decided }) => (decided === undefined ? [] : { id, value: decided }));
  if (decisions.length === 0 && viewer !== undefined) return `R${viewer} has not ${task?.did}`;
  const open = listUndecided(frame).filter(isKnown);
  return describeDecisions(
    decisions,
    open.map(({ id }) => id),
    task?.did ?? 'decided',
  );
}

/** "R1 delivered A; R2 and R3 have not" */
export function describeDecisions(
  decisions: readonly Decided[],
  open: readonly ReplicaId[],
  did: InputTask['did'],
): string {
  if (decisions.length === 0) return `no honest replica has ${did}`;
  const camps = [...groupBy(decisions, ({ value }) => value)];
  return [
    ...camps.map(([value, camp]) => `${formatReplicas(camp.map(({ id }) => id))} ${did} ${value}`),
    ...(open.length === 0 ? [] : [`${formatReplicas(open)} ${plural(open.length, 'has', 'have')} not`]),
  ].join('; ');
}

function formatReplicas(ids: readonly ReplicaId[]): string {
  return ids.length > NAMED ? formatCount(ids.length, 'replica') : endpointNames(ids);
}
