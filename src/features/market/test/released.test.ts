/** What files and links name of the released market. The shared tests cannot miss it: a lab may be absent. */
import { expect, it } from 'vitest';
import { labOverlays, parseLabId } from '../../../app/routes/features.ts';
import { catalogueIds } from '../../../assembly/catalogue/catalogue.ts';
import { marketModule } from '../model/ledger.ts';
import { parseDealHash } from '../ui/contracts/deals.ts';
import { parseDraftHash } from '../ui/contracts/draft.ts';

const names = (text: string) => text.split(/\s+/);
const all = (some: string[]) => expect.arrayContaining(some);

const bugs = names(`prices-of-firefox prices-of-chromium margin-by-order signature-unchecked nonce-unchecked
  own-clock settled-again rounded-up old-price nonce-kept total-only signed-sums`);
const rows = names(`withdraw trade exercise price series settle bid fund check close contract input decide
  step`);

it('has its scenarios', () => {
  const ofBugs = [...bugs, 'two-browsers'].map((id) => `ledger-${id}`);
  expect(catalogueIds).toEqual(all(['trading-day', 'halted-market', 'lying-oracles', ...ofBugs]));
});

it('has its rows, its workload and its planted mistakes', () => {
  expect(marketModule.operations.map(({ declared }) => declared.name)).toEqual(all(rows));
  expect(marketModule.workloads).toHaveProperty('trading-day');
  expect(marketModule.bugs?.list.map(({ id }) => id)).toEqual(all(bugs));
});

it('has its page, and the panel that open=market names', () => {
  expect(parseLabId('#/contracts')).toBe('contracts');
  expect(labOverlays.map(({ id }) => id)).toContain('market');
});

it.each(names('call put forward spread straddle bet delivery'))('opens #/contracts/%s', (id) => {
  expect(parseDraftHash(`#/contracts/${id}`)).not.toBeNull();
});

it.each(['loan', 'escrow'])('opens #/contracts/%s with an amount', (id) => {
  const found = parseDealHash(`#/contracts/${id}/5`);
  expect([found?.deal.id, found?.typed[0]]).toEqual([id, '5']);
});
