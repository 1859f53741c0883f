/** The workshop's part of the progress file, and the files of its stages. */
import { formatCount } from '../../../../core/text/names.ts';
import type { CourseFileLinks } from '../../../course/pages/ui/open-file.ts';
import { mergeDrafts, useDrafts } from '../drafts.ts';

export const links: CourseFileLinks = {
  exportProgress() {
    const workshop = useDrafts.getState();
    return Object.keys(workshop).length > 0 ? { workshop } : {};
  },
  importProgress({ workshop = {} }) {
    const conflicts = mergeDrafts(workshop);
    if (conflicts === 0) return [];
    return [
      `This browser had different code for ${formatCount(conflicts, 'stage')} of the workshop.`,
      'The newer code opens, and the other is under File, as “Earlier draft 1”.',
    ];
  },
  openStage: async (text) => (await import('../stages.ts')).openStageFile(text),
};
