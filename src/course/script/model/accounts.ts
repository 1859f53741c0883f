/** Reads the line `show: accounts Alice, Bob`, which names the owners of the accounts 1, 2 and so on. */

export function showsAccounts(show: string): boolean {
  return /^accounts( |$)/.test(show);
}

export function ownerOf(account: number, show: string): string {
  const names = show.slice('accounts'.length).split(',');
  return names[account - 1]?.trim() || `Account ${account}`;
}
