/** Drafts in several tabs, and in a storage that is full. */
import { afterEach, expect, it, vi } from 'vitest';
import { newStorage } from '../../../../../test/support/app/storage.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Loads the drafts anew. `hear` tells this tab that another one has written a key. */
async function openTab() {
  const listeners = new Map();
  vi.stubGlobal('addEventListener', (type, listener) => listeners.set(type, listener));
  vi.resetModules();
  const drafts = await import('../../../course/path/ui/drafts.ts');
  return { ...drafts, hear: (key: string) => listeners.get('storage')?.({ key }) };
}

it('two tabs that have not heard of each other give their drafts different ids', async () => {
  const tabs = [await openTab(), await openTab()];
  vi.spyOn(Date, 'now').mockReturnValue(1_800_000_000_000);
  vi.spyOn(Math, 'random').mockReturnValueOnce(0.25).mockReturnValueOnce(0.75);
  const hashes = tabs.map((tab, index) => {
    newStorage();
    return tab.draftHash(`# Draft ${index}`);
  });
  expect(new Set(hashes).size).toBe(2);
});

it('a full storage deletes no draft, and another tab does not replace the text that it refused', async () => {
  const stored = newStorage();
  const tab = await openTab();
  tab.saveEdit({ id: '1', text: '# One' });
  tab.saveEdit({ id: '2', text: '# Two' });
  vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  tab.saveEdit({ id: '2', text: '# Two, and more' });
  tab.hear('quorumscope.draft.2');
  expect([...stored.values()]).toEqual(['# One', '# Two']);
  expect([tab.isKept('2'), tab.allDrafts()[0].text]).toEqual([false, '# Two, and more']);
});
