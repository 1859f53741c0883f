/** The causes of a stall, in sentences. */

import type { Endpoint } from '../kernel/ids.ts';
import { inMs } from '../kernel/time-text.ts';
import type {
  BadLinks,
  BlockingLocks,
  Cause,
  FaultyReplicas,
  LastingLeader,
} from '../kernel/verdicts/stall.ts';
import { relayClause } from './faults.ts';
import { endpointName, joinWithAnd, plural, sentenceCase } from './names.ts';
import { ruleClause } from './standing-rules.ts';
import { describeThreshold } from './thresholds.ts';

/** The sentences name this many ends in a list, and this many bundles of links. The data has them all. */
const named = { ends: 8, bundles: 3 } as const;

type Fault = FaultyReplicas['kind'] | 'damaged-disk' | 'wrong-reply';

const FAULTS: Readonly<Record<Fault, readonly [string, string]>> = {
  crashed: ['is down', 'are down'],
  paused: ['is paused', 'are paused'],
  lied: ['is a liar', 'are liars'],
  restarted: [
    'was down, and nobody repeats what it missed',
    'were down, and nobody repeats what they missed',
  ],
  'lost-disk': ['has lost its disk', 'have lost their disks'],
  damaged: ['has a damaged state', 'have damaged states'],
  'damaged-disk': ['has a damaged disk', 'have damaged disks'],
  'wrong-reply': [
    'repeats a wrong reply that it stored before its repair',
    'repeat wrong replies that they stored before their repair',
  ],
};

export function causeWords(causes: readonly Cause[], viewWord: string): readonly string[] {
  const bundles = causes.filter((cause) => 'from' in cause);
  // One sentence serves both directions.
  const told = bundles.filter(
    (bundle, at) => !bundles.slice(0, at).some((other) => isReverse(bundle, other)),
  );
  return causes.flatMap((cause) => {
    if (!('from' in cause)) return describeCause(cause, viewWord);
    const at = told.indexOf(cause);
    if (at < 0 || at >= named.bundles) return at === named.bundles ? 'Other links lose messages too.' : [];
    return linkWords(
      cause,
      bundles.some((other) => isReverse(cause, other)),
    );
  });
}

function describeCause(cause: Exclude<Cause, BadLinks>, viewWord: string): readonly string[] {
  switch (cause.kind) {
    case 'rule':
      return [`${sentenceCase(ruleClause(cause, viewWord))}.`];
    case 'full-queue':
      return ['The bandwidth is too low, so the queues of the links overflow and lose messages.'];
    case 'slow':
      return [`A message takes up to ${inMs(cause.delay)}.`];
    case 'heartbeats':
      return leaderWords(cause, viewWord);
    case 'candidate':
      return [
        `R${cause.candidate} asks for votes again and again.`,
        `That keeps ${formatEndpoints(cause.followers)} from beginning an election.`,
      ];
    case 'rotation':
      return [
        cause.unit === 'epoch'
          ? `Finality needs good leaders in the first ${viewWord}s of ${cause.needs} epochs in a row.`
          : `A commit needs good leaders in ${cause.needs} ${viewWord}s in a row.`,
        `Their order is fixed: without ${formatEndpoints(cause.replicas)}, ` +
          (cause.longest === 0 ? 'it has none.' : `it never has more than ${cause.longest}.`),
      ];
    case 'old-members':
      return [`${cause.client} has missed a change, and trusts only ${formatEndpoints(cause.replicas)}.`];
    case 'equal-timeouts':
      return [
        `The timeouts of ${formatEndpoints(cause.replicas)} expire together, ` +
          `so the votes split in every ${viewWord}.`,
      ];
    case 'fixed-timeouts':
      return [
        `The timeouts of ${formatEndpoints(cause.replicas)} are not random, ` +
          'so elections can fail in the same way for ever.',
      ];
    case 'locks':
      return lockWords(cause, viewWord);
    case 'unknown-lock': {
      const holders = formatEndpoints(cause.replicas);
      const locks = plural(cause.replicas.length, `lock of ${holders} holds`, `locks of ${holders} hold`);
      return [`The ${locks} up the slot until a leader proposes the locked value.`];
    }
    case 'dropped-rule':
      return [`A dropped rule may be to blame (${cause.title}).`];
    case 'threshold':
      return [
        cause.available === undefined
          ? `A changed threshold may be to blame (${describeThreshold(cause)}).`
          : `In this run ${describeThreshold(cause)}, but only ${cause.available} ` +
            `${plural(cause.available, 'replica takes', 'replicas take')} part.`,
      ];
    case 'chance':
      return [`The time limit holds only with high probability, because ${cause.luck}.`];
    default: {
      const fault = cause.reply ? 'wrong-reply' : cause.kind;
      const forms = FAULTS[cause.disk ? 'damaged-disk' : fault];
      return [`${formatEndpoints(cause.replicas)} ${plural(cause.replicas.length, ...forms)}.`];
    }
  }
}

function linkWords({ kind, from, to, relays }: BadLinks, isMutual: boolean): string {
  const [senders, receivers] = [formatEndpoints(from), formatEndpoints(to)];
  const isAmong = from.join() === to.join();
  const way = isAmong ? `among ${senders}` : `from ${senders} to ${receivers}${isMutual ? ' and back' : ''}`;
  if (kind === 'lossy') return `Messages ${way} get lost at random.`;
  if (kind === 'dropped') return `Messages ${way} were lost${relayClause(relays)}.`;
  if (!isMutual) return `Nothing from ${senders} reaches ${receivers}.`;
  return `${senders} ${plural(from.length, 'is', 'are')} cut off from ${isAmong ? 'each other' : receivers}.`;
}

function leaderWords(
  { leader, followers, candidates, option }: LastingLeader,
  viewWord: string,
): readonly string[] {
  const hear = `${formatEndpoints(followers)} still ${plural(followers.length, 'hears', 'hear')}`;
  const result =
    candidates.length === 0
      ? `${plural(followers.length, 'it begins', 'they begin')} no new ${viewWord}`
      : `${formatEndpoints(candidates)} ${plural(candidates.length, 'gets', 'get')} too few pre-votes`;
  const unless = option === undefined ? '' : ` without the option “${option}”`;
  return [`${hear} the heartbeats of R${leader}, so ${result}.`, `R${leader} does not step down${unless}.`];
}

function lockWords({ replicas, locks }: BlockingLocks, viewWord: string): readonly string[] {
  const values = [...new Set(locks.map(({ digest }) => digest))];
  const held = values.map((value, index) => {
    const same = locks.filter(({ digest }) => digest === value);
    const holders = formatEndpoints(same.flatMap((lock) => lock.replicas));
    const views = `${plural(same.length, viewWord)} ${joinWithAnd(same.map(({ view }) => `${view}`))}`;
    return `${holders} locked on ${index === 0 ? 'one' : 'another'} value in ${views}.`;
  });
  const refuse = `${formatEndpoints(replicas)} ${plural(replicas.length, 'refuses', 'refuse')}`;
  const result = values.length > 1 ? 'these locks block each other' : 'that value gets too few votes';
  return [...held, `${refuse} a value even though a newer quorum backs it, so ${result}.`];
}

function isReverse(links: BadLinks, other: BadLinks): boolean {
  return (
    links.kind === other.kind &&
    links.from.join() === other.to.join() &&
    links.to.join() === other.from.join()
  );
}

function formatEndpoints(ends: readonly Endpoint[]): string {
  const shown = ends.length > named.ends ? ends.slice(0, named.ends - 1) : ends;
  const more = shown.length < ends.length ? [`${ends.length - shown.length} more`] : [];
  return joinWithAnd([...shown.map(endpointName), ...more]);
}
