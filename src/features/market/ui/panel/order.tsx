/**
 * An order for one option. In the middle of a planned day it comes next, and the day goes on after it. With
 * several clients nobody can say which command is next, so there it comes last.
 */

import { OperationForm } from '../../../../app/controls/operations/operation-form.tsx';
import { formatCount } from '../../../../app/format/names.ts';
import { useActions, usePage, useUi } from '../../../../app/store/hooks/use-store.ts';
import { selectCursor } from '../../../../app/store/state/state.ts';
import { usdText } from '../../../../core/kernel/assets.ts';
import type { OperationRow } from '../../../../core/kernel/operation.ts';
import type { ListedOption, MarketPicture } from '../../model/picture.ts';
import { rightWords } from '../../text/commands.ts';

interface OrderProps {
  readonly option: ListedOption;
  readonly market: MarketPicture;
}

export function Order({ option, market }: OrderProps) {
  const { store } = usePage();
  const { intervene, move, restart } = useActions();
  const sent = useUi(({ frame }) => frame?.clients.reduce((sum, { submitted }) => sum + submitted, 0) ?? 0);
  const planned = useUi(({ info }) => info?.load?.count ?? 0);
  const isAlone = useUi(({ info }) => info?.clients === 1);
  const waiting = planned - sent;
  const send = async (row: OperationRow): Promise<boolean> => {
    if (waiting <= 0) return (await intervene({ do: 'submit', row }, 'transfer')) && move({ kind: 'quiet' });
    if (!isAlone) return intervene({ do: 'submit', row }, 'transfer');
    const { frame } = store.getState();
    const cursor = selectCursor(store.getState());
    const isBusy = frame?.clients[0]?.request?.state === 'waiting';
    return (
      (await restart({ insert: { row, after: sent } }, 'transfer')) &&
      (await move({ kind: 'event', target: cursor })) &&
      (!isBusy || (await move({ kind: 'answer' }))) &&
      move({ kind: 'answer' })
    );
  };
  return (
    <section className="inset">
      <h3>
        Trade {option.code}, {rightWords(option, 1)}
      </h3>
      {waiting > 0 && (
        <p className="hint">
          {isAlone
            ? 'Your order is sent next, and the planned commands follow it.'
            : `Your order is sent after ${formatCount(waiting, 'planned command')}.`}
        </p>
      )}
      <OperationForm row={rowFor(option, market)} send={send} />
    </section>
  );
}

/** The chosen account buys one contract at its price if it can, from the account that has most. */
function rowFor({ code, price }: ListedOption, { accounts, risk }: MarketPicture): OperationRow {
  const traders = accounts.filter(({ account }) => account !== 0);
  const [richest, next] = traders.toSorted((a, b) => Number(b.cash - a.cash));
  const chosen = traders.find(({ account }) => account === risk?.account);
  const canBuy = chosen !== undefined && (chosen.equity ?? 0n) - chosen.initial > (price ?? 0n);
  const buyer = canBuy ? chosen : next;
  const seller = buyer === richest ? next : richest;
  return {
    kind: 'trade',
    buyer: buyer?.account ?? 0,
    seller: seller?.account ?? 0,
    series: code,
    quantity: '1',
    premium: usdText(price ?? 0n).replace(/0{1,4}$/, ''),
  };
}
