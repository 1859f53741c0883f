/** Everything about the market at one replica: from its state, and from the receipts of what it executed. */
import type { Snapshot } from '../../../core/kernel/application.ts';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import type { Execution } from '../../../session/history/work-log.ts';
import type { PageRun } from '../../../session/run/page-run.ts';
import type { Closed } from '../model/clearing/auction.ts';
import type { Settled } from '../model/clearing/settlement.ts';
import type { Default, Done, Market } from '../model/picture.ts';
import { closedDefault, openDefaults } from './defaults.ts';
import { limits } from './limits.ts';
import { pricerOf } from './pricers.ts';
import { readContracts } from './read-contracts.ts';
import { readMarket } from './read-market.ts';
import { happened, lackedIn } from './receipts.ts';
import { settlementsOf } from './settlements.ts';
import { marketState, unitsOf } from './state.ts';

/** Ended auctions. To read one, the state before its end may have to be simulated again. */
const ended = new WeakMap<Execution, Default>();

/** Null while the replica is down. */
export function wholeMarket(
  run: PageRun,
  cursor: number,
  replica: ReplicaId,
  account: number | null,
): Market | null {
  const { application, manifest, plan } = run.assembly;
  const found = run.recording.stateAt(replica, cursor);
  if (found === null) return null;
  const { replicas, faults, options } = plan;
  const { executedSlot } = manifest.glyph(found.protocol, { replicas, faults, options, self: replica });
  const pricer = pricerOf(run.assembly, replica);
  const stateOf = (snapshot: Snapshot) => marketState(snapshot, executedSlot, pricer);
  const state = stateOf(found.application);
  const closed = happened<Closed>(run, cursor, replica, 'closed').slice(-limits.defaults).reverse();
  const defaults = [
    ...openDefaults(state),
    ...closed.flatMap((one) => {
      const { execution } = one;
      const before = ended.has(execution) ? null : run.recording.stateAt(replica, execution.cursor - 1);
      if (before !== null) ended.set(execution, closedDefault(one, stateOf(before.application)));
      return ended.get(execution) ?? [];
    }),
  ];
  const settled = happened<Settled>(run, cursor, replica, 'settled').filter(
    // Who could not pay lost its options unpaid; their buyer settles them.
    ({ tick, event }) => !defaults.some((one) => one.account === event.account && one.opened === tick),
  );
  const last = lastDone(run, cursor, replica);
  const [before] = happened<{ readonly spot: bigint }>(run, cursor, replica, 'priced').slice(-2, -1);
  return {
    replica,
    priceBefore: before === undefined ? null : unitsOf(before.event.spot),
    slot: executedSlot,
    root: application.root(found.application),
    last,
    ...readMarket(state, account ?? estateIn(last)),
    contracts: readContracts(state),
    defaults,
    settlements: settlementsOf(state, settled),
  };
}

/** The trader whose promises the command was about. */
function estateIn(done: Done | null): number | null {
  const estate = done?.row?.['estate'];
  return estate === undefined ? null : Number(estate);
}

function lastDone({ recording, assembly }: PageRun, cursor: number, replica: ReplicaId): Done | null {
  const { executions } = recording.log.work;
  const { application } = assembly;
  for (let row = recording.log.work.executionsUpTo(cursor) - 1; row >= 0; row--) {
    const execution = executions.at(row);
    const operation = execution?.replica === replica ? execution.commands.at(-1)?.operation : undefined;
    if (operation === undefined) continue;
    const receipt = execution?.receipts?.at(-1) ?? '';
    const result = application.readReceipt(receipt);
    const read = application.readOperation(operation);
    return {
      row: read?.row ?? null,
      text: read?.text ?? 'something that nobody can read',
      refused:
        result === null || result.code === 0
          ? null
          : { code: result.name, reason: result.reason, ...lackedIn(receipt) },
    };
  }
  return null;
}
