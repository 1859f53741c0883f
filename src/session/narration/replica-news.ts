/** Finds one replica's own part in the caption, which joins the facts of replicas that did the same. */
import type { ReplicaId } from '../../core/kernel/ids.ts';
import type { Frame } from '../frames/frame.ts';
import type { Fact } from '../frames/narration.ts';
import type { PageRun } from '../run/page-run.ts';
import { deliveryEnd } from './deliveries.ts';
import { createTelling, narrate } from './narrate.ts';

export interface ReplicaNews {
  /** Its own fact behind the first sentence that names it. */
  readonly told: Fact | undefined;
  /** Its latest fact that is more than routine, told or not. */
  readonly latest: Fact | undefined;
  /** True where Deliver stops. A local view does not know that. */
  readonly isDelivered: boolean;
}

export function findReplicaNews(run: PageRun, frame: Frame, replica: ReplicaId): ReplicaNews {
  const { start, earlier } = createTelling(run, frame);
  const caption = narrate(run, frame).facts;
  const { cursor, viewer } = frame;
  const own = earlier.filter(
    ({ event, who }) => who.includes(replica) && run.recording.log.index.isAt(event, replica),
  );
  const current = own.filter(({ event }) => event >= start);
  const [told] = caption
    .filter(({ who }) => who.includes(replica))
    .flatMap((joined) => current.find((fact) => isPartOf(fact, joined)) ?? []);
  return {
    told,
    latest: own.findLast(({ weight }) => weight !== 'minor' && weight !== 'routine'),
    isDelivered: viewer === undefined && deliveryEnd(run, cursor - 1, cursor) === cursor,
  };
}

function isPartOf(fact: Fact, joined: Fact): boolean {
  return (
    fact.kind === joined.kind &&
    fact.code === joined.code &&
    fact.slot === joined.slot &&
    fact.message?.type === joined.message?.type
  );
}
