/** Random markets and books for property tests: all values are in the domain of the prices. */
import * as fc from 'fast-check';
import type { SeriesHolding } from '../../model/margin/requirement.ts';
import type { OptionKind, OracleQuote } from '../../model/margin/scenarios.ts';
import type { PricingInputs } from '../../model/pricing/black-scholes.ts';

export const wad: bigint = 10n ** 18n;

const day = 86_400n;
const volatility = fc.oneof(
  fc.bigInt(30n, 120n).map((percent) => (percent * wad) / 100n),
  fc.bigInt(wad / 100n, 10n * wad),
);
const rate = fc.oneof(fc.constantFrom(0n, wad / 20n), fc.bigInt(-wad / 2n, wad / 2n));
/** Around 60,000 USD, in cents or with all decimals. */
const price = fc.oneof(
  fc.bigInt(2_000_000n, 12_000_000n).map((cents) => (cents * wad) / 100n),
  fc.bigInt(20_000n * wad, 120_000n * wad),
);
const anyPrice = fc.oneof(price, fc.bigInt(wad / 1_000_000n, 1_000_000n * wad));
const seconds = fc.oneof(
  fc.bigInt(0n, 90n).map((days) => days * day),
  fc.bigInt(0n, 2n * day),
  fc.bigInt(0n, 5n * 365n * day),
);

export const terms: fc.Arbitrary<PricingInputs> = fc.record({
  spot: anyPrice,
  strike: anyPrice,
  volatility,
  rate,
  seconds,
});

/** The ledger's time is 0. */
export const quote: fc.Arbitrary<OracleQuote> = fc.record({
  spot: price,
  volatility,
  rate,
  time: fc.constant(0n),
});

export type OptionHolding = SeriesHolding & { readonly series: { readonly kind: OptionKind } };

export const holding: fc.Arbitrary<OptionHolding> = fc.record({
  series: fc.record({
    kind: fc.constantFrom('call', 'put'),
    style: fc.constantFrom('european', 'american'),
    strike: price,
    expiry: seconds,
  }),
  quantity: fc.bigInt(-50n, 50n),
});
