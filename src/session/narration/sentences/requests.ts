/** Tells a request that is ignored, held back or sent again, and a copy that changes nothing. */
import { inMs } from '../../../core/kernel/time-text.ts';
import { joinWithAnd } from '../../../core/text/names.ts';
import type { Frame } from '../../frames/frame.ts';
import type { Fact } from '../../frames/narration.ts';
import type { PageRun } from '../../run/page-run.ts';
import { styleOf } from '../replica-facts.ts';
import { about } from '../text/replicas.ts';

/** What these sentences need of the moment that is told. */
interface Moment {
  readonly run: PageRun;
  readonly frame: Frame;
  /** The cursor at which the current delivery began. */
  readonly start: number;
  readonly earlier: readonly Fact[];
}

/** A sentence names at most this many requests. */
const REQUESTS_NAMED = 2;

/** The facts of this delivery for which the given one stands. */
export function listJoined({ kind, who }: Fact, { earlier, start }: Moment): readonly Fact[] {
  return earlier.filter(
    (other) => other.kind === kind && other.event >= start && other.who.some((id) => who.includes(id)),
  );
}

/** "c0’s payment". A payment has no letter until it is proposed, so its payer names it. */
export function requestNames(facts: readonly Fact[], { frame }: Moment): string {
  const names = facts.flatMap(({ request }) => {
    if (request === undefined) return [];
    const latest = frame.clients.find(({ id }) => id === request.client)?.request;
    const isPayment = latest?.timestamp === request.timestamp && latest.operation?.row.kind === 'transfer';
    return `${request.client}’s ${isPayment ? 'payment' : 'request'}`;
  });
  const distinct = [...new Set(names)];
  return distinct.length > REQUESTS_NAMED ? `${distinct.length} requests` : joinWithAnd(distinct);
}

/** Why it matters, or why it changes nothing. Empty for any other fact. */
export function requestCause(fact: Fact, { run }: Moment): string {
  const { kind, who, message, because = {} } = fact;
  if (kind === 'ignored') return 'It sends no refusal, so nobody else can tell.';
  if (kind === 'held-back') return 'To the others, this looks like a slow network.';
  if (kind === 'retry' && because.after === 'executed')
    return 'The request has been executed, but the client cannot know that.';
  if (kind === 'retry' && because.after)
    return 'A client cannot tell a lost request from one that is kept waiting.';
  if (kind !== 'copy') return '';
  if (because.isAnswered)
    return about(who, '{It returns|They return} the stored reply, and {executes|execute} nothing.');
  if (message === undefined || message.type === 'REQUEST')
    return 'A replica recognises a request by its client and its number.';
  const { whyHarmless, hue = '' } = styleOf(run.assembly.manifest, message) ?? {};
  return (
    whyHarmless ?? (hue.startsWith('vote') ? 'A sender counts only once, however often it is heard.' : '')
  );
}

/** " until 320 ms", or nothing if the proposals are held back for different times. */
export function untilWords(facts: readonly Fact[]): string {
  const [until, other] = new Set(facts.map(({ because }) => Number(because?.until)));
  return until === undefined || other !== undefined ? '' : ` until ${inMs(until)}`;
}
