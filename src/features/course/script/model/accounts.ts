/** Reads the line `show: accounts Alice, Tom`, which names the owners of the accounts 1, 2 and so on. */
import type { DisplayNames } from '../../../../core/kernel/ids.ts';
import { applyNames } from '../../../../core/text/display-names.ts';

const USUAL_OWNERS = 'accounts Alice, Tom, Susan';

/** The owners of `ring and accounts`, or the earlier ones if it names none. Null for other pictures. */
export function ownersOnRing(show: string, earlier = USUAL_OWNERS): string | null {
  const [, owners] = /^ring and (accounts(?: .*)?)$/.exec(show) ?? [];
  return owners === 'accounts' ? earlier : (owners ?? null);
}

export function showsAccounts(show: string): boolean {
  return /^accounts( |$)/.test(show);
}

export function readNames(show: string): DisplayNames {
  const written = show.slice('accounts'.length).split(',');
  const owners = written.map((name, index) => [index + 1, name.trim()]);
  return { accounts: Object.fromEntries(owners.filter(([, name]) => name !== '')) };
}

export function ownerOf(account: number, show: string): string {
  return applyNames(`Account ${account}`, readNames(show));
}
