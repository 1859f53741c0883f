/** Compares the replicas' ledgers at the end of a phase with each other, and with a correct one. */
import type { Snapshot } from '../../../../core/kernel/application.ts';
import { invariant } from '../../../../core/kernel/assert.ts';
import type { Digest, ReplicaId } from '../../../../core/kernel/ids.ts';
import { getOrInsert } from '../../../../core/kernel/maps/remembered.ts';
import type { PageRun } from '../../../../session/run/page-run.ts';
import { layersOf } from '../../model/clearing/guarantee.ts';
import { type Phase, seller } from '../../model/day.ts';
import type { Moment } from '../../model/outcome.ts';
import { marketState } from '../state.ts';
import { type Ledger, readLedger, readSnapshot } from './ledger.ts';
import { listResults, measureLoss } from './loss.ts';

/** @param earlier a cursor after the trade, at which the waterfall has not paid anything yet */
export function readMoment(run: PageRun, phase: Phase, cursor: number, earlier: number): Moment {
  const liars = run.assembly.plan.commands.flatMap((sent) => (sent.do === 'behave' ? sent.replica : []));
  const ledgers = groupByState(run, cursor, liars).map((keepers) => readLedger(run, keepers, cursor));
  const [first] = ledgers;
  invariant(first, 'expected a replica that does not lie');
  const { market } = first;
  const fork = ledgers.find(({ log }) =>
    log.some((operations, at) => `${operations}` !== `${first.log[at]}`),
  );
  const vote = ledgers.length > 1 ? 'outvoted' : 'agreed';
  const verdict = fork ? 'forked' : isCorrect(run, first) ? vote : 'wrong';

  const before = marketState(readSnapshot(run, market.replica, earlier), market.slot, first.state.pricer);
  const loss = measureLoss(first, fork, layersOf(before.view, seller, before), phase);
  const books = ledgers.map((ledger) => ledger.books);
  return { phase, cursor, market, verdict, books, liars, loss, traders: listResults(run, first, loss) };
}

/** The largest group comes first. */
function groupByState(run: PageRun, cursor: number, liars: readonly ReplicaId[]): ReplicaId[][] {
  const { application, plan } = run.assembly;
  const groups = new Map<Digest, ReplicaId[]>();
  for (let replica = 0; replica < plan.replicas; replica++) {
    if (liars.includes(replica)) continue;
    const root = application.root(readSnapshot(run, replica, cursor));
    getOrInsert(groups, root, (): ReplicaId[] => []).push(replica);
  }
  return [...groups.values()].sort((a, b) => b.length - a.length);
}

function isCorrect({ assembly: { application } }: PageRun, { log, market }: Ledger): boolean {
  const correct = log.reduce<Snapshot>(
    (state, operations, at) => application.execute(state, at + 1, operations).state,
    application.genesis,
  );
  return application.root(correct) === market.root;
}
