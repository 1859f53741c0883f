/**
 * Why the ledgers of a market went apart: what the replicas saw differently, who did what, and what it costs.
 */
import { usdText, wholeDollar } from '../../../core/kernel/assets.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { endpointNames, groupDigits, wholeSentence } from '../../../core/text/names.ts';
import type { Broken } from '../../../session/frames/frame.ts';
import type { LedgerSplit, MarketDifference } from '../model/difference.ts';
import { inUsd, traderName, wholeUsd } from './market.ts';

/** The texts of the alarm: cause, split and consequence. */
export function splitWords(
  { command, accepted, refused, reason, cause, moved, needed }: LedgerSplit,
  { property, headline }: Pick<Broken, 'property' | 'headline'>,
): Pick<Broken, 'headline' | 'because'> {
  const [yes, no] = [endpointNames(accepted), endpointNames(refused)];
  const split = `${yes} accepted what ${no} refused (${reason}): ${command}.`;
  const lines = [
    ...(cause === null ? [split] : [opinionWords(cause, yes, no), `So ${split}`]),
    `${votesWords(accepted, refused, needed)} The two ledgers differ by ${wholeUsd(moved)} USD.`,
    ...(property === 'progress' && headline !== undefined ? [wholeSentence(headline)] : []),
  ];
  return { headline: titles[cause?.kind ?? 'none'], because: lines.join('\n') };
}

const titles: Readonly<Record<MarketDifference['kind'] | 'none', string>> = {
  spot: 'The replicas disagree about the price of bitcoin',
  cash: 'The replicas disagree about a balance',
  price: 'The replicas disagree about the price of an option',
  options: 'The replicas disagree about what options are worth',
  margin: 'The replicas disagree about a margin',
  none: 'The replicas disagree about a command',
};

/** "The option Q69 costs 2,939.907560 USD for R0 and R1, and 2,939.907559 USD for R2 and R3." */
function opinionWords({ kind, about, mine, theirs }: MarketDifference, yes: string, no: string): string {
  const name = traderName(Number(about));
  const subjects = {
    spot: 'One bitcoin costs',
    cash: `The balance of ${name} is`,
    price: `The option ${about} costs`,
    options: `The options of ${name} are worth`,
    margin: `The margin of ${name} is`,
  };
  const [first, other] = apart(mine, theirs);
  return `${subjects[kind]} ${first} for ${yes}, and ${other} for ${no}.`;
}

/** Both amounts in cents, or with all decimals if the cents are equal. */
function apart(...amounts: readonly [bigint, bigint]): readonly string[] {
  const [first, other] = amounts.map(inUsd);
  if (first !== other) return amounts.map(inUsd);
  return amounts.map((amount) => `${groupDigits(amount / wholeDollar)}.${usdText(amount).split('.')[1]} USD`);
}

/** "No ledger has the 3 votes it needs, so no balance is certain." */
function votesWords(accepted: readonly ReplicaId[], refused: readonly ReplicaId[], needed: number): string {
  const [majority, minority] = accepted.length > refused.length ? [accepted, refused] : [refused, accepted];
  if (majority.length < needed)
    return `No ledger has the ${needed} votes it needs, so no balance is certain.`;
  return `${endpointNames(majority)} outvoted ${endpointNames(minority)}.`;
}
