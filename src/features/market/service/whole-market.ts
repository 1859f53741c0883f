/** Everything about the market at one replica: from its state, and from the receipts of what it executed. */
import type { Snapshot } from '../../../core/kernel/application.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { codeText } from '../../../core/ledger/fields.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import { type Closed, reserveOf, saleOf } from '../model/clearing/auction.ts';
import { estates, wholeBookOf } from '../model/clearing/estate.ts';
import { readFund } from '../model/clearing/fund.ts';
import { layersOf } from '../model/clearing/guarantee.ts';
import { marginSummaryOf } from '../model/clearing/margin-summary.ts';
import { contracts, untilNow } from '../model/clearing/progress.ts';
import type { Settled } from '../model/clearing/settlement.ts';
import { oracle } from '../model/contracts/debts.ts';
import type { Bill, Default, ExecutedCommand, HeldContract, MarketPicture } from '../model/picture.ts';
import { billOf } from './bill.ts';
import { limits } from './limits.ts';
import { readMarket } from './read-market.ts';
import { eventsOfKind, type RecordedEvent, readMissing } from './receipts.ts';
import { settlementsOf } from './settlements.ts';
import { listPositions, type MarketState, marketState, ofKind, pricerOf, unitsOf } from './state.ts';

/** To read who paid, the state before may have to be simulated again. So the results are cached. */
const endedAuctions = new WeakMap<Closed, Default>();
const houseBills = new WeakMap<Settled, Bill>();
const shortSteps = new WeakMap<Advanced, readonly UnpaidAmount[]>();

/** The receipt of a contract's step. */
interface Advanced {
  readonly contract: number;
}

type UnpaidAmount = Advanced & HeldContract['unpaid'][number];

/** Null while the replica is down. */
export function wholeMarket(
  run: PageRun,
  cursor: number,
  replica: ReplicaId,
  account: number | null,
): MarketPicture | null {
  const { application, manifest } = run.assembly;
  const found = run.recording.stateAt(replica, cursor);
  if (found === null) return null;
  const { executedSlot } = manifest.glyph(found.protocol, run.contextOf(replica));
  const pricer = pricerOf(run.assembly, replica);
  const stateOf = (snapshot: Snapshot) => marketState(snapshot, executedSlot, pricer);
  const state = stateOf(found.application);
  const closed = eventsOfKind<Closed>(run, cursor, replica, 'closed').slice(-limits.defaults).reverse();
  const readBefore = <Event extends object, T>(
    cache: WeakMap<Event, T>,
    { execution, event }: RecordedEvent<Event>,
    read: (before: MarketState) => T,
  ): T | null => {
    const before = cache.has(event) ? null : run.recording.stateAt(replica, execution.cursor - 1);
    if (before !== null) cache.set(event, read(stateOf(before.application)));
    return cache.get(event) ?? null;
  };
  const defaults = [
    ...openDefaults(state),
    ...closed.flatMap(
      (auction) => readBefore(endedAuctions, auction, (before) => closedDefault(auction, before)) ?? [],
    ),
  ];
  const houseBillOf = (settlement: RecordedEvent<Settled>): Bill | null => {
    const { bill, account: house } = settlement.event;
    if (bill === null) return null;
    return readBefore(houseBills, settlement, (before) =>
      billOf(bill.shortfall, layersOf(before.view, house, before), bill),
    );
  };
  const settled = eventsOfKind<Settled>(run, cursor, replica, 'settled').filter(
    // Who could not pay lost its options unpaid; their buyer settles them.
    ({ tick, event }) => !defaults.some((entry) => entry.account === event.account && entry.opened === tick),
  );
  const unpaid = eventsOfKind<Advanced>(run, cursor, replica, 'advanced')
    .slice(-limits.steps)
    .flatMap((step) => readBefore(shortSteps, step, (before) => unpaidInStep(step.event, before)) ?? []);
  const recent = recentCommands(run, cursor, replica);
  const last = recent[0] ?? null;
  const [before] = eventsOfKind<{ readonly spot: bigint }>(run, cursor, replica, 'priced').slice(-2, -1);
  return {
    replica,
    priceBefore: before === undefined ? null : unitsOf(before.event.spot),
    slot: executedSlot,
    root: application.root(found.application),
    last,
    recent,
    fund: readFund(state.view).contributions,
    ...readMarket(state, account ?? findTrader(last)),
    contracts: readContracts(state, unpaid),
    defaults,
    settlements: settlementsOf(state, settled, houseBillOf),
  };
}

/** The trader whose promises the command was about. */
function findTrader(done: ExecutedCommand | null): number | null {
  const estate = done?.row?.['estate'];
  return estate === undefined ? null : Number(estate);
}

function recentCommands(
  { recording, assembly }: PageRun,
  cursor: number,
  replica: ReplicaId,
): MarketPicture['recent'] {
  const found: MarketPicture['recent'][number][] = [];
  const { executions } = recording.log.work;
  const { application } = assembly;
  for (
    let row = recording.log.work.executionsUpTo(cursor) - 1;
    row >= 0 && found.length < limits.recent;
    row--
  ) {
    const execution = executions.at(row);
    const operation = execution?.replica === replica ? execution.commands.at(-1)?.operation : undefined;
    if (execution === undefined || operation === undefined) continue;
    const receipt = execution.receipts?.at(-1) ?? '';
    const result = application.readReceipt(receipt);
    const read = application.readOperation(operation);
    found.push({
      slot: execution.slot,
      row: read?.row ?? null,
      text: read?.text ?? 'something that nobody can read',
      refused:
        result === null || result.code === 0
          ? null
          : { code: result.name, reason: result.reason, ...readMissing(receipt) },
    });
  }
  return found;
}

/**
 * Traders who could not pay: the auctions of their positions, and who paid what was missing. How each running
 * auction would end now.
 */
export function openDefaults(state: MarketState): readonly Default[] {
  return ofKind(state, '08', 4).map(({ id }) => {
    const { winner, payments, ...sale } = saleOf(state.view, id, state);
    return defaultOf(state, id, { estate: id, winner, ...sale, ...payments }, null);
  });
}

/** @param before the state of the replica before it ended the auction */
function closedDefault({ execution, event }: RecordedEvent<Closed>, before: MarketState): Default {
  return defaultOf(before, event.estate, event, execution.slot);
}

function defaultOf(state: MarketState, account: number, closed: Closed, slot: number | null): Default {
  const estate = wholeBookOf(state.view, account);
  const { winner, demand, returned, penalty, shortfall } = closed;
  const { value, initial } = marginSummaryOf(state.view, estate, state);
  return {
    account,
    opened: Number(estates.read(state.view, account)?.opened ?? 0n),
    closed: slot,
    cash: estate.cash,
    positions: listPositions(state, estate.positions),
    worth: value,
    margin: initial,
    reserve: reserveOf(state.view, account, state),
    buyer: winner,
    demand,
    returned,
    penalty,
    bill: billOf(shortfall, layersOf(state.view, account, state), closed),
  };
}

/** A receipt lists only what was paid, so the step is repeated on the state before it. */
function unpaidInStep({ contract }: Advanced, { view }: MarketState): readonly UnpaidAmount[] {
  const before = contracts.read(view, contract);
  if (before === null) return [];
  const shortfalls = untilNow(view, before).effects.filter((effect) => effect.kind === 'short');
  return shortfalls.map(({ from, asset, owed, paid }) => {
    const account = before.parties.find(({ party }) => party === from)?.account ?? 0;
    return { contract, account, asset, amount: owed - paid };
  });
}

/** Reads the contracts that hold money out of the state of one replica. */
export function readContracts(
  state: Pick<MarketState, 'leaves'>,
  allUnpaid: readonly UnpaidAmount[] = [],
): readonly HeldContract[] {
  return ofKind(state, '05', 4).map(({ id, value }) => {
    const { term, parties, state: own } = contracts.decode(value);
    const accountOf = (name: string) => parties.find(({ party }) => party === name)?.account ?? 0;
    const held = own.accounts.map(({ party, ...money }) => ({ account: accountOf(party), ...money }));
    const unpaid = allUnpaid.filter((amount) => amount.contract === id);
    const contract = { code: codeText(id), parties, held, unpaid };
    if (term.kind !== 'when') return { ...contract, awaited: [], until: null };
    const awaited = term.cases.flatMap<HeldContract['awaited'][number]>(({ action }) => {
      if (action.kind === 'notify') return [];
      if (action.by === oracle) return ['price'];
      return [{ account: accountOf(action.by), does: action.kind === 'deposit' ? 'pay' : 'decide' }];
    });
    return { ...contract, awaited, until: Number(term.timeout) };
  });
}
