/** A client is called after the person for whom it acts, and no two clients get the same name. */
import { expect, it } from 'vitest';
import { people } from '../../src/core/scenario/builders.ts';
import { applyNames } from '../../src/core/text/display-names.ts';
import { addClientNames } from '../../src/session/frames/text/client-names.ts';
import { isPerson } from '../../src/session/frames/text/clients.ts';
import { sandbox } from '../support/app/sandbox.ts';

function paying(account: number, to: number, more = {}) {
  return { submitted: 1, onlyAccount: account, request: { account, operation: { row: { to } } }, ...more };
}

function namesOf(clients: readonly object[], names = people(3)) {
  const numbered = clients.map((client, number) => ({ ...client, id: `c${number}` }));
  return addClientNames(names, numbered);
}

it.each([
  ['two payers', [paying(1, 3), paying(2, 3)], ['Alice', 'Tom']],
  ['two payees', [paying(1, 2), paying(1, 3)], ['Alice (paying Tom)', 'Alice (paying Susan)']],
  ['one payee', [paying(1, 2), paying(1, 2)], ['Alice (c0)', 'Alice (c1)']],
  ['a later payee', [paying(1, 2, { submitted: 2 }), paying(1, 3)], ['Alice (c0)', 'Alice (paying Susan)']],
  ['a payer without a name', [paying(1, 2), paying(9, 2)], ['Alice', 'The second client']],
  ['one among three', [paying(1, 2), paying(9, 2), paying(3, 2)], ['Alice', 'The second client', 'Susan']],
  ['changing payers', [paying(2, 3, { onlyAccount: undefined })], ['The client']],
])('names the clients of %s', (_, clients, expected) => {
  expect(clients.map((_, number) => applyNames(`c${number}`, namesOf(clients)))).toEqual(expected);
});

it('replaces the noun with the id, and leaves other ids and hashes alone', () => {
  const text = 'Client c0, the client c0, c0/1, r0-c0-3, c0a1, c012';
  expect(applyNames(text, namesOf([paying(1, 2)]))).toBe('Alice, Alice, c0/1, r0-c0-3, c0a1, c012');
  expect(applyNames(text, namesOf([paying(1, 2)], { replicas: { 0: 'S1' } }))).toBe(text);
});

it('draws an id only for the clients whose sentences use it', () => {
  const clients = [paying(1, 2), paying(1, 2), paying(2, 3), { request: null }];
  const names = namesOf(clients);
  const drawn = clients.map((client, number) => isPerson({ ...client, id: `c${number}` }, { names }));
  expect(drawn).toEqual([false, false, true, true]);
});

it('names Alice when her request is lost', async () => {
  const page = await sandbox('first-light');
  await page.use('crash', 0);
  await page.play(1);
  const { narration, names } = page.now().frame;
  const caption = applyNames(narration.sentences.join(' '), names);
  expect(caption).toContain('Alice');
  expect(caption).not.toContain('c0');
});

it.each([
  ['c0’s payment waits', 'Alice’s payment to Tom waits'],
  ['client c0’s request waits', 'Alice’s request to pay Tom waits'],
  ['client c0’s payment B waits', 'Alice’s payment B waits'],
  // The chip of a letter follows this text.
  ['client c0’s payment ', 'Alice’s payment '],
  ['c1’s payment 2 waits', 'Alice’s payment 2 (c1) waits'],
])('puts no bracket between a payer and what is hers: %s', (text, expected) => {
  const names = namesOf([paying(1, 2), paying(1, 3, { submitted: 2 })]);
  expect(applyNames(text, names)).toBe(expected);
});
