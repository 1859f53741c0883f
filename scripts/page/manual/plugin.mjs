/**
 * Adds the manual to the built page, and serves it while developing. The manual is data that the page fetches
 * on demand, so no script contains it.
 */
import { extname } from 'node:path';
import { CONTENT_TYPES } from '../../static-server.mjs';
import { buildManual } from './site.mjs';

/** @returns {import('vite').Plugin} */
export function manualPlugin() {
  return {
    name: 'manual',
    generateBundle() {
      const { files, problems } = buildManual();
      // A dead link fails a test. It must not stop somebody who has removed a feature from building the page.
      for (const problem of problems) this.warn(problem);
      for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source });
    },
    configureServer({ middlewares, watcher }) {
      /** @type {ReturnType<typeof buildManual> | undefined} */
      let manual;
      watcher.on('all', () => {
        manual = undefined;
      });
      middlewares.use('/manual', ({ url = '' }, response) => {
        manual ??= buildManual();
        const source = manual.files.get(`manual${url}`);
        if (source === undefined) response.writeHead(404).end();
        else
          response
            .writeHead(200, { 'Content-Type': CONTENT_TYPES[extname(url)] ?? 'application/octet-stream' })
            .end(source);
      });
    },
  };
}
