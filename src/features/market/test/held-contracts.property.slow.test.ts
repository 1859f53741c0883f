/**
 * Contracts on the ledger: whatever terms and deposits are sent, every verdict holds, and all money returns.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decimalText } from '../../../core/kernel/amount.ts';
import { snapshotToTrie } from '../../../core/ledger/application.ts';
import { createTrieView } from '../../../core/ledger/state/view.ts';
import { contracts } from '../model/clearing/progress.ts';
import { checkTerm, partiesOf } from '../model/contracts/bounds.ts';
import { termCodec } from '../model/contracts/bytes.ts';
import { recall } from '../model/contracts/escrow.ts';
import { evaluate } from '../model/contracts/expression.ts';
import { checkConservation, clearingOf, price, verdictsOf } from './support/clearing.ts';
import { drawnMove, drawnTerm } from './support/drawn-contracts.ts';

const accounts = { ann: 1, bob: 2 } as const;
const c1 = parseInt('C1', 36);

it('hold what was paid in, until they pay it out', async () => {
  await fc.assert(
    fc.property(drawnTerm, fc.array(drawnMove, { maxLength: 12 }), (term, moves) => {
      const market = clearingOf({ 1: '1', 2: '1' });
      const verdicts = verdictsOf(market);
      const send = (row: Parameters<typeof market.send>[0]) => {
        const code = market.send(row);
        const broken = verdicts.filter(({ check }) => check(market.execution) !== null);
        expect([checkConservation(market.state), ...broken.map(({ id }) => id)]).toEqual([null]);
        return code;
      };
      send({ kind: 'deposit', account: 1, asset: 'BTC', amount: '1', id: 'a' });
      send({ kind: 'deposit', account: 2, asset: 'BTC', amount: '1', id: 'b' });
      const parties = partiesOf(term).map((party) => accounts[party as 'ann' | 'bob']);
      const opened = send({ kind: 'contract', contract: 'C1', parties, term: termCodec.write(term) });
      fc.pre(parties.length > 0);
      expect(opened).toBe(checkTerm(term, 0n) === null ? 'OK' : 'E_TERM');
      let time = 990n;
      for (const { wait, which } of moves) {
        time += wait < 1n ? 1n : wait;
        send(price('60000', `${time}s`));
        const now = contracts.read(createTrieView(snapshotToTrie(market.state)), c1);
        const cases = now?.term.kind === 'when' ? now.term.cases : [];
        const action = cases[which % Math.max(cases.length, 1)]?.action;
        const amount = now && action?.kind === 'deposit' ? evaluate(action.amount, recall(now.state)) : 0n;
        if (action?.kind === 'deposit' && amount > 0n) {
          const [asset, decimals] = action.asset === 1 ? (['USD', 6] as const) : (['BTC', 8] as const);
          const account = accounts[action.by as 'ann' | 'bob'];
          send({ kind: 'input', account, contract: 'C1', asset, amount: decimalText(amount, decimals) });
        } else send({ kind: 'step', contract: 'C1' });
      }
      send(price('60000', '30d'));
      send({ kind: 'step', contract: 'C1' });
      if (opened === 'OK')
        expect(market.record('contract', 'C1').slice(1)).toEqual(['–', 'nothing: it is closed']);
    }),
    { numRuns: 100 },
  );
});
