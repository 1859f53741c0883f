/**
 * Test vectors of the market that were computed outside this project. The files say how. They are imported,
 * not read, because the checks run in a browser too.
 */
import blackScholesFile from '../vectors/black_scholes.json' with { type: 'json' };
import contractsFile from '../vectors/contracts.json' with { type: 'json' };
import marginFile from '../vectors/margin.json' with { type: 'json' };
import mutantsFile from '../vectors/mutants.json' with { type: 'json' };

/** black_scholes.json. Names with `fx_` and `internal` hold the integers of the algorithm. */
export interface BlackScholes {
  readonly constants: Readonly<Record<string, string | number>>;
  readonly cases: readonly {
    readonly name: string;
    readonly S: string;
    readonly K: string;
    readonly sigma: string;
    readonly r: string;
    readonly seconds: number;
    readonly true_call: string;
    readonly true_put: string;
    readonly fx_call_wad: string;
    readonly fx_put_wad: string;
    readonly fx_call_internal_1e36: string;
    readonly fx_put_internal_1e36: string;
    readonly mark_call_microusd: string;
    readonly mark_put_microusd: string;
  }[];
  readonly primitives: Readonly<
    Record<'ln' | 'exp' | 'sqrt' | 'ncdf', readonly { readonly x: string; readonly internal: string }[]>
  >;
}

/** Amounts in millionths of a USD. */
type Amounts = Readonly<Record<string, number>>;

interface Market {
  readonly spot: string;
  readonly sigma: string;
  readonly seconds_to_expiry: number;
}

/** margin.json. Positions are numbers of contracts by series; scenarios count from 1. */
export interface Margin {
  readonly inputs: Market & { readonly series: Readonly<Record<string, string>> };
  readonly marks_micro: Readonly<Record<string, string>>;
  readonly risk_arrays_internal_1e36_long_one: Readonly<Record<string, readonly string[]>>;
  readonly portfolios: Readonly<
    Record<
      string,
      {
        readonly positions: Amounts;
        readonly losses_micro: readonly number[];
        readonly scan_micro: number;
        readonly som_micro: number;
        readonly mm_micro: number;
        readonly im_micro: number;
        readonly worst_scenario: number;
        readonly option_market_value_micro: number;
      }
    >
  >;
  readonly account_A_timeline: {
    readonly cash_micro: number;
    readonly positions: Amounts;
    readonly steps: readonly (Market & {
      readonly label: string;
      readonly equity_micro: number;
      readonly mm_micro: number;
      readonly im_micro: number;
      readonly worst_scenario: number;
      readonly status: string;
    })[];
    readonly solvent_liquidation_at_last_step: {
      readonly penalty_micro: number;
      readonly returned_cash_micro: number;
    };
  };
  readonly default_example: {
    readonly defaulter: string;
    readonly positions: Amounts;
    readonly cash_micro: number;
    readonly t0: { readonly equity_micro: number; readonly mm_micro: number; readonly im_micro: number };
    readonly gap: Market & {
      readonly equity_micro: number;
      readonly mm_micro: number;
      readonly mark_micro: number;
    };
    readonly closeout: {
      readonly fee_per_contract_micro: number;
      readonly total_cost_micro: number;
      readonly defaulter_cash_used_micro: number;
      readonly loss_beyond_margin_micro: number;
    };
    readonly guarantee_fund_micro: Amounts;
    readonly sitg_micro: number;
    readonly waterfall: readonly (readonly [layer: string, amount: number, shares?: Amounts])[];
  };
  readonly prorata_example: {
    readonly total: number;
    readonly weights: Amounts;
    readonly result: Amounts;
  };
}

/** mutants.json: what floating point and the order of a book did to real numbers. */
export interface Mutants {
  readonly float_flip: readonly (readonly [
    spot: number,
    strike: number,
    volatility: number,
    days: number,
    firefox: string,
    chromium: string,
    firefoxMark: number,
    chromiumMark: number,
  ])[];
  readonly exp_probe: Readonly<Record<string, string>>;
  readonly pow_probe: Readonly<Record<string, string>>;
  readonly iteration_order: {
    readonly clamp_inside_loop: {
      readonly scenario: number;
      readonly leg_losses_micro: Readonly<Record<string, number>>;
      readonly correct_sum_micro: number;
      readonly orders: readonly { readonly order: readonly string[]; readonly result_micro: number }[];
    };
    readonly remainder_to_first: {
      readonly total: number;
      readonly weights: Readonly<Record<string, number>>;
      readonly sorted_order: Readonly<Record<string, number>>;
      readonly insertion_order: Readonly<Record<string, number>>;
    };
  };
}

/** An action, an input or an expression: its kind, then its parts. */
export type Written = readonly [kind: string, ...parts: unknown[]];

/** A contract in contracts.json. Each kind has only some of these members. */
export interface WrittenTerm {
  readonly t: 'Close' | 'Pay' | 'If' | 'When';
  readonly from: string;
  readonly to: { readonly party?: string; readonly acct?: string };
  readonly asset: number;
  readonly v: Written;
  readonly o: Written;
  readonly a: WrittenTerm;
  readonly b: WrittenTerm;
  readonly cases: readonly { readonly act: Written; readonly k: WrittenTerm }[];
  readonly at: number;
  readonly k: WrittenTerm;
}

/** contracts.json. */
export interface Contracts {
  readonly bounds: Readonly<Record<string, { max_time: number; max_inputs: number; nodes: number }>>;
  readonly terms: Readonly<Record<string, WrittenTerm>>;
  readonly traces: readonly {
    readonly name: string;
    readonly steps: readonly {
      readonly time: number;
      readonly input: Written | null;
      readonly code: string;
      readonly effects: readonly object[];
    }[];
    readonly closed: boolean;
    readonly conserved: boolean;
  }[];
}

export function blackScholes(): BlackScholes {
  return typed(blackScholesFile);
}

export function margin(): Margin {
  return typed(marginFile);
}

export function mutants(): Mutants {
  return typed(mutantsFile);
}

export function contracts(): Contracts {
  return typed(contractsFile);
}

function typed<T>(file: object): T {
  // The files belong to this project, and the interfaces above describe them.
  return file as T;
}
