/**
 * Two races between miners, each by chance and by formula: a payment that an attacker wants to undo, and
 * blocks that a miner hides. Only luck decides here. Messages take no time.
 */
import { drawAt, streamKey } from '../../../core/kernel/random.ts';

/** A share that was measured, and the interval that holds the true one in 95 of 100 cases. */
export interface Estimate {
  readonly share: number;
  readonly low: number;
  readonly high: number;
}

/** An attacker gives up when its chance to catch up is below this, or when it is this many blocks behind. */
const givesUp = { chance: 1e-7, behind: 100 };

/**
 * How often an attacker with this part of all work replaces a payment that has this many confirmations. It
 * mines in secret from the block of the payment on, and wins when its chain is longer. A tie is not enough,
 * because miners keep the chain that they saw first.
 */
export function undoneByChance(power: number, confirmations: number, runs: number): Estimate {
  const key = streamKey(1, `undone ${power} ${confirmations}`);
  let draws = 0;
  const isAttacker = (): boolean => drawAt(key, draws++) < power;
  let hopeless = 0;
  for (let chance = 1; chance > givesUp.chance && hopeless < givesUp.behind; hopeless++)
    chance *= power / (1 - power);
  let won = 0;
  for (let run = 0; run < runs; run++) {
    let behind = 0;
    for (let honest = 0; honest < confirmations;) {
      if (isAttacker()) behind--;
      else {
        honest++;
        behind++;
      }
    }
    while (behind >= 0 && behind < hopeless) behind += isAttacker() ? -1 : 1;
    if (behind < 0) won++;
  }
  return wilson(won, runs);
}

/**
 * The same exactly, for an attacker with less than half of the work. It follows the attacker's lead block by
 * block until the payment counts. From there on, the race is the gambler's ruin.
 */
export function undoneByLaw(
  power: number,
  confirmations: number,
  { patience = Number.POSITIVE_INFINITY, headStart = 0 }: Attacker = {},
): number {
  const odds = power / (1 - power);
  if (odds >= 1) return 1;
  // The chance of each length of the secret chain, at the moment when the honest miners find a block.
  let chances: readonly number[] = Array.from({ length: confirmations + 1 }, (_, length) =>
    Number(length === headStart),
  );
  let won = 0;
  for (let honest = 1; honest <= confirmations; honest++) {
    let reached = 0;
    chances = chances.map((chance, length) => {
      reached = reached * power + chance;
      return honest - length < patience ? reached * (1 - power) : 0;
    });
    // A chain that is longer than the payee's wait has already won.
    won += reached * power;
  }
  const ruin = odds ** (patience + 1);
  const overtakes = (behind: number): number => (odds ** (behind + 1) - ruin) / (1 - ruin);
  return chances.reduce((sum, chance, length) => sum + chance * overtakes(confirmations - length), won);
}

interface Attacker {
  /** It gives up when it is this many blocks behind. Default: never. */
  readonly patience?: number;
  /** The blocks that it has mined beforehand. With 1, the result is that of Rosenfeld 2014, §4. */
  readonly headStart?: number;
}

/** The fewest and the most wins that chance gives in at least 95 of 100 series of this many races. */
export function likelyWins(risk: number, races: number): { readonly fewest: number; readonly most: number } {
  let chance = (1 - risk) ** races;
  let atMost = chance;
  let fewest = 0;
  let most = 0;
  while (atMost < 0.975 && most < races) {
    if (atMost <= 0.025) fewest++;
    chance *= ((races - most) / (most + 1)) * (risk / (1 - risk));
    atMost += chance;
    most++;
  }
  return { fewest, most };
}

/** The fewest confirmations after which fewer than one payment in a hundred is undone. */
export function enoughBlocks(power: number): number {
  let tooFew = 0;
  let enough = maxBlocks;
  while (enough - tooFew > 1) {
    const middle = Math.floor((tooFew + enough) / 2);
    if (undoneByLaw(power, middle) < 0.01) enough = middle;
    else tooFew = middle;
  }
  return enough;
}

const maxBlocks = 500;

/** The approximation in the Bitcoin paper, where the attacker wins at a tie (Nakamoto 2008, §11). */
export function undoneByPaper(power: number, confirmations: number): number {
  const odds = power / (1 - power);
  const expected = confirmations * odds;
  let sum = 0;
  let chance = 1 / exponential(expected);
  for (let found = 0; found <= confirmations; found++) {
    sum += chance * (1 - odds ** (confirmations - found));
    chance *= expected / (found + 1);
  }
  return 1 - sum;
}

/** By its series, because engines differ in `Math.exp`. Enough terms for arguments up to 100. */
function exponential(x: number): number {
  let sum = 1;
  for (let k = 300; k > 0; k--) sum = 1 + (sum * x) / k;
  return sum;
}

const batches = 100;

/**
 * The part of all blocks that a selfish miner gets (Eyal and Sirer 2014, §4). It hides what it finds, and
 * shows it when the others find a block. At a tie, the part `followers` of the others mines after its block.
 */
export function selfishByChance(power: number, followers: number, blocks: number): Estimate {
  const key = streamKey(1, `selfish ${power} ${followers}`);
  let draws = 0;
  const shares: number[] = [];
  let lead = 0;
  let isTied = false;
  for (let batch = 0; batch < batches; batch++) {
    let [own, others] = [0, 0];
    for (let block = 0; block < blocks / batches; block++) {
      if (drawAt(key, draws++) < power) {
        if (isTied) own += 2;
        else lead++;
        isTied = false;
      } else if (isTied) {
        const follows = drawAt(key, draws++) < followers;
        own += follows ? 1 : 0;
        others += follows ? 1 : 2;
        isTied = false;
      } else if (lead === 0) others++;
      else {
        isTied = lead === 1;
        if (lead === 2) own += 2;
        if (lead > 2) own++;
        lead = lead <= 2 ? 0 : lead - 1;
      }
    }
    shares.push(own / (own + others));
  }
  const share = shares.reduce((sum, sample) => sum + sample, 0) / batches;
  const variance = shares.reduce((sum, sample) => sum + (sample - share) ** 2, 0) / (batches - 1);
  const error = normal95 * Math.sqrt(variance / batches);
  return { share, low: share - error, high: share + error };
}

/** The same by formula (Eyal and Sirer 2014, equation 8). */
export function selfishByLaw(power: number, followers: number): number {
  const own = power * (1 - power) ** 2 * (4 * power + followers * (1 - 2 * power)) - power ** 3;
  return own / (1 - power * (1 + (2 - power) * power));
}

const normal95 = 1.96;

/** Wilson's interval, which also holds for rare events. */
function wilson(hits: number, runs: number): Estimate {
  const share = hits / runs;
  const z = normal95 ** 2 / runs;
  const middle = (share + z / 2) / (1 + z);
  const error = Math.sqrt(z * share * (1 - share) + z ** 2 / 4) / (1 + z);
  return { share, low: middle - error, high: middle + error };
}
