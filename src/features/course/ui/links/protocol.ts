/** The lessons and challenges on a protocol's page. */
import type { ProtocolLinks } from '../../../../app/routes/links.ts';
import { lessonEntries } from '../../pages/ui/course.ts';
import { challengeEntries } from '../../pages/ui/entries.ts';

export const links: ProtocolLinks = { lessons: () => lessonEntries(), challenges: challengeEntries };
