/** Practice's part of the progress file. */
import type { CourseFileLinks } from '../../../course/pages/ui/open-file.ts';
import { mergePracticeProgress, practiceProgress } from '../progress.ts';

export const links: CourseFileLinks = {
  exportProgress() {
    const practice = practiceProgress();
    return practice.length > 0 ? { practice } : {};
  },
  importProgress({ practice = [] }) {
    mergePracticeProgress(practice);
    return [];
  },
};
