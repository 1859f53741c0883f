/** The speaker's window of a lesson also serves a lecture in the sandbox. */
import type { LectureLinks } from '../../../../app/routes/links.ts';
import { routes, SANDBOX_LECTURE } from '../../path/ui/routes.ts';

export const links: LectureLinks = {
  speakerHash: (speaker) => routes.lesson.hash({ lesson: SANDBOX_LECTURE, speaker }),
};
