/** The base does what its extensions say, and nothing of it without them. */
import { globSync } from 'node:fs';
import { basename } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { setExtensions } from '../../../src/app/extensions/extensions.ts';
import { hasManual } from '../../../src/app/manual/files.ts';
import { hasProof } from '../../../src/app/routes/protocols.ts';
import { actionForKey } from '../../../src/app/screens/sandbox/keys.ts';
import { isOrdinaryVisit } from '../../../src/app/shell/preload.ts';
import { extensions } from '../../../src/extensions.ts';
import { DECK_KEYS } from '../../../src/features/deck/ui/in-sandbox.ts';

afterEach(() => setExtensions({}));

it('leaves to the files of links only the lists that several features fill', () => {
  const kinds = globSync('src/features/*/ui/links/*').map((path) => basename(path));
  const single = kinds.filter((kind) => kinds.indexOf(kind) === kinds.lastIndexOf(kind));
  expect(single).toEqual([]);
});

it('knows of proofs only from its extensions', () => {
  expect(hasProof('pbft')).toBe(false);
  setExtensions(extensions);
  expect(['pbft', 'raft'].map(hasProof)).toEqual([true, false]);
});

it('leaves the manual out if it gets another Help', () => {
  setExtensions(extensions);
  expect(hasManual()).toBe(true);
  setExtensions({ Help: () => null });
  expect(hasManual()).toBe(false);
});

it('treats further keys of the sandbox like its own letters', () => {
  const press = { key: 'm', shiftKey: false, target: null };
  expect(actionForKey(press, { letterKeys: true })).toBeNull();
  expect(actionForKey(press, { letterKeys: true }, DECK_KEYS)).toBe(DECK_KEYS.m);
  expect(actionForKey(press, { letterKeys: false }, DECK_KEYS)).toBeNull();
});

it.each([
  [{}, true],
  [{ preload: 'off' }, false],
])('preloads a page with the attributes %j: %s', (dataset, expected) => {
  vi.stubGlobal('document', { documentElement: { dataset } });
  vi.stubGlobal('location', new URL('https://host.example/'));
  vi.stubGlobal('origin', 'https://host.example');
  expect(isOrdinaryVisit()).toBe(expected);
});
