/** The runs that "Send it" opens: every contract pays on the ledger what the page has promised. */
import { describe, expect, it } from 'vitest';
import { knownForTests } from '../../../../../test/support/known.ts';
import { parseUnits } from '../../../../core/kernel/amount.ts';
import { validateScenario } from '../../../../core/scenario/validate.ts';
import { endingsOf } from '../../model/contracts/endings.ts';
import { both, straddle, zero } from '../../model/contracts/instruments.ts';
import { type Payoff, payoffAt } from '../../model/contracts/payoff.ts';
import { analyseContract } from '../../ui/contracts/analysis.ts';
import { amountOf, deals, parseDealHash } from '../../ui/contracts/deals.ts';
import { startFrom } from '../../ui/contracts/draft.ts';
import { readyMade } from '../../ui/contracts/ready-made.ts';
import { type ContractPlan, playOf, scenarioOf } from '../../ui/contracts/sending.ts';
import { clearingOf } from '../support/clearing.ts';

const usd = 1_000_000n;

interface Played {
  readonly refused: readonly string[];
  /** What account 1 and account 2 have gained, in the smallest units. */
  readonly gains: readonly (readonly [dollars: bigint, bitcoins: bigint])[];
  readonly waitsFor: string | undefined;
}

/** Sends the rows of the run, one in each slot. */
function played(play: ContractPlan): Played {
  const checked = validateScenario(
    { ...scenarioOf(play, []), protocol: { id: 'pbft', replicas: 4 } },
    knownForTests,
  );
  if (!checked.ok) throw new Error(checked.problem);
  const { opening, commands } = checked.value.workload;
  const market = clearingOf({}, [1, 2, 3]);
  for (const [index, balance] of opening.entries())
    market.send({ kind: 'deposit', id: `${index}`, ...balance });
  const money = () =>
    [1, 2].map((account) => {
      const [dollars = '', bitcoins = ''] = market.record('account', account);
      const units = (text: string, decimals: number) => parseUnits(text.replaceAll(',', ''), decimals) ?? 0n;
      return [units(dollars, 6), units(bitcoins, 8)] as const;
    });
  const before = money();
  const results = commands.map((row) => `${row.kind} ${market.send(row)}`);
  const gains = money().map(
    ([dollars, bitcoins], index) =>
      [dollars - (before[index]?.[0] ?? 0n), bitcoins - (before[index]?.[1] ?? 0n)] as const,
  );
  const refused = results.filter((result) => !result.endsWith(' OK'));
  return { refused, gains, waitsFor: market.record('contract', 'C1')[2] };
}

describe.each(deals)('$id', ({ id, termOf }) => {
  const term = termOf(parseDealHash(`#/contracts/${id}`)?.typed.map((typed) => amountOf(typed) ?? 0n) ?? []);
  const endings = endingsOf(term, 60_000n * usd);

  it.each(endings.map((ending, index) => [index + 1, ending] as const))('ending %i', (_index, ending) => {
    const { refused, gains, waitsFor } = played({ term, ending, price: 60_000n * usd });
    const gained = (parties: readonly string[], asset: number) =>
      ending.gains.find((gain) => parties.includes(gain.party) && gain.asset === asset)?.amount ?? 0n;
    expect(refused).toEqual([]);
    expect(gains).toEqual(
      [
        ['buyer', 'borrower'],
        ['seller', 'lender'],
      ].map((parties) => [gained(parties, 1), gained(parties, 2)]),
    );
    expect(waitsFor).toContain('closed');
  });
});

it.each(readyMade.map(({ id }) => id))('%s', (id) => {
  const draft = startFrom(id);
  if (draft === null) throw new Error(`expected a ready-made contract named ${id}`);
  const { whole } = analyseContract(draft);
  const price = 80_000n * usd;
  const play = playOf(whole, 90_000n * usd, price);
  if (typeof play === 'string')
    throw new Error(`expected a contract that can be sent, found one too ${play}`);
  const { refused, gains, waitsFor } = played(play);
  const [[dollars, bitcoins] = [0n, 0n]] = gains;
  expect(refused).toEqual([]);
  expect(dollars + (bitcoins * price) / 100_000_000n).toBe(payoffAt(whole, price));
  expect(waitsFor).toContain('closed');
});

it.each<[string, Payoff]>([
  ['empty', zero],
  [
    'large',
    Array.from({ length: 7 }).reduce((half: Payoff) => both(half, half), straddle(60_000n * usd, 9n)),
  ],
])('a contract is not sent if it is %s', (reason, payoff) => {
  expect(playOf(payoff, 90_000n * usd, usd)).toBe(reason);
});
