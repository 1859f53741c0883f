/**
 * The players of a story know only payments. A judge on replicas has the rules of other modules too, which
 * read more records. A proof must show that these are absent, so the players read them as well.
 */
import { extendRules, type LedgerRules, paymentRules } from '../../../../core/ledger/ledger-rules.ts';
import type { LedgerModule } from '../../../../core/ledger/module.ts';
import type { LedgerOperation } from '../../../../core/ledger/operation.ts';
import { transfer } from '../../../../core/ledger/payments.ts';
import { withdrawal } from '../../../../core/ledger/withdrawal.ts';

export function storyRules(modules: readonly LedgerModule[]): LedgerRules {
  const operations = [transfer, withdrawal].map(
    (payment): LedgerOperation => ({
      ...payment,
      check(state, values, tick) {
        // Both operations declare this field.
        const payer = values['account'] as number;
        for (const key of modules.flatMap(({ payerKeys }) => payerKeys?.(payer) ?? [])) state.get(key);
        return payment.check(state, values, tick);
      },
    }),
  );
  return extendRules(paymentRules, { operations });
}
