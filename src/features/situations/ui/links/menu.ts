/** The menu's item on the screen of a situation. */
import type { MenuLinks } from '../../../../app/routes/links.ts';
import { saveSituationFile } from '../files.ts';

export const links: MenuLinks = {
  screen: 'situation',
  title: 'Save the situation as a file',
  save: saveSituationFile,
};
