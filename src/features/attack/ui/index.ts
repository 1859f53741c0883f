/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import type { LabUi } from '../../../app/routes/labs.ts';

export const ui: LabUi = {
  page: async () => (await import('./attack-page.tsx')).AttackPage,
  besideVerdicts: ({ protocol, bugs }) => ({
    text: 'Find an attack',
    hash: `#/attack?protocol=${protocol}&bug=${bugs.join() || 'none'}`,
  }),
};
