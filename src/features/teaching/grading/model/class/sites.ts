/** The export of each course site's gradebook: how to recognise it, and which rows are students. */
import type { TextRow } from '../../../../../core/scenario/formats/text-table.ts';
import type { CourseSiteName } from '../sources/sender.ts';
import { exactKey } from './spelling.ts';

const SIGNS: readonly (readonly [CourseSiteName, RegExp])[] = [
  ['Canvas', /^(Student|LastName\|FirstName)\|ID\|(.*\|)?Section(\||$)|SIS (User|Login) ID/i],
  ['Canvas', /^(?=(.*\|)?ID(\||$))(?=.*\bSection\b).*\bCurrent Score\b/i],
  ['Brightspace', /OrgDefinedId|End-of-Line Indicator/i],
  ['Moodle', /Last downloaded from this course/i],
  ['Moodle', /^First name\|(Surname|Last name)\|.*Email address/i],
  ['Blackboard', /^Last Name\|First Name\|Username|\[Total Pts/i],
];

export function detectSite(header: readonly string[], firstRow: readonly string[]): CourseSiteName | null {
  const line = header.join('|');
  // In any language, Moodle ends with a grade's display type in brackets and the Unix time of the download.
  const endsLikeMoodle = /[)）]$/.test(header.at(-2) ?? '') && /^1\d{9}$/.test(firstRow.at(-1) ?? '');
  return SIGNS.find(([, sign]) => sign.test(line))?.[0] ?? (endsLikeMoodle ? 'Moodle' : null);
}

/** Canvas has rows such as "Points Possible" above its students. In any language, they have no id. */
export function withoutSiteRows(
  site: CourseSiteName | null,
  header: readonly string[],
  body: readonly TextRow[],
): readonly TextRow[] {
  const at = site === 'Canvas' ? header.map(exactKey).indexOf('id') : -1;
  const first = body.findIndex(({ cells }) => cells[at]);
  return body.slice(Math.max(0, first));
}
