/** What a comparison under a steady load says, on the page and on the command line. */
import { limits } from '../../../core/sim/limits.ts';
import { formatCount, groupDigits } from '../../../core/text/names.ts';
import { shareOf } from '../model/steady/bottleneck.ts';
import { type AxisName, type Load, loadTiming } from '../model/steady/load.ts';
import type { Failure, Point, Throughput } from '../model/steady/point.ts';
import { timeText, valueText } from './compare.ts';

export const steadyWords = {
  titles: { replicas: 'Do more replicas make it faster?', clients: 'Do more clients make it faster?' },
  axis: 'Add more',
  axes: { replicas: 'Replicas', clients: 'Clients' },
  uplink: 'Each replica can send',
  size: 'Size of a request',
  rate: 'Throughput: requests ordered per second',
  latency: 'Latency: how long a client waits',
  busy: 'Whose connection is busy?',
  key: 'Colour shows when a replica sends.',
  opens: 'Each point opens its run.',
  start: 'Start',
  noRate: 'No rate was measured:',
  back: 'Back to the chart',
  reasons: [
    'Each client sends its next request as soon as it has an answer, and no replica fails. A request ' +
      'stands for a batch of payments, and counts with its full size in every message that carries it.',
    'Each replica has one connection for all that it sends. The copies of a broadcast share it and leave ' +
      `together, and each then travels for ${loadTiming.deltaMs} ms. Receiving is unlimited, and clients ` +
      'send for free.',
    'We discard the first answers, and then measure at least two more for each client. Throughput is their ' +
      'number per second, and latency is their mean waiting time. A protocol that answers in irregular ' +
      'bursts is measured for longer, and its second digit is still uncertain.',
    `Timeouts last ${timeText(1000 * loadTiming.timeoutMs)}, so that a long queue is not mistaken for a ` +
      'fault. A run gives no rate if a queue overflows or a timeout expires.',
    'Replicas compute in no time, and votes are tiny beside the requests, so sending fewer votes gains ' +
      'almost nothing here. It matters on real machines when checking signatures is the limit.',
    'A leader must send n − 1 copies of each request, even if leaders take turns. In a DAG protocol, ' +
      'every replica proposes blocks, which point to the earlier ones of the others, so all share that ' +
      'work. But each request still needs n − 1 copies, so more replicas do not make a DAG faster either. ' +
      'Real leaders can spread the requests beforehand and propose only digests, which is left out here.',
  ],
} as const;

export const failureLabels: Readonly<Record<Failure, string>> = {
  overflow: 'queue overflowed',
  timeout: 'timed out',
  unsteady: 'never steady',
  'too-long': 'too large',
  broken: 'violation',
};

const failureWords: Readonly<Record<Failure, string>> = {
  overflow:
    `A connection’s queue grew beyond the simulator’s limit of ${timeText(limits.queueTime)} and lost ` +
    'messages, so this run gives no rate. Try fewer clients.',
  timeout: 'A timeout expired and the replicas began to repair, so this run never became steady.',
  unsteady: 'The answers never came at a steady pace, so this run gives no rate.',
  'too-long': 'This run has too many messages to simulate here.',
  broken: 'This run violated a guarantee.',
};

/** Two digits, because a rate is not known more exactly. */
export function rateText(rate: number): string {
  return rate < 9.95 ? rate.toPrecision(2) : groupDigits(Number(rate.toPrecision(2)));
}

function percentText(share: number): string {
  return `${Math.round(100 * share)}\u00a0%`;
}

/** "16 replicas", "1 client" */
export function stepText(axis: AxisName, step: number): string {
  return formatCount(step, axis === 'replicas' ? 'replica' : 'client');
}

/** The settings, apart from the one that varies. */
export function loadWords(load: Load, axis: AxisName | null): string {
  const size = valueText('bytes', load.requestBytes);
  const clients = axis === 'replicas' ? stepText('clients', load.clients) : 'Clients';
  const send = axis === 'replicas' && load.clients === 1 ? 'sends' : 'send';
  const replica = axis === 'clients' ? `of the ${load.replicas} replicas` : 'replica';
  return (
    `${clients} ${send} requests of ${size}, always waiting for the answer. ` +
    `Each ${replica} can send ${load.uplinkMbps} Mbit/s, and computes in no time.`
  );
}

/** The rate, or why there is none. */
export function resultText({ outcome, throughput, uneven }: Point): string {
  if (outcome !== 'steady') return failureLabels[outcome];
  return `${uneven ? 'about ' : ''}${rateText(throughput.rate)} requests a second`;
}

function latencyClause({ throughput }: Point): string {
  return throughput ? `, with a latency of ${timeText(throughput.meanLatency)}` : '';
}

export function runTitle({ protocol, load }: Point): string {
  const { replicas, clients } = load;
  return `${protocol.title} with ${stepText('replicas', replicas)} and ${stepText('clients', clients)}`;
}

/** The name of a point in a chart. */
export function pointWords(point: Point): string {
  return `${runTitle(point)}: ${resultText(point)}${latencyClause(point)}`;
}

/** What stands above an open run, after its bottleneck. */
export function outcomeWords(point: Point): string {
  const settings = loadWords(point.load, null);
  if (point.outcome !== 'steady') return settings;
  const result = `This run orders ${resultText(point)}${latencyClause(point)}.`;
  return [settings, result, point.uneven, point.handicap].filter(Boolean).join(' ');
}

/** The rows of the connections, for those who do not see them. */
export function busyWords({ activity: { busy, span } }: Point): string {
  const shares = busy.map((periods, replica) => `R${replica} ${percentText(shareOf(periods, span))}`);
  return `Share of the time in which each connection is busy: ${shares.join(', ')}`;
}

/** Says what limits the run, or why it gives no rate. */
export function limitWords(point: Point): string {
  return point.outcome === 'steady' ? bottleneckWords(point.throughput) : failureWords[point.outcome];
}

function bottleneckWords({ shares, bottleneck }: Throughput): string {
  const { kind, busiest, copies, senders, idle, queued } = bottleneck;
  const busy = `${percentText(shares[busiest] ?? 0)} of the time`;
  const needed = shares.length - 1;
  const often = copies === needed ? `to all ${copies} others` : formatCount(copies, 'time');
  switch (kind) {
    case 'leader':
      return `The leader sends each request ${often}, so its connection is busy ${busy}.`;
    case 'turns': {
      const turns = `The replicas take turns to send each request ${often}`;
      return idle < 0.01 ? `${turns}.` : `${turns}, but ${percentText(idle)} of the time nobody sends.`;
    }
    case 'repeats':
      return senders === shares.length
        ? `The replicas all pass each request on, so together they send it ${often}.`
        : `Slow sending makes others repeat each request, so it is sent ${often}, not ${needed}.`;
    case 'votes':
      return `Sending limits the rate, and R${busiest} mostly sends the protocol’s own data, not requests.`;
    case 'all':
      return `The replicas share the sending, but even so R${busiest} is busy ${busy}.`;
    case 'rounds':
      return 'The replicas share the sending, but each round waits for the slower ones to finish theirs.';
    case 'queue':
      return `Clients spend ${percentText(queued)} of their wait in a queue, before a request is proposed.`;
    case 'delays':
      return `Clients mainly wait for messages to travel, and no connection is busy more than ${busy}.`;
    case 'both':
      return 'Sending the messages takes about as long as their travel, so both limit the rate.';
    case 'unknown':
      return `The connection of R${busiest} is busy ${busy}, but messages hardly wait for it.`;
  }
}

/** The answer to the page's question: the first protocol's trend, and who does much better in the end. */
export function answerWords(points: readonly Point[], axis: AxisName): string {
  const ids = new Set(points.map(({ protocol }) => protocol.id));
  const lines = [...ids].map((id) => points.filter(({ protocol }) => protocol.id === id));
  const line = lines.find((own) => trendWords(own, axis) !== null);
  const end = line?.findLast(({ throughput }) => throughput);
  if (line === undefined || end === undefined) return 'Too few of these runs became steady to tell.';
  const rateOf = ({ throughput }: Point): number => throughput?.rate ?? 0;
  const [best] = points
    .filter((point) => point.load[axis] === end.load[axis] && rateOf(point) > 2 * rateOf(end))
    .sort((a, b) => rateOf(b) - rateOf(a));
  const factor = best && Math.round(rateOf(best) / rateOf(end));
  const better = best && `${best.protocol.title} then beats it by a factor of ${factor}.`;
  return [trendWords(line, axis), better].filter(Boolean).join(' ');
}

/** The points are those of one protocol, by growing steps. */
function trendWords(points: readonly Point[], axis: AxisName): string | null {
  const steady = points.flatMap((point) => (point.outcome === 'steady' ? [point] : []));
  const last = steady.at(-1);
  if (last === undefined) return null;
  const { rate, meanLatency } = last.throughput;
  const knee = steady.find(({ throughput }) => throughput.rate >= 0.95 * rate);
  const isFlat = axis === 'clients' && knee !== last;
  const first = isFlat ? knee : steady[0];
  if (first === undefined || first === last) return null;
  const { title } = last.protocol;
  const fewer = first.load[axis];
  const more = last.load[axis];
  if (isFlat)
    return (
      `${title} levels off at ${stepText(axis, fewer)}. With ${more}, they only queue, and wait ` +
      `${timeText(meanLatency)} instead of ${timeText(first.throughput.meanLatency)}.`
    );
  const before = `${title} orders ${rateText(first.throughput.rate)} requests a second`;
  const after = `${rateText(rate)} with ${stepText(axis, more)}`;
  return rate < 0.9 * first.throughput.rate
    ? `No. ${before} with ${stepText(axis, fewer)}, but only ${after}.`
    : `${before} with ${stepText(axis, fewer)}, and ${after}.`;
}
