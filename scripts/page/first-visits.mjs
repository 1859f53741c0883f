/**
 * The modules that the first picture of a screen loads with `import()` or as a worker. The build follows
 * their imports, joins them into a few files (chunks.mjs), and has the browser request these files at once
 * (preload.mjs). scripts/size.mjs fails when a missing module costs a visit too many round trips.
 */

/** @typedef {{ readonly page: readonly string[], readonly workers: readonly string[] }} Starts */

/** The protocol that Home plays, and that the sandbox opens with. */
export const HOME_PROTOCOL = 'pbft';

/** What the engine needs for every run. */
export const RUN = [
  'src/engine/engine.worker.ts',
  'src/session/board/add-board.ts',
  'src/session/narration/narrate.ts',
  'src/core/run/stall/explain.ts',
];

export const REPLICA = 'src/assembly/replica.worker.ts';
export const CHECKS = 'src/session/loading/load-session.ts';

/** @type {Starts} */
export const HOME = {
  page: ['src/features/course/home/ui/home.tsx', 'src/app/stage/glyphs/client-column.tsx'],
  workers: [`src/protocols/${HOME_PROTOCOL}/index.ts`],
};

/** The screens that show a list, and need no engine. */
export const LISTS = {
  learn: 'src/features/course/pages/ui/learn-screen.tsx',
  challenges: 'src/features/course/pages/ui/challenges-screen.tsx',
  teach: 'src/features/teaching/pages/ui/teach-screen.tsx',
};

/** @type {Starts} */
export const SANDBOX = {
  page: [
    'src/app/screens/sandbox/sandbox.tsx',
    'src/app/screens/sandbox/cards/controls.ts',
    'src/app/screens/sandbox/open-address.ts',
    'src/app/routes/view-state.ts',
    'src/app/controls/transport/more-moves.tsx',
    'src/app/stage/fault-overlay/fault-overlay.tsx',
    'src/app/timeline/scrubber/scrubber.tsx',
    'src/app/storage/start.ts',
  ],
  workers: [
    CHECKS,
    'src/engine/captions.ts',
    'src/session/inspection/inside/service.ts',
    'src/session/timeline/service.ts',
  ],
};

/** @type {Starts} */
export const LESSON = {
  page: ['src/features/course/pages/ui/lesson-screen.tsx'],
  workers: [CHECKS, 'src/features/course/lessons/service.ts'],
};

/** The first step of most lessons has a point. */
export const POINT = 'src/features/course/lessons/service/point/point.ts';

/**
 * What a lesson needs if it opens with the ring and the accounts.
 * @type {Starts}
 */
export const BANK = {
  page: ['src/features/course/lessons/ui/accounts/ring-accounts.tsx'],
  workers: [
    'src/session/branches/carried.ts',
    'src/session/run/last-act.ts',
    'src/features/course/lessons/service/accounts/accounts.ts',
  ],
};

/**
 * The lesson that Home's button starts, and what its first picture needs besides `LESSON`.
 * @type {Starts & { readonly id: string }}
 */
export const INTRODUCTION = {
  id: 'twenty-minutes',
  page: [
    'src/features/course/lessons/ui/accounts/accounts.tsx',
    'src/features/course/lessons/ui/accounts/delivery-status.tsx',
  ],
  workers: [
    ...BANK.workers,
    'src/features/course/lessons/service/accounts/deliveries.ts',
    'src/features/course/lessons/service/focus/figures.ts',
  ],
};

/** Visits that begin with more than a screen's own module. They must not get the files of the two above. */
export const OTHER_STARTS = [
  ['src/app/shell/embed/run.tsx', CHECKS],
  ['src/features/course/challenges/service.ts'],
];
