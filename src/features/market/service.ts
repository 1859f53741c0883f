/** What the market's panel asks the engine about the open run, and the runs of its lab. */
import '../../assembly/known.ts';
import { listModules } from '../../assembly/ledger.ts';
import type { ReplicaId } from '../../core/kernel/ids.ts';
import { defineCall, type Problem, refuseOtherReplica } from '../../session/open/call.ts';
import type { OpenSession } from '../../session/open/open-session.ts';
import type { Day } from './model/day.ts';
import { marketModule } from './model/ledger.ts';
import type { MarketPicture, Proofs } from './model/picture.ts';
import type { AccountStatement } from './model/proofs/bundle.ts';
import type { CollateralAudit, Falsification } from './model/proofs/falsification.ts';
import { playDay } from './service/day/play.ts';
import { playScenario } from './service/played.ts';
import { wholeMarket } from './service/whole-market.ts';

export const service = (session: OpenSession) => ({
  /**
   * The market as this replica's state describes it, with the risk of one account: null for the one that is
   * nearest to a call for more money.
   */
  market: defineCall({
    full: (cursor: number, replica: ReplicaId, account: number | null): MarketPicture | Problem =>
      withoutMarket(session) ??
      wholeMarket(session.run, session.within(cursor), replica, account) ?? {
        problem: `R${replica} is down, so nobody can read its ledger`,
      },
    local: (view, full, _cursor, replica) => refuseOtherReplica(view, replica) ?? full(),
  }),

  day: defineCall({ full: playDay, local: 'same' }),
  collateral: defineCall({
    async full(day: Day, falsification: Falsification): Promise<CollateralAudit | Problem> {
      const { auditCollateral } = await import('./service/day/audit.ts');
      return auditCollateral(day, falsification);
    },
    local: 'same',
  }),
  played: defineCall({ full: playScenario, local: 'same' }),

  /** The newest certificate, with what it proves to this account. */
  statement: defineCall({
    async full(cursor: number, account: number): Promise<AccountStatement | Problem> {
      const { statementFor } = await import('./service/statement-for.ts');
      return withoutMarket(session) ?? statementFor(session.run, session.within(cursor), account);
    },
    // A certificate needs the signatures of others.
    local: ({ replica }) => ({ problem: `R${replica} alone can certify nothing` }),
  }),

  /** What the newest certificate proves to each trader; null while there is none. */
  proofs: defineCall({
    async full(cursor: number): Promise<Proofs | null> {
      const { proofsAt } = await import('./service/proofs.ts');
      return withoutMarket(session) === null ? proofsAt(session.run, session.within(cursor)) : null;
    },
    local: () => null,
  }),
});

function withoutMarket({ run }: OpenSession): Problem | null {
  const hasMarket = listModules(run.assembly.plan).includes(marketModule);
  return hasMarket ? null : { problem: 'this ledger has payments only, and no market' };
}
