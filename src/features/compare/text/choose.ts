/** What the table of all protocols says. */
import type { Assumptions, GuaranteeName } from '../../../core/kernel/verdicts/assumptions.ts';
import { formatCount, joinWithAnd, plural } from '../../../core/text/names.ts';
import type { MeasuredScript, ProtocolTableRow, TrialName } from '../model/rows.ts';
import { cutMs, deltaMs } from '../model/script.ts';
import {
  competingRows,
  type FaultFreeRuns,
  findBestRows,
  findMisfit,
  type Situation,
  type UnmetNeed,
} from '../model/situation.ts';
import { timeText, valueText } from './compare.ts';

export const chooseWords = {
  says: 'Choose what your ledger needs. The best results are blue. Click any cell to watch its run.',
  faults: 'A faulty replica may',
  faultKinds: { crash: 'only crash', lie: 'lie' },
  cut: 'If the network is cut, clients',
  cutWishes: { wait: 'may wait', serve: 'must be served' },
  replicas: 'Replicas',
  heads: {
    safety: 'Safe with',
    liveness: 'Live with',
    latency: 'Latency',
    messages: 'Messages',
    final: 'Final',
  },
  fits: 'fits',
  runs: 'Choose which run of this protocol to watch.',
  back: 'Back to the table',
  how: 'How to read the table',
  reasons: [
    'The table uses three network models. “After GST” means partial synchrony: messages may be late or ' +
      'lost until the global stabilisation time, which delays decisions but never breaks agreement. The ' +
      'second model is synchrony: every message must arrive within a known time, or even safety may fail. ' +
      '“Any delay” means asynchrony: messages may take arbitrarily long, and only liveness requires that ' +
      'they all arrive. That is enough for a reliable broadcast, but consensus also needs random coins, ' +
      'and then ends with probability 1.',
    'Safety and liveness each have their own limit on faults. A protocol that is safe under asynchrony ' +
      'stays safe with any number of crashes. For liveness, and in lock-step rounds, crashes and liars ' +
      'both count as faults. Miners are weighted by their work, so anybody may join them. Liars with less ' +
      'than half of the work can still undo a payment, but each new block makes that less likely.',
    `Latency and messages are measured in a run without a fault, in which a message takes ${deltaMs.even} ` +
      'ms. These are best cases, because a leader is already in place and has the payment. For chains and ' +
      'graphs, we count all the blocks that one payment needs, although many payments would share them ' +
      'under load. Heartbeats are not counted. Epochs and block intervals are far shorter than in real ' +
      'systems.',
    'The classic protocols are measured until the last replica decides. All replicas have the same ' +
      'input, and a lock-step round lasts for two message delays.',
    'If payments are final “at once”, a payment counts only when it can no longer be undone. By the CAP ' +
      'theorem, such a protocol must make at least one side of a partition wait. “Later” means that a ' +
      'payment is tentative at first, and the latency refers to its final answer. The tentative chain ' +
      'needs synchrony. “Never” means that each further block only makes a reversal less likely.',
    'Some cells open a scenario from the catalogue, which has its own number of replicas.',
  ],
} as const;

export type ChooseColumn = keyof typeof chooseWords.heads;

const timingLabels: Readonly<Record<Assumptions['timing'], string>> = {
  asynchrony: 'any\u00a0delay',
  'partial-synchrony': 'after\u00a0GST',
  synchrony: 'synchrony',
};

/** "1 liar, any delay" */
export function assumptionText(row: ProtocolTableRow, name: GuaranteeName): string {
  return `${faultsText(row, name)}, ${timingLabels[row[name].timing]}`;
}

function faultsText(row: ProtocolTableRow, name: GuaranteeName): string {
  const { liars, faulty } = row[name];
  if (row.survives === 'work') return '< ½ work';
  if (faulty === row.replicas) return liars === 0 ? 'no liar' : formatCount(liars, 'liar');
  return liars === 0 ? formatCount(faulty, 'crash', 'crashes') : formatCount(liars, 'fault');
}

/** The choice, and then its reasons. */
export function adviceWords(
  rows: readonly ProtocolTableRow[],
  calm: FaultFreeRuns,
  situation: Situation,
): readonly string[] {
  const those = (misfit: UnmetNeed | null) => rows.filter((row) => findMisfit(row, situation) === misfit);
  const fitting = those(null);
  const of = (some: readonly ProtocolTableRow[], words: (who: string, count: number) => string) =>
    some.length === 0 ? [] : [words(joinWithAnd(some.map(({ title }) => title)), some.length)];
  const winners = (['latency', 'messages'] as const).flatMap((name) => {
    const best = findBestRows(competingRows(rows, situation), calm, name);
    const value = valueText(name, calm[best[0]?.id ?? '']?.measures[name].value ?? null);
    const [verb, rest] = name === 'latency' ? ['answer', 'first'] : ['need', 'the fewest messages'];
    return of(best, (who, count) => `${who} ${plural(count, `${verb}s`, verb)} ${rest} (${value}).`);
  });
  const isQualified = findBestRows(competingRows(rows, situation), calm, 'messages').some(
    ({ caveat }) => caveat,
  );
  const later = situation.cut === 'serve' ? fitting.filter(({ final }) => final === 'later') : [];
  return [
    `${formatCount(fitting.length, 'protocol')} ${plural(fitting.length, 'meets', 'meet')} your needs.`,
    ...winners,
    ...(isQualified ? fitting.flatMap(({ caveat }) => caveat ?? []) : []),
    ...of(those('liars'), (who, count) => `${who} ${plural(count, 'tolerates', 'tolerate')} no liars.`),
    ...of(those('undoes'), (who) => `In ${who} a payment is never final.`),
    ...of(those('waits'), () => 'A payment without a quorum may be undone, so the other protocols wait.'),
    ...of(later, (who) => `${who} keeps a payment tentative during the cut.`),
  ];
}

export function trialHeading(row: ProtocolTableRow, name: TrialName): string {
  return `${row.title}: ${trialTitle(row, name).replace(/^./, (first) => first.toLowerCase())}`;
}

/** What happens in the run, in a few words. */
export function trialTitle(row: ProtocolTableRow, name: TrialName): string {
  const { faults, replicas, survives, trials } = row;
  const fail = survives === 'crash' ? plural(faults, 'crashes', 'crash') : plural(faults, 'lies', 'lie');
  const cut = `The network is cut in half for ${timeText(1000 * cutMs('even'))}`;
  return {
    calm: 'Nothing goes wrong',
    bound:
      survives === 'work'
        ? 'A liar does less than half of the work'
        : `${faults} of ${replicas} replicas ${fail}`,
    beyond: `${typeof trials.beyond === 'object' && trials.beyond.victims} of ${replicas} replicas crash`,
    liars: { crash: 'A replica lies', liar: 'Too many replicas lie', work: 'A liar does most of the work' }[
      survives
    ],
    network: typeof trials.network === 'string' ? 'Messages do not arrive in time' : cut,
    finality: 'When a decision becomes final',
  }[name];
}

const assumed: Readonly<Record<Assumptions['timing'], string>> = {
  'partial-synchrony': 'needs timely messages only to make progress',
  synchrony: 'is safe and live only while messages arrive in time',
  asynchrony: 'needs no clock, but it is live only if every message arrives',
};

const finality: Readonly<Record<ProtocolTableRow['final'], string>> = {
  'at once': 'never takes a decision back',
  later: 'has a payment in its chain long before it is final',
  never: 'can take any payment back. Each further block makes that less likely',
};

/** What the table claims, and the run is about. */
export function claimWords(row: ProtocolTableRow, name: TrialName): string {
  const { survives, replicas } = row;
  if (name === 'network' && row.final === 'later')
    return 'Late messages can change the tentative chain, but not what is final.';
  if (name === 'network') return `The protocol ${assumed[row.liveness.timing]}.`;
  if (name === 'finality') return `The protocol ${finality[row.final]}.`;
  if (name === 'calm') return `The protocol runs with ${replicas} replicas and no fault.`;
  if (survives === 'work') return `The protocol needs honest miners to do most of the work.`;
  if (name === 'liars') return `The protocol tolerates ${survives === 'crash' ? 'no liar' : 'only f liars'}.`;
  return `The protocol stays live with ${faultsText(row, 'liveness')} among ${replicas} replicas.`;
}

/** What makes the run an easy case. */
export function caveatWords(
  row: ProtocolTableRow,
  name: TrialName,
  { remark, lacksLie }: MeasuredScript,
): string {
  const { isLog, survives, caveat } = row;
  if (lacksLie) return 'The leader never sent two proposals for one slot.';
  if (isLog) return name === 'calm' ? [remark, caveat].filter(Boolean).join(' ') : '';
  return name === 'bound' && survives === 'liar' ? 'The sender is honest here.' : '';
}

export function outcomeWords({ isLog }: ProtocolTableRow, { ending, measures }: MeasuredScript): string {
  const { latency, messages } = measures;
  const time = valueText('latency', latency.value);
  const after = `after ${time} and ${formatCount(messages.value ?? 0, 'message')}`;
  return {
    answered: `${isLog ? 'a payment is answered' : 'the honest replicas have decided'} ${after}.`,
    unanswered: isLog ? 'the client waits in vain.' : 'some honest replicas never decide.',
    'too-long': 'there are too many messages to simulate.',
    broken: 'a guarantee is violated.',
  }[ending];
}
