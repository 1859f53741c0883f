/** What a comparison says, on the page and on the command line. */
import type { TimeUs } from '../../../core/kernel/ids.ts';
import { formatCount, groupDigits } from '../../../core/text/names.ts';
import type { MissingFeature } from '../model/contenders.ts';
import type { ReplayPhase } from '../model/replay.ts';
import {
  type ComparedRun,
  type CompareResult,
  isRun,
  type MeasureName,
  type NoRun,
  type SettingDifference,
} from '../model/result.ts';
import {
  type CompareScript,
  clientCount,
  crowd,
  cutMs,
  deltaMs,
  type FaultName,
  paymentCount,
  timeoutMs,
  viewsPerLeader,
} from '../model/script.ts';

export const compareWords = {
  scene: 'All protocols get the same network and the same fault.',
  protocols: (max: number) => `Choose up to ${max} protocols.`,
  replicas: (replicas: number) => `Replicas: ${replicas}`,
  network: 'Network',
  fault: 'Fault',
  clients: 'Clients',
  networks: {
    even: `${deltaMs.even} ms everywhere`,
    uneven: `10 to ${deltaMs.uneven} ms`,
    world: 'Around the world',
    narrow: 'Links of 1 Mbit/s',
  },
  faults: {
    none: 'None',
    crash: 'Leader crashes',
    silent: 'Leader is silent',
    cut: 'Cut in half',
    liar: 'Leader lies',
  },
  measures: {
    latency: 'Latency',
    messages: 'Messages',
    bytes: 'Bytes',
    signatures: 'Signatures',
    standstill: 'Longest stall',
  },
  slowest: 'Slowest payment',
  onPaper: 'on paper',
  baseline: 'without the fault',
  besidePaper: 'and the paper’s formula',
  bars: 'Messages in flight',
  running: 'Simulating the protocols …',
  progress: (done: number, total: number) => `Simulating run ${Math.min(done + 1, total)} of ${total}`,
  stopped: 'You stopped the simulation.',
  startAgain: 'Start again',
  nothing: 'Nothing could be compared.',
  refused: (problem: string) => `The address cannot be used: ${problem}.`,
  waits: 'waits',
  now: 'In flight now',
  onlyCrashes: 'It tolerates no liars.',
  hues: (fault: FaultName) => ({
    proposal: 'proposal',
    vote1: 'first vote',
    vote2: 'second vote',
    vote3: 'third vote',
    change: fault === 'liar' ? 'view change or evidence' : 'view change',
    neutral: 'request, reply or other',
  }),
  // A lane takes the first wording that fits.
  paid: (latency: TimeUs) => [`paid after ${timeText(latency)}`, 'paid'],
  leads: (leader: number | null) => [`the others turn to R${leader}`, `R${leader} leads`],
  clock: 'The clock of all runs',
  back: 'Back to the comparison',
  toSteady: 'Measure throughput',
  growth: 'How the costs grow with the number of replicas',
  measure: 'Measure',
  size: 'replicas',
  protocol: 'Protocol',
  source: 'Differences and sources',
  all: 'All protocols, compared with their papers',
  how: 'What is measured, and what is left out',
  reasons: [
    'The height of a bar shows how many messages are in flight. In each ring, the square is the client, ' +
      'the crown marks the leader, and a replica is filled in once it has executed the payment.',
    'Latency is the time from a request until its client accepts the answer. With several payments, we ' +
      'report the median. With a fault, we report the slowest payment, because the fault may delay only ' +
      'one. Each row draws that payment, from its request to its answer.',
    'The fault hits the leader that would otherwise propose the first payment.',
    'All protocols use the same timeout, window and block size. If a protocol differs, its row says so, ' +
      'and a second run without that difference shows how much it matters.',
    'Messages, bytes and signatures are counted between replicas until the last answer, and are given ' +
      'per payment. Routine messages such as heartbeats are left out. Sizes refer to the simulator’s text ' +
      'format.',
    '“Longest stall” is the longest period in which no honest replica executes a new payment.',
    'A certificate carries the signature of every voter. A threshold scheme would need only one ' +
      'signature.',
    'Computation takes no time here, and each link has its own bandwidth, so extra messages hardly slow ' +
      'a protocol down. On real machines they do, because each one must be sent and checked.',
    'A single client sends its payments one after another, whereas many clients pay at the same time. A ' +
      'block then carries many payments, unless the row says that a slot holds only one. On slow links it ' +
      'helps if every replica proposes, because each link then carries only a share of the payments.',
  ],
} as const;

/** "250 ms", "1.45 s" */
export function timeText(time: TimeUs): string {
  return time < 999_500 ? `${Math.round(time / 1000)} ms` : `${Number((time / 1e6).toPrecision(3))} s`;
}

export function valueText(name: MeasureName, value: number | null): string {
  if (value === null) return '–';
  if (name === 'latency' || name === 'standstill') return timeText(value);
  if (name !== 'bytes') return groupDigits(value);
  const [unit, size] = value < 999_500 ? ['kB', 1e3] : ['MB', 1e6];
  return `${Number((value / size).toPrecision(3))} ${unit}`;
}

export function measureName(name: MeasureName, { fault }: CompareScript): string {
  return name === 'latency' && fault !== 'none' ? compareWords.slowest : compareWords.measures[name];
}

export function measureText({ measures }: ComparedRun, name: MeasureName): string {
  return valueText(name, measures[name].value);
}

/** What the paper expects of a measure. It speaks of runs without a fault. */
export function paperText({ paper, proposals, inRounds, script }: ComparedRun, name: MeasureName): string {
  if (paper === null || script.fault !== 'none' || clientCount(script) > 1) return '';
  const { delays, formula, messages, besides } = paper;
  if (name === 'latency') return typeof delays === 'number' ? formatCount(delays, 'delay') : delays;
  if (name !== 'messages') return '';
  const blocks = Math.round(proposals / paymentCount(script));
  const more = [
    blocks > 1 ? `, × ${blocks} ${inRounds ? 'rounds' : 'blocks'}` : '',
    besides ? `, + ${besides}` : '',
  ];
  return `${formula} = ${groupDigits(messages)}${more.join('')}`;
}

/** What stands beside a measure: the paper's figure, or the figure without the fault. */
export function besideText(run: ComparedRun, name: MeasureName): string {
  if (name !== 'latency' || run.baseline === null) return paperText(run, name);
  return `${timeText(run.baseline)} ${compareWords.baseline}`;
}

export function sourceWords({ paper, remark }: ComparedRun): string {
  return [paper && `${paper.source}.`, remark].filter(Boolean).join(' ');
}

/** The name of the link behind a number. */
export function linkWords(run: ComparedRun, name: MeasureName): string {
  const whose = `${measureName(name, run.script)} of ${run.protocol.title} at n = ${run.script.replicas}`;
  return `${whose}: ${measureText(run, name)}. Open the run`;
}

/** A lane, for those who do not see it. */
export function laneWords(stretches: readonly ReplayPhase[]): string {
  const named = stretches
    .slice(0, 24)
    .map(({ type, to }) => `${type ?? compareWords.waits} until ${timeText(to)}`);
  return `${named.join(', ')}${named.length < stretches.length ? ', and so on' : ''}`;
}

const struck: Readonly<Record<FaultName, (script: CompareScript) => string>> = {
  none: () => '',
  crash: () => 'The leader crashes. ',
  silent: () => 'The leader falls silent. ',
  cut: ({ network }) => `The leader’s half is cut off for ${timeText(1000 * cutMs(network))}. `,
  liar: () => 'The leader sends conflicting proposals. ',
};

export function scriptWords(script: CompareScript): string {
  const payments = paymentCount(script);
  const clients = Math.min(payments, clientCount(script));
  const who = ['A client sends', 'Two clients send'][clients - 1] ?? `${clients} clients send`;
  const timeouts =
    script.fault === 'none'
      ? ''
      : ` Timeouts are ${timeText(1000 * timeoutMs(script.network))}, unless noted.`;
  return `${struck[script.fault](script)}${who} ${formatCount(payments, 'payment')}.${timeouts}`;
}

/** The limit of every race. */
export function freeMessagesWords({ network }: CompareScript): string {
  return network === 'narrow'
    ? 'Each link has its own bandwidth here, so messages to more replicas cost no extra time.'
    : 'Extra messages cost no time here.';
}

const lacking: Readonly<Record<MissingFeature, string>> = {
  log: 'keeps no log of payments',
  replicas: 'tolerates no fault with so few replicas',
  leader: 'has no leader',
  liars: 'tolerates no liars',
  lie: 'has no leader that can send conflicting proposals',
};

export function lackWords({ protocol, lacks }: NoRun): string {
  return `The protocol ${protocol.title} ${lacking[lacks]}, so it does not run this script.`;
}

/** Why a result has no numbers; null if it has them. */
export function troubleWords(result: CompareResult): string | null {
  if (!isRun(result)) return lackWords(result);
  const { ending, protocol, duration, answers, script } = result;
  const answered = `${answers.length} of ${formatCount(paymentCount(script), 'payment')}`;
  return {
    answered: null,
    unanswered: `${protocol.title} answered ${answered} in ${timeText(duration)}.`,
    'too-long': `${protocol.title} sends too many messages to simulate here.`,
    broken: `${protocol.title} violated a guarantee after ${timeText(duration)}.`,
  }[ending];
}

/** What stands beside a result: where its protocol differs from the others, and how much that matters. */
export function noteWords(run: ComparedRun): readonly string[] {
  const { lacksLie, baseline, measures, differences, paper } = run;
  if (lacksLie) return ['Its leader never sent two proposals for one slot, so this run is not ranked.'];
  const isHarmless = baseline !== null && (measures.latency.value ?? Number.NaN) <= baseline;
  return [
    ...(isHarmless ? ['The fault does not delay the slowest payment.'] : []),
    ...differences.map((difference) => `Its ${differenceWords(difference, run)}`),
    ...(paper?.caveat === undefined ? [] : [paper.caveat]),
  ];
}

/** Follows "Its", or the name of the protocol. */
export function differenceWords(difference: SettingDifference, { script }: ComparedRun): string {
  const { otherwise } = difference;
  const effect = (condition: string): string => {
    if (otherwise === undefined) return '';
    return ` ${condition} ${otherwise === null ? 'never answers' : `takes ${timeText(otherwise)}`}.`;
  };
  switch (difference.kind) {
    case 'timer': {
      const lasts = `${difference.name} lasts only ${timeText(1000 * difference.ms)}`;
      if (script.fault === 'none') return `${lasts}, and sets the pace.`;
      return `${lasts}.${effect(`With ${timeText(1000 * timeoutMs(script.network))}, it`)}`;
    }
    case 'rotation':
      return `leaders have ${viewsPerLeader} views in a row.${effect('With one view each, it')}`;
    case 'batch': {
      const open = difference.isSequential
        ? 'It decides one after the other.'
        : `Up to ${crowd} are open at once.`;
      const alone = effect('One slot without a fault');
      return `slots hold one payment each here, although real systems batch them. ${open}${alone}`;
    }
    case 'chance':
      return 'blocks are found at random, and no answer is final.';
  }
}
