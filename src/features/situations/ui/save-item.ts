/** The menu's item on the screen of a situation. The first visit loads this file. */
import type { SaveItem } from '../../../app/extensions/extensions.ts';

export const saveItem: SaveItem = {
  screen: 'situation',
  title: 'Save the situation as a file',
  save: (engine) => import('./files.ts').then((module) => module.saveSituationFile(engine)),
};
