/**
 * The page's build. `base: './'` makes it work from any folder of any static host. scripts/page/chunks.mjs
 * cuts it into files.
 */

import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { offlinePlugin } from './scripts/offline.mjs';
import {
  codeSplitting,
  separateSha512,
  shortPreloadLists,
  unnumberedSharedFiles,
  workersInOneBuild,
} from './scripts/page/chunks.mjs';
import { classicScripts } from './scripts/page/classic.mjs';
import { featureBuilds } from './scripts/page/features.mjs';
import { firstScreens } from './scripts/page/first-screens/plugin.mjs';
import { licencesPlugin, TYPEFACE } from './scripts/page/licences.mjs';
import { manualPlugin } from './scripts/page/manual/plugin.mjs';
import { namedSizes } from './scripts/page/named-sizes.mjs';
import { precomputedModules } from './scripts/page/precomputed.mjs';
import { preloadScript } from './scripts/page/preload.mjs';

export default defineConfig({
  base: './',
  plugins: [
    react(),
    plainWhileDeveloping(),
    withoutComments(),
    workersInOneBuild(),
    separateSha512(),
    unnumberedSharedFiles(),
    shortPreloadLists(),
    precomputedModules(),
    featureBuilds.flatMap(({ plugins = [] }) => plugins),
    licencesPlugin(...featureBuilds.map(({ ownModules }) => ownModules ?? []), [TYPEFACE]),
    manualPlugin(),
    preloadScript(),
    classicScripts(),
    featureBuilds.map((build) => build.firstScreens && firstScreens(build.firstScreens)),
    offlinePlugin(),
  ],
  css: { postcss: { plugins: [namedSizes()] } },
  build: {
    target: 'es2023',
    // The Content-Security-Policy allows no script or style from a data: address, and small files compress
    // well.
    assetsInlineLimit: 0,
    // Nor does it allow the inline script that this polyfill would be; every browser with es2023 preloads
    // modules.
    modulePreload: { polyfill: false },
    rolldownOptions: {
      // `loadProtocol()` finds a protocol by its folder, and its pattern also fits the kit.
      // The workshop's plugin builds whole workers, so its time is no reason for a warning.
      checks: { ineffectiveDynamicImport: false, bundlerTimings: false },
      // A protocol then imports only the files of the kit that it uses.
      treeshake: { moduleSideEffects: [{ test: /\/src\/protocols\/kit\//, sideEffects: false }] },
      // A first visit carries hundreds of file names, and hexadecimal ones compress better.
      output: { codeSplitting: codeSplitting(), hashCharacters: 'hex' },
    },
    reportCompressedSize: false,
    // The lessons and the decoders are over Vite's 500 kB. scripts/size.mjs limits what a visit loads.
    chunkSizeWarningLimit: 1500,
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

/** The comments in `index.html` are for developers, and every visit would load them. */
function withoutComments(): Plugin {
  return { name: 'without-comments', transformIndexHtml: (html) => html.replace(/\s*<!--.*?-->/gs, '') };
}
