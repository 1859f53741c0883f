/** A lecturer's address holds the speaker's notes, so Share offers the students' address instead. */
import type { ShareLinks } from '../../../../app/routes/links.ts';
import { studentsLink } from '../../path/model/file-link.ts';

export const links: ShareLinks = { forSharing: studentsLink };
