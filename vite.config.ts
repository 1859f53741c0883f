/**
 * The page's build. `base: './'` makes it work from any folder of any static host; workers are modules with
 * their own hashed file.
 */
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { licences } from './scripts/licences.mjs';
import { offline } from './scripts/offline.mjs';

const { inBuild, inWorker } = licences();

export default defineConfig({
  base: './',
  plugins: [react(), plainWhileDeveloping(), inBuild, offline()],
  worker: { format: 'es', plugins: inWorker },
  build: {
    target: 'es2023',
    // The Content-Security-Policy allows no script or style from a data: address, and small files compress
    // well.
    assetsInlineLimit: 0,
    // Nor does it allow the inline script that this polyfill would be; every browser with es2023 preloads
    // modules.
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
  },
  server: { host: '127.0.0.1' },
});

/**
 * The development server sends inline scripts and styles of its own, which the policy forbids, and style
 * sheets late, so that the words for a page without one would be seen at each reload.
 */
function plainWhileDeveloping(): Plugin {
  return {
    name: 'plain-while-developing',
    apply: 'serve',
    transformIndexHtml: (html) =>
      html
        .replace(/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/, '')
        .replace(/<p class="from-disk">.*?<\/p>/s, ''),
  };
}
