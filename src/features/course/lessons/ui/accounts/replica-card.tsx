/** One replica of the picture `accounts`: the payments in their order of arrival, and its balances. */

import { Crown } from 'lucide-react';
import type { ReactNode } from 'react';
import { useValueColours, ValueChip } from '../../../../../app/parts/value-chip.tsx';
import { Button } from '../../../../../app/widgets/button.tsx';
import { useNamed } from '../../../../../app/widgets/names.ts';
import { ownerOf } from '../../../script/model/accounts.ts';
import type { Balance, Delivery, ReplicaAccounts } from '../../model/accounts.ts';

interface ReplicaCardProps {
  readonly replica: ReplicaAccounts;
  readonly show: string;
  /** The number of payments in the run. */
  readonly places: number;
  /** The letter of the payment in the learner's hand. */
  readonly picked: string;
  readonly onDeliver: ((delivery: Delivery) => void) | undefined;
}

export function ReplicaCard(props: ReplicaCardProps): ReactNode {
  const named = useNamed();
  const { replica, show, places, picked, onDeliver } = props;
  const { id, role, received, deliverable, balances } = replica;
  const colourOf = useValueColours();
  const paid = received.find(({ outcome }) => outcome === 'paid');
  // A replica that already has the picked payment takes the next one, so that no press is in vain.
  const offered = onDeliver && (deliverable.includes(picked) ? picked : deliverable[0]);
  const emptyPlaces = balances.length === 0 ? 0 : places - received.length;
  return (
    <section
      className="accounts-card"
      aria-label={named(`R${id}, ${role ?? 'computer'}`)}
      data-accounts-of={id}
      data-role={role}
      data-colour={colourOf(paid?.letter)}
    >
      <b className="accounts-name">{named(`R${id}`)}</b>
      {role !== null && <Role {...replica} />}
      {balances.length > 0 && <p className="accounts-order">Arrivals:</p>}
      <ol>
        {received.map(({ letter, outcome }) => (
          <li key={letter} data-outcome={outcome} data-colour={colourOf(letter)}>
            <ValueChip name={letter} /> <span key={outcome}>{outcome}</span>
          </li>
        ))}
        {Array.from({ length: emptyPlaces }, (_, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: an empty place is known by its position.
          <li key={index} aria-hidden>
            {offered && index === 0 && `Give ${offered}`}
          </li>
        ))}
      </ol>
      <dl>
        {balances.map((balance) => (
          <BalanceRow key={balance.account} balance={balance} owner={ownerOf(balance.account, show)} />
        ))}
      </dl>
      {onDeliver && balances.length > 0 && (
        <Button
          look="accounts-give"
          aria-label={named(offered ? `Give ${offered} to R${id}` : `R${id} has all the payments`)}
          aria-disabled={!offered}
          onClick={() => offered && onDeliver({ letter: offered, replica: id })}
        />
      )}
    </section>
  );
}

/** A follower shows the order that the leader has told it. */
function Role({ role, proposed }: ReplicaAccounts): ReactNode {
  if (role !== 'follower')
    return (
      <p className="accounts-role">
        {role === 'leader' && <Crown size="1.1em" />} {role}
      </p>
    );
  return (
    <p className="accounts-role">
      {proposed.length > 0 && (
        <>
          <Crown size="1.1em" role="img" aria-label="The leader" /> says
        </>
      )}
      {proposed.map((letter) => (
        <ValueChip key={letter} name={letter} />
      ))}
    </p>
  );
}

function BalanceRow({ balance, owner }: { readonly balance: Balance; readonly owner: string }): ReactNode {
  const named = useNamed();
  const { before, now } = balance;
  const [amount, asset] = now.split(/\s/);
  const isChanged = before !== now;
  return (
    <div data-changed={isChanged}>
      <dt>{named(owner)}</dt>
      <dd>
        {isChanged && <del aria-hidden>{`${before.split(/\s/)[0]} →`}</del>} <b>{amount}</b>{' '}
        <span>{asset}</span>
      </dd>
    </div>
  );
}
