/** A second start finds the running page, because the browser keeps a visitor's work by port. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { serve } from '../../scripts/static-server.mjs';

const SHOW = new URL('../../scripts/show.mjs', import.meta.url).href;
const folders: string[] = [];
const children: ChildProcess[] = [];

afterAll(() => {
  for (const child of children) child.kill();
  for (const folder of folders) rmSync(folder, { recursive: true, force: true });
});

function buildPage(digest: string): string {
  const root = mkdtempSync(join(tmpdir(), 'quorumscope-'));
  writeFileSync(join(root, 'files.json'), JSON.stringify({ 'index.html': digest }));
  folders.push(root);
  return root;
}

/** Returns the ports in the addresses that a start prints, the page's own first. */
async function start(root: string, port: number): Promise<number[]> {
  const options = JSON.stringify({ root, port, isOpened: false });
  const program = `await (await import('${SHOW}')).servePage(${options}); console.log('started');`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', program]);
  children.push(child);
  let printed = '';
  for await (const chunk of child.stdout) {
    printed += chunk;
    if (printed.endsWith('started\n')) break;
  }
  return [...printed.matchAll(/127\.0\.0\.1:(\d+)/g)].map((match) => Number(match[1]));
}

/** Serves a page on a port whose successor is free. */
async function occupyPort(root: string) {
  for (;;) {
    const { address, close } = await serve({ root, port: 0 });
    const port = Number(new URL(address).port);
    const next = await serve({ root, port: port + 1 }).catch(() => null);
    await next?.close();
    if (next !== null) return { port, close };
    await close();
  }
}

test('a second start reuses the running copy', async () => {
  const root = buildPage('same');
  const { port, close } = await occupyPort(root);
  expect(await start(root, port)).toEqual([port]);
  await close();
});

test('if something else has the port, each start takes the same other one, and names both', async () => {
  const { port, close } = await occupyPort(buildPage('another version'));
  const root = buildPage('ours');
  const [taken, usual] = await start(root, port);
  expect([taken > port, usual]).toEqual([true, port]);
  expect(await start(root, port)).toEqual([taken, port]);
  await close();
});
