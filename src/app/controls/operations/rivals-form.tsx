/** A button that sends two payments of the same money at once. The ledger will accept only one of them. */
import type { ReactNode } from 'react';
import { useActions, usePage, useUi } from '../../store/hooks/use-store.ts';
import { selectCursor } from '../../store/state/state.ts';
import { useSubmit } from '../../widgets/use-submit.ts';
import '../../widgets/controls.css';

const NO_MONEY = 'No account has money to spend yet. Let the run go on, and try again.';
const IN_LOCAL_VIEW = 'This needs the true balances. Choose “What is true” below the ring first.';

export function RivalsForm({ onSent }: { readonly onSent: () => void }): ReactNode {
  const { engine, store } = usePage();
  const { interveneAll, notify, pause } = useActions();
  const hasAccounts = useUi(({ info }) => (info?.accounts.length ?? 0) > 0);
  const onSubmit = useSubmit(async () => {
    pause();
    const commands = await engine.rivalPayments(selectCursor(store.getState()));
    const text = store.getState().frame?.viewer === undefined ? NO_MONEY : IN_LOCAL_VIEW;
    if (commands === null) notify('transfer', { tone: 'problem', text });
    else if (await interveneAll(commands, 'transfer')) onSent();
  });
  if (!hasAccounts) return null;
  return (
    <form className="ctl-form ctl-read" aria-label="Two rival payments" onSubmit={onSubmit}>
      <div className="ctl-wide">
        <button type="submit" className="button" title="Two clients send it to two payees at once.">
          Spend the same money twice
        </button>
      </div>
    </form>
  );
}
