/** What a replica that is behind is sent, and why it can believe that. */
import type { Reason, VoteCount } from '../../../core/kernel/shown/reason.ts';
import type { Envelope } from '../../../core/kernel/trace.ts';
import { hasChangedRules } from '../../../core/run/changed-thresholds.ts';
import { formatCount } from '../../../core/text/names.ts';
import type { Fact } from '../../frames/narration.ts';
import type { PageRun } from '../../run/page-run.ts';
import { listSupplies } from '../supply-facts.ts';
import { recordedReasons } from './recorded.ts';

/** The gap between the two logs, and the votes that prove the first of the missing values. */
export function supplyReason(fact: Fact, run: PageRun): Reason {
  const { who, others, because = {} } = fact;
  const proof = findProof(fact, run);
  const sent = proof ? [{ ...proof, label: `Sent to R${others}: ${proof.label}` }] : [];
  const progress = (replica: string, slot: unknown) => ({
    label: `${replica} has executed`,
    text: slot === 0 ? 'nothing' : `slot ${slot}`,
  });
  const [left, right] = [progress(`R${others}`, because.has), progress(`R${who}`, because.needs)];
  return {
    parts: [{ form: 'comparison', left, relation: '<', right }, ...sent],
    outcome: proof ? `sends R${others} these votes as proof` : `sends R${others} what it lacks`,
  };
}

/** "3 RELAY messages" */
export function suppliesWords(fact: Fact, run: PageRun): string {
  const types = suppliesOf(fact, run).map(({ message }) => message.type);
  const name = new Set(types).size === 1 ? `${types[0]} message` : 'message';
  return types.length === 1 ? `one ${name}` : formatCount(types.length, name);
}

/** Empty if the receiver checks no votes although others may lie. */
export function supplyCause(fact: Fact, run: PageRun): string {
  const [sender, receiver] = [`R${fact.who}`, `R${fact.others}`];
  const { cluster, title } = run.assembly.manifest;
  if (cluster.work)
    return hasChangedRules(run.assembly)
      ? ''
      : `${receiver} need not trust ${sender}: it checks the proof of work of each block.`;
  if (findProof(fact, run))
    return `${receiver} need not trust ${sender}: it gets the votes of a quorum, and checks them itself.`;
  return cluster.model === 'crash'
    ? `${receiver} takes ${sender}’s word for it, because ${title} assumes that no replica lies.`
    : '';
}

function suppliesOf({ event: index, others: [to] = [] }: Fact, run: PageRun): readonly Envelope[] {
  const event = run.recording.glance(index);
  return event?.kind === 'replica' && to !== undefined ? listSupplies(run, event, to) : [];
}

/** The quorum that the receiver will find in the first message. Its step is pure, so it is tried ahead. */
function findProof(fact: Fact, run: PageRun): VoteCount | undefined {
  const event = run.recording.glance(fact.event);
  const [envelope] = suppliesOf(fact, run);
  if (event?.kind !== 'replica' || typeof envelope?.to !== 'number') return undefined;
  return recordedReasons(run, { ...event, replica: envelope.to, input: { kind: 'message', envelope } })
    .flatMap((reason) => reason?.parts ?? [])
    .find((part) => part.form === 'count');
}
