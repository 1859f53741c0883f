/** The market in the ledger of one replica at the playhead. */

import { type AskState, useAsk, useRunKey } from '../../../../app/store/hooks/use-ask.ts';
import { useCursor, useUi } from '../../../../app/store/hooks/use-store.ts';
import type { ReplicaId } from '../../../../core/kernel/ids.ts';
import type { MarketPicture } from '../../model/picture.ts';
import { marketCalls } from '../calls.ts';

/**
 * Asks again only when this replica has executed something, because only then its ledger changes.
 * @param replica null asks nothing
 * @param account whose risk is computed; null for the account that is nearest to a call for more money
 */
export function useMarket(replica: ReplicaId | null, account: number | null): AskState<MarketPicture> {
  const cursor = useCursor();
  const run = useRunKey();
  const ledger = useUi(({ frame }) => {
    const found = replica === null ? undefined : frame?.replicas[replica];
    return `${found?.glyph?.executedSlot}|${found?.root}`;
  });
  const key = replica === null ? null : [run, replica, account, ledger].join('|');
  return useAsk<MarketPicture>(key, (engine) => marketCalls(engine).market(cursor, replica ?? 0, account));
}
