/** What the page says about progress and drafts if the browser does not keep them. */
import type { SavedWork } from '../../../../app/routes/features.ts';
import { isKeptInBrowser } from './stored.ts';

export const SAVED_PROGRESS: SavedWork = {
  what: 'your progress',
  advice: 'export your progress in Learn before you leave.',
  isInBrowser: isKeptInBrowser,
};

export const SAVED_DRAFTS: SavedWork = {
  what: 'drafts',
  advice: 'save your draft as a file before you leave.',
  isInBrowser: isKeptInBrowser,
};
