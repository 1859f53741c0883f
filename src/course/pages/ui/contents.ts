/** The links of Teach that carry compressed data. The build computes them (scripts/page/precomputed.mjs). */
import { NOWHERE, placeText } from '../../../app/routes/place.ts';
import { EDITION } from '../../../core/scenario/edition.ts';
import { encodeLink } from '../../../core/scenario/links/encoding.ts';
import { CLASS_PARTS, HOMEWORK } from '../../path/model/ready-class.ts';
import { EXAMPLE } from '../model/example.ts';

const session = { scenario: EXAMPLE.scenario, edition: EDITION, commands: [], notes: EXAMPLE.notes };
const place = placeText({ ...NOWHERE, at: EXAMPLE.at, panels: ['feed'], tab: 'notes' });

export const notesHash = `#${encodeLink({ version: 1, session })}?${place}`;

const course = [
  '# Byzantine fault tolerance',
  'says: These are the parts of the class. The last challenge is the homework.',
  ...CLASS_PARTS.map(({ kind, id }) => `=== ${kind}: ${id}`),
  `=== challenge: ${HOMEWORK.id}`,
];

/** The ready class as a course, so that Next follows its timetable. */
export const classFile = encodeLink(course.join('\n')) ?? undefined;
