/** What the page of races between miners says. Parts of all work are in percent. */
import { formatCount, groupDigits } from '../../../core/text/names.ts';
import { attackerId, patience, payees, type RaceEnding } from '../model/real-race.ts';

const ENDINGS: Readonly<Record<RaceEnding, string>> = {
  undone: 'undone',
  lost: 'the payment stays',
  open: 'not decided',
};

type Caption = { readonly on: string; readonly say: string };

export const miningWords = {
  mining:
    'Miners race to find the next block of payments, and those with more computing power find more ' +
    'blocks. Everybody follows the longest chain.',
  attacker: 'The attacker’s share of the mining power',
  percent: (percent: number) => `${percent} %`,
  wait: 'Blocks to wait for',
  waiting: 'Waiting',
  trusted: 'Payment trusted',
  riskTitle: 'The risk that the payment is undone',
  races: 'Race to watch',
  running: 'Simulating the races …',
  undoneIn: (undone: number, races: number) =>
    `The attacker wins ${undone} of ${formatCount(races, 'race')}.`,
  likely: (risk: number, fewest: number, most: number) =>
    `When the risk is ${riskWords(risk)}, it usually wins ${most === 0 ? 'none' : `${fewest} to ${most}`}.`,
  impatient: `It gives up when it is ${patience} blocks behind, which lowers the risk.`,
  race: (number: number, ending: RaceEnding | undefined) =>
    ending === undefined ? `Race ${number}` : `Race ${number}: ${ENDINGS[ending]}`,
  odds: (tries: number) =>
    `The line is the formula, and each dot stands for ${groupDigits(tries)} random races.`,
  curve(points: readonly (readonly [blocks: number, risk: number])[]): string {
    const risks = points.map(([blocks, risk]) => `${riskWords(risk)} after ${formatCount(blocks, 'block')}`);
    return `The risk is ${risks.join(', ')}.`;
  },
  exact: 'All the numbers, and why the Bitcoin paper has others',
  ties:
    'Miners keep the chain that they saw first, so in this lab the attacker needs a longer one. The ' +
    'Bitcoin paper counts a tie as a win, which is the same as a head start of one block. It also ' +
    'assumes that the honest blocks take exactly their average time.',
  headStart: 'exact, with a head start of one block',
  followers: (power: number, follow: number) => `${power} %, if ${follow} % of the others follow`,
  undone: 'Payments that are undone',
  blocks: 'blocks waited for',
  chance: 'random races',
  law: 'exact formula',
  paper: 'approximation in the Bitcoin paper',
  risk: (blocks: number, share: number) =>
    `After ${formatCount(blocks, 'block')}, the risk is ${riskWords(share)}.`,
  enough: (blocks: number, percent: number) =>
    `Wait for ${blocks} blocks to bring it below 1\u00a0%, if the attacker has ${percent}\u00a0% of the ` +
    'mining power and no head start.',
  never:
    'The risk shrinks with every block, but never reaches zero. An attacker with half of the mining ' +
    'power always wins in the end.',
  selfish: 'Does it pay to hide blocks?',
  hidden:
    'A selfish miner reveals its blocks only when the others find one. Much of their work is then ' +
    'wasted, so its share of the blocks can exceed its share of the mining power.',
  part: 'Share of all blocks',
  work: 'share of the mining power',
  tie:
    'When two chains are equally long, some of the other miners follow the selfish one. Even if none of ' +
    'them does, hiding blocks pays off above a third of the mining power.',
  following: { 100: 'all follow (upper line)', 50: 'half of them follow', 0: 'nobody follows (lower line)' },
  honest: 'what an honest miner gets',
  watchUndone: 'Watch a miner take a payment back in the sandbox',
  watchSelfish: 'Watch a selfish miner in the sandbox',
  gap: 'Difference between the races and the formula, in percentage points',
  gapOf: (points: number) => (points === 0 ? '0' : `${points < 0 ? '−' : '+'}${Math.abs(points).toFixed(1)}`),
  dot: (share: number, low: number, high: number, law: number) =>
    `The races give ${inPercent(share)} (${inPercent(low)} to ${inPercent(high)}), ` +
    `and the formula gives ${inPercent(law)}.`,
  runs: (tries: number) =>
    `Each dot stands for ${groupDigits(tries)} races. The bar below it is its 95 % confidence interval.`,
} as const;

/** The labels of the two chains. */
export const chainWords = {
  publicName: 'Public chain',
  secretName: 'Secret chain',
  publicPayment: `pays account\u00a0${payees.public}`,
  secretPayment: `pays account\u00a0${payees.secret}`,
  publicChain: (length: number) => `The honest miners have ${formatCount(length, 'block')}.`,
  secretChain: (length: number) => `The attacker R${attackerId} has ${formatCount(length, 'block')}.`,
  payee(blocks: number, isPaid: boolean, ending: RaceEnding): string {
    const payee = `Account ${payees.public}`;
    const wait = formatCount(blocks, 'block');
    if (!isPaid) return `${payee} waits for ${wait} before trusting the payment.`;
    const outcome = { undone: ', and has lost it', lost: ', and keeps it', open: '' }[ending];
    return `${payee} trusted the payment after ${wait}${outcome}.`;
  },
  attacker(lead: number, isPaid: boolean, ending: RaceEnding): string {
    if (ending === 'undone' && lead <= 0) return 'Its chain reached the miners before the last honest block.';
    if (ending === 'undone') return 'Its chain is longer, so the miners switch to it.';
    if (lead < 0)
      return `It is ${-lead} behind, and ${ending === 'lost' ? 'gives up' : 'mines on in secret'}.`;
    if (lead === 0) return 'It needs the longer chain, because a tie is not enough.';
    const plan = isPaid ? 'can reveal its chain' : 'hides until the payment is trusted';
    return `It is ${lead} ahead, and ${plan}.`;
  },
} as const;

/** The captions of a real race, by how it ends. */
export function raceCaptions(blocks: number, ending: RaceEnding, protocol: string): readonly Caption[] {
  const [liar, paid, other] = [`R${attackerId}`, `account ${payees.public}`, `account ${payees.secret}`];
  const start =
    `${liar} mines in secret. The public chain pays the bitcoin to ${paid}, who waits for ` +
    `${formatCount(blocks, 'block')}. The secret chain pays it to ${other}.`;
  const ends: Readonly<Record<RaceEnding, Readonly<Record<string, string>>>> = {
    undone: {
      shows: `${liar} reveals its chain. It is longer than the one that confirmed the payment to ${paid}.`,
      undone: `The payment is undone. Miners follow the longest chain, so ${paid} loses the bitcoin.`,
    },
    lost: { 'gives-up': `${liar} gives up. It is too far behind, so ${paid} keeps the bitcoin.` },
    open: {},
  };
  const later = Object.entries(ends[ending]).map(([rule, say]) => ({ on: `${protocol}/${rule}`, say }));
  return [{ on: 'start', say: start }, ...later];
}

export function inPercent(share: number): string {
  return `${(100 * share).toFixed(2)} %`;
}

function riskWords(share: number): string {
  return share < 0.001 ? 'below 0.1 %' : `${Number((100 * share).toPrecision(2))} %`;
}
