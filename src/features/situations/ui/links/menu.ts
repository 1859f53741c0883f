/** The menu's item on the screen of a situation. */
import type { MenuLinks } from '../../../../app/routes/links.ts';

export const links: MenuLinks = {
  screen: 'situation',
  title: 'Save the situation as a file',
  save: async (engine) => (await import('../files.ts')).saveSituationFile(engine),
};
