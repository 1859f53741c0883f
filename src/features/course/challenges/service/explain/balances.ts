/** Says what has become of each payee's money, according to the ledgers of the honest replicas. */
import { groupBy } from '../../../../../core/kernel/maps/group-by.ts';
import { endpointNames } from '../../../../../core/text/names.ts';
import { readBalances } from '../../../lessons/service/accounts/accounts.ts';
import { ownerOf } from '../../../script/model/accounts.ts';
import { parseClaim } from '../../../script/service/expressions.ts';
import { listAllPayments, type Payment } from '../../../script/service/payments.ts';
import { frameAt, replicaIds } from '../../../script/service/reading.ts';
import { type ScriptState, stretchOf } from '../../../script/service/script-state.ts';

const MAX_PAYEES = 3;

/** Empty unless the accounts have names. */
export function describeBalances(scene: ScriptState): string {
  const { owners } = scene;
  if (owners === undefined) return '';
  return [...groupBy(listAllPayments(stretchOf(scene)), ({ row }) => row.to).values()]
    .slice(0, MAX_PAYEES)
    .flatMap(([payment]) => (payment && describePayee(payment, owners, scene)) ?? [])
    .join(' ');
}

/** "Tom has 100 USD at R0, but 0 USD at R1 and R2." Null if no honest replica is running. */
function describePayee(payment: Payment, owners: string, scene: ScriptState): string | null {
  const account = Number(payment.row.to);
  const name = ownerOf(account, owners);
  const range = stretchOf(scene);
  const balances = frameAt(range)
    .replicas.filter(({ status, behaviour }) => status !== 'crashed' && behaviour === 'honest')
    .flatMap(({ id }) => readBalances(id, [account], range, payment).map((balance) => ({ ...balance, id })));
  const changed = balances.filter(({ before, now }) => now !== before);
  const unchanged = balances.filter(({ before, now }) => now === before);
  const [first, ...others] = [...groupBy([...changed, ...unchanged], ({ now }) => now)].map(
    ([amount, group]) => `${amount} at ${endpointNames(group.map(({ id }) => id))}`,
  );
  if (first === undefined) return null;
  if (others.length > 0) return `${name} has ${first}, but ${others.join(', and ')}.`;
  if (changed.length > 0) return `${name} has ${first}.`;
  const wasPaid = replicaIds(scene.run).some((id) =>
    parseClaim(`R${id} has paid account ${account}`, scene)(range),
  );
  return wasPaid ? `${name} was paid, but now has ${first}.` : `${name} has not been paid.`;
}
