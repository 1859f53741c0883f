/** Progress does not follow a site to its new address. */
import type { MovedLinks } from '../../../../app/routes/links.ts';

export const links: MovedLinks = {
  says: 'Your progress stays at this address, so export it first, and import it under Learn at the new one.',
  action: 'Export my progress',
  save: async (page) => (await import('../../pages/ui/open-file.ts')).saveProgress(page),
};
