/** The links of Teach that carry compressed data. The build computes them (scripts/page/precomputed.mjs). */
import { NOWHERE, placeText } from '../../../../app/routes/place.ts';
import { EDITION } from '../../../../core/scenario/edition.ts';
import { encodeLink } from '../../../../core/scenario/links/encoding.ts';
import { type ClassPlan, READY_CLASSES } from '../../path/model/ready-class.ts';
import { EXAMPLE } from '../model/example.ts';

const session = { scenario: EXAMPLE.scenario, edition: EDITION, commands: [], notes: EXAMPLE.notes };
const place = placeText({ ...NOWHERE, at: EXAMPLE.at });

export const notesHash = `#${encodeLink({ version: 1, session })}?${place}`;

/** Each has its parts as a course in a link, so that Next follows its timetable. */
export const readyClasses = READY_CLASSES.map((plan) => ({
  ...plan,
  file: encodeLink(writeCourse(plan)) ?? undefined,
}));

function writeCourse({ title, parts }: ClassPlan): string {
  return [
    `# ${title}`,
    'says: These are the parts of the class.',
    ...parts.map(({ kind, id }) => `=== ${kind}: ${id}`),
  ].join('\n');
}
