/** A copied link comes with a warning if it leads nowhere on another machine. */
import { afterEach, expect, it, vi } from 'vitest';
import { copyLink } from '../../../src/app/widgets/copy-link.ts';

afterEach(() => vi.unstubAllGlobals());

it.each([
  ['http://127.0.0.1:4173/', true],
  ['http://localhost/q/', true],
  ['http://[::1]:8080/', true],
  ['http://0.0.0.0:8000/', true],
  ['https://example.org/q/', false],
  ['https://localhost.example.org/', false],
])('a link to %s gets a warning: %s', async (site, isWarned) => {
  const write = vi.fn();
  vi.stubGlobal('location', new URL('#/assign', site));
  vi.stubGlobal('navigator', { clipboard: { write } });
  vi.stubGlobal('ClipboardItem', Object);
  const { message } = await copyLink('#/lesson/one-liar');
  const [[[item]]] = write.mock.calls;
  expect(await (await item['text/plain']).text()).toBe(`${site}#/lesson/one-liar`);
  expect(message.includes('this machine')).toBe(isWarned);
});
