/**
 * The modules that the first picture of a screen loads with `import()` or as a worker. The build follows
 * their imports, joins them into a few files (chunks.mjs), and has the browser request these files at once
 * (preload.mjs). scripts/size.mjs fails when a missing module costs a visit too many round trips. A
 * feature lists the modules of its own screens in its `build.mjs` (features.mjs).
 */

import { existsSync } from 'node:fs';
import { fromRoot } from '../run.mjs';

/** @typedef {{ readonly page: readonly string[], readonly workers: readonly string[] }} Starts */

/**
 * The modules of an address, or of a part that several addresses need. `needs` names earlier lists.
 * The files of a list that `isLater` are requested when all others have arrived.
 * @typedef {Starts & { name: string, needs: readonly string[], isLater?: boolean }} List
 */

/** @type {(name: string, needs: readonly string[], starts?: Partial<Starts>) => List} */
export const list = (name, needs, starts) => ({ page: [], workers: [], ...starts, name, needs });

/** The protocol that Home plays, and that the sandbox opens with. */
export const HOME_PROTOCOL = 'pbft';

/** What the engine needs for every run. */
export const RUN = [
  'src/engine/engine.worker.ts',
  'src/session/board/board-of.ts',
  'src/session/narration/narrate.ts',
  'src/core/run/stall/explain.ts',
];

/** What a run needs besides, if its board is more than a plain log or table. */
export const ANY_BOARD = 'src/session/board/any-board.ts';

export const REPLICA = 'src/assembly/replica.worker.ts';
export const CHECKS = 'src/session/loading/load-session.ts';

/** A session in a link and a feature's service need these, because they may name a lab's operations. */
export const LABS = 'src/assembly/ledger-modules.ts';

/** The sandbox with the parts of features. The base alone does not have this file. */
const WITH_FEATURES = ['src/sandbox-screen.tsx'].filter((path) => existsSync(fromRoot(path)));

/** @type {Starts} */
export const SANDBOX = {
  page: [
    ...WITH_FEATURES,
    'src/app/screens/sandbox/sandbox.tsx',
    'src/app/screens/sandbox/cards/controls.ts',
    'src/app/screens/sandbox/open-address.ts',
    'src/app/routes/view-state.ts',
    'src/app/stage/fault-overlay/fault-overlay.tsx',
  ],
  workers: [CHECKS, 'src/engine/captions.ts'],
};

/**
 * What the sandbox asks for once its picture is there. Each of these parts has its place kept free.
 * @type {Starts}
 */
export const SANDBOX_LATER = {
  page: ['src/app/timeline/scrubber/scrubber.tsx', 'src/app/storage/start.ts'],
  workers: ['src/session/inspection/inside/service.ts', 'src/session/timeline/diagram-service.ts'],
};

/** An embed begins with more than a screen's own module. */
export const EMBED = ['src/app/shell/embed/run.tsx', CHECKS];
