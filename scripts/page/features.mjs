/** What the features add to the page's build. Each may have a `build.mjs` that exports `build`. */
import { readdirSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { fromRoot } from '../run.mjs';

/** @typedef {import('./first-visits.mjs').Starts} Starts */

/**
 * All paths begin at the root of the project.
 * @typedef {object} FeatureBuild
 * @property {import('vite').Plugin[]} [plugins]
 * @property {Set<string>} [ownModules] what these plugins have bundled, for the list of licences
 * @property {string} [extraFiles] the offline copy gets the files `assets/NAME.*` only when the page calls
 *   `keepExtraFiles(NAME)`; one feature at most may have them
 * @property {readonly string[]} [precomputed] modules that the build replaces by their data
 * @property {(ids: readonly string[], protocols: readonly string[]) => import('./first-visits.mjs').List[]}
 *   [listVisits] gets the ids of all built modules, and returns what its addresses preload
 * @property {Starts & { name: string, early: readonly string[] }} [joinedScreen] a screen whose modules are
 *   joined into a few files, as the sandbox's are; `early` are parts that most of its visits need at once
 * @property {readonly string[]} [home] the modules of the screen at `#/`
 * @property {readonly (readonly string[])[]} [otherStarts] further visits that must not get these joined
 * files
 * @property {readonly string[]} [commonScreens] the names of the screens' files whose imports are worth
 *   listing in every first visit
 * @property {{ hashes: readonly string[], script: string, styles: string }} [firstScreens] the addresses of
 *   which `index.html` holds a copy, and the files that show it
 */

const files = readdirSync(fromRoot('src'), { recursive: true, encoding: 'utf8' })
  .filter((path) => /^features[\\/][\w-]+[\\/]build\.mjs$/.test(path))
  .sort();

/** @type {readonly FeatureBuild[]} */
export const featureBuilds = await Promise.all(
  files.map(async (path) => (await import(pathToFileURL(fromRoot(`src/${path}`)).href)).build),
);
