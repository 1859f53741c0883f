/** The steps that each suite takes. Imports only Node's own modules. */
import { existsSync } from 'node:fs';
import { affectedRows, affectedTests, allCode, isSpec } from '../reach.mjs';
import { fromRoot } from '../run.mjs';

/**
 * The arguments of each step. A step that is absent is left out.
 * @typedef {object} Plan
 * @property {readonly string[]} [types]
 * @property {readonly string[]} [lint]
 * @property {readonly string[]} [rules]
 * @property {readonly string[]} [size]
 * @property {readonly string[]} [vitest]
 * @property {readonly string[]} [rows] a second run of Vitest, for some rows of the shared tests
 * @property {readonly string[]} [playwright]
 * @property {boolean} [installs] whether to install a missing browser and a server for the queue
 * @property {boolean} [isBrowserOptional]
 */

/** @type {ReadonlyMap<string, Plan>} */
export const SUITES = new Map([
  [
    'quick',
    {
      types: [],
      lint: [],
      vitest: ['--project=quick'],
      playwright: ['--project=quick'],
      isBrowserOptional: true,
    },
  ],
  [
    'slow',
    { rules: [], size: [], vitest: ['--project=slow'], playwright: ['--project=slow*'], installs: true },
  ],
  ['soak', { vitest: [], playwright: [], installs: true }],
]);

/**
 * @param {readonly string[]} files
 * @returns {Plan}
 */
export function planForFiles(files) {
  const specs = files.filter(isSpec);
  const inNode = files.filter((path) => !isSpec(path));
  return {
    ...(inNode.length > 0 && { vitest: inNode }),
    ...(specs.length > 0 && { playwright: specs }),
  };
}

/**
 * @param {readonly string[]} changed
 * @returns {Plan}
 */
export function planForChanges(changed) {
  const present = changed.filter((path) => existsSync(fromRoot(path)));
  const isSource = changed.some((path) => !/\.(md|css|txt)$|^docs\/|(^|\/)test\//.test(path));
  const rows = affectedRows(changed);
  return {
    ...(isSource && { types: [] }),
    ...(present.length > 0 && {
      lint: ['--no-errors-on-unmatched', '--files-ignore-unknown=true', ...present],
    }),
    ...planForFiles(affectedTests(changed, allCode())),
    ...(rows && { rows: [...rows.files, '--testNamePattern', rows.pattern] }),
    isBrowserOptional: true,
  };
}
