/** Tells of the committed payments that a new leader lacks, and why they may come back. */
import type { Digest } from '../../../core/kernel/ids.ts';
import { plural } from '../../../core/text/names.ts';
import type { Broken } from '../../frames/frame.ts';
import type { Fact } from '../../frames/narration.ts';
import { type Telling, valueNames } from './facts.ts';

interface Loss {
  readonly payments: readonly Digest[];
  /** Those that have been committed again since. */
  readonly returned: readonly Digest[];
}

/** Empty unless a payment is lost. The verdict names only the first missing entry, often an empty one. */
export function lostPaymentWords(broken: Broken, telling: Telling): string {
  const payments = findLoss(broken, telling)?.payments ?? [];
  if (payments.length === 0) return '';
  const { replica, term } = broken.template?.because ?? {};
  const names = valueNames(payments, telling);
  const lost = plural(payments.length, `payment ${names} was lost`, `payments ${names} were lost`);
  const them = plural(payments.length, 'it', 'them');
  return `The committed ${lost} when R${replica} won term ${term} without ${them}.`;
}

/**
 * Empty unless a lost payment has been committed again.
 * @param decision limits it to the payments that this fact is the first to decide again
 */
export function returnedPaymentWords(telling: Telling, decision?: Fact): string {
  const { broken } = telling.frame;
  const returned = (broken && findLoss(broken, telling, decision)?.returned) ?? [];
  if (returned.length === 0) return '';
  const names = valueNames(returned, telling);
  const why = plural(
    returned.length,
    'the client’s request too, and proposed it anew',
    'the clients’ requests too, and proposed them anew',
  );
  const payments = plural(returned.length, 'payment');
  return `The ${payments} ${names} came back only because the new leader had ${why}.`;
}

/** A log that lacks an entry also lacks all later ones. */
function findLoss(broken: Broken, { run, frame }: Telling, decision?: Fact): Loss | undefined {
  const { slot, term } = broken.template?.because ?? {};
  if (!broken.property.endsWith('/leader-completeness') || frame.viewer !== undefined) return undefined;
  const { work } = run.recording.log;
  const listPaid = (cursor: number) =>
    work
      .recentExecutions(cursor, frame.replicas.length)
      .flatMap(({ digest, commands, ...place }) =>
        digest && commands.length > 0 ? { digest, ...place } : [],
      );
  const lost = listPaid(broken.event).filter((paid) => paid.slot >= Number(slot));
  const payments = [...new Set(lost.map(({ digest }) => digest))];
  const again = listPaid(frame.cursor).filter(({ view = 0 }) => view >= Number(term));
  const returned = payments.filter((payment) => {
    const first = again.find(({ digest }) => digest === payment);
    return first !== undefined && (decision === undefined || first.cursor === decision.event + 1);
  });
  return { payments, returned };
}
