/** The teacher's tools, as Teach and the search list them. */

import type { NavEntry } from '../../../../app/routes/entry.ts';
import { EXAMPLE } from '../../../course/pages/model/example.ts';
import { routes } from '../../../course/path/ui/routes.ts';
import { deckRoute } from '../../../deck/ui/route.ts';
import { toolFigures } from '../../tools/ui/tool-figures.tsx';

export const teachEntries: readonly (NavEntry & { readonly also?: readonly string[] })[] = [
  {
    title: 'Present a lesson',
    says: 'Step through a lesson with two keys, and read your notes in a second window.',
    hash: routes.lesson.hash({ lesson: EXAMPLE.lecture, present: 1 }),
    figure: toolFigures.lecture,
  },
  {
    title: 'Record a lecture',
    says: 'Add moments of your own runs as slides, and present them live.',
    hash: deckRoute.hash(),
    figure: toolFigures.run,
    also: ['deck', 'slides', 'notes'],
  },
  {
    title: 'Assign homework',
    says: 'Share a link, or upload a SCORM package that reports scores to your course site.',
    hash: routes.assign.hash(),
    figure: toolFigures.link,
    also: ['homework'],
  },
  {
    title: 'Grade submissions',
    says: 'The page replays each student’s moves and fills in your gradebook.',
    hash: '#/teach/grade',
    figure: toolFigures.grades,
  },
  {
    title: 'Write your own',
    says: 'Turn a run into a lesson or a challenge, or edit a built-in one.',
    hash: routes.write.hash(),
    figure: toolFigures.file,
  },
  {
    title: 'Generate exam questions',
    says: 'The answers come from real runs. Print the exam, or export it for Moodle or Canvas.',
    hash: '#/teach/quiz',
    figure: toolFigures.exam,
    also: ['make an exam', 'quiz'],
  },
  {
    title: 'Embed a run',
    says: 'Put a live run, a lesson or a lab on your slides or your website.',
    hash: '#/teach/embed',
    figure: toolFigures.site,
  },
];
