/** The page's end of the worker that packs its files. */
import { type Connection, connect } from '../../../../session/threads/connect.ts';
import type { PackerCalls } from './serve.ts';

export function connectPacker(): Connection<PackerCalls> {
  return connect<PackerCalls>({
    name: 'the packing',
    startWorker: () => new Worker(new URL('./zip.worker.ts', import.meta.url), { type: 'module' }),
    loadHere: async () => (await import('./serve.ts')).servePacker,
  });
}
