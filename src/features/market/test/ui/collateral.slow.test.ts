/** Each falsification of the proof of collateral is caught by the check that the page marks. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { good } from '../../../../../test/support/pages.ts';
import { buyer, members, seller, taker } from '../../model/day.ts';
import { isFalse } from '../../model/proofs/folded-tree.ts';
import { auditCollateral } from '../../service/day/audit.ts';
import { describeVerdict } from '../../text/tree.ts';
import { AuditResult } from '../../ui/collateral/audit-result.tsx';

const usd = 1_000_000n;
const balances = [102_000, 80_000, 250_000, 250_000];

const falsified = members.flatMap((account, at) => {
  const others = members.filter((member) => member !== account);
  const sides = account === seller || account === buyer ? { sides: others } : {};
  const own = balances[at];
  return [
    ['none', 'balance', account, 0, { line: [account] }, own],
    ['none', 'balance', account, own - 1, { line: [account] }, 1],
    ['none', 'balance', account, own, {}, 0],
    ['none', 'balance', account, own + 1, { line: [account], custody: others }, 0],
    ['none', 'hide', account, 0, { line: [account], ...sides }, own],
    ['none', 'take', account, 0, { bank: ['auditor'] }, own],
  ];
});

it.each([
  ...['none', 'price', 'margin', 'balance', 'shared'].map((fault) => [fault, 'none', seller, 0, {}, 0]),
  ['liars', 'none', seller, 0, { bank: ['auditor'] }, 82_000],
  ['liars', 'hide', taker, 0, { line: [taker], bank: ['auditor'] }, 332_000],
  ...falsified,
])('fault %s, falsification %s of %i to %i: %j', async (fault, kind, account, balance, noticed, missing) => {
  const day = { rise: 30, fund: 20_000, fault };
  const audit = good(await auditCollateral(day, { kind, account, balance: BigInt(balance) * usd }));
  const failed = audit.checks.filter(({ noticedBy }) => noticedBy.length > 0);
  expect(Object.fromEntries(failed.map(({ name, noticedBy }) => [name, noticedBy]))).toEqual(noticed);
  expect(audit.real.debts - audit.real.custody).toBe(BigInt(missing) * usd);
  expect(audit.signed.debts > audit.signed.custody).toBe('custody' in noticed);

  // Whoever the page does not name passes all ten checks, including those that the page leaves out.
  const named = Object.values(noticed).flat();
  for (const trader of audit.proofs.traders) expect(trader.accepts).toBe(!named.includes(trader.account));

  const html = renderToStaticMarkup(createElement(AuditResult, { audit, viewer: account, onView() {} }));
  const { line = [], ...others } = noticed;
  expect(html.match(/(?<=data-check=")\w+(?=" data-failed="true")/g) ?? []).toEqual(Object.keys(others));
  const verdicts = [...html.matchAll(/data-account="(\d+)".*?data-accepts="(\w+)"/g)];
  expect(Object.fromEntries(verdicts.map(([, owner, accepts]) => [owner, accepts]))).toEqual(
    Object.fromEntries(members.map((member) => [member, `${!named.includes(member)}`])),
  );
  expect(html.match(/\w+(?=<\/code>)/)[0]).toBe(audit.proofs.hash.slice(0, 4));

  // A trader blames the totals only if they differ.
  const said = audit.proofs.traders.map(describeVerdict);
  const blame = (name) => describeVerdict({ failed: [name], hash: '' });
  for (const name of ['custody', 'sides']) expect(said.includes(blame(name))).toBe(name in noticed);
  expect(html.match(/aria-pressed/g)).toHaveLength(audit.proofs.traders.length);

  const { tree, signers, refusers } = audit.proofs;
  expect(tree.leaves.filter(isFalse).flatMap(({ accounts }) => accounts)).toEqual(line);
  expect(tree.leaves.some((leaf) => leaf.kind === 'missing')).toBe(kind === 'hide');
  expect(tree.leaves.reduce((sum, { cash }) => sum + cash, 0n)).toBe(tree.root.cash);

  // Only accomplices sign false books, and the remaining replica refuses.
  expect(html.includes('data-role="accomplice"')).toBe(line.length > 0);
  if (line.length > 0) expect([...signers, ...refusers].sort()).toEqual([0, 1, 2, 3]);
  else if (fault === 'none') expect(refusers).toEqual([]);
});
