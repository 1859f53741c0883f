/** A lesson or a challenge that is picked or dropped is played, and progress is added. */
import type { FileLinks } from '../../../../app/shell/bar/open-files.ts';
import { openCourseFile } from '../../pages/ui/open-file.ts';

export const links: FileLinks = { open: (page, file, tell) => openCourseFile(page, file, undefined, tell) };
