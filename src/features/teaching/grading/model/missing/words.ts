/** The sentences about students who must not get 0. The page and the command line share them. */
import { groupBy } from '../../../../../core/kernel/maps/group-by.ts';
import type { Student } from '../class/class-list.ts';
import { listSome } from '../names.ts';
import type { Doubt } from './doubts.ts';

const MAX_QUOTED = 100;

function quote(text: string): string {
  const trimmed = text.replace(/( -)+$/, '');
  return `“${trimmed.length > MAX_QUOTED ? `${trimmed.slice(0, MAX_QUOTED)}…` : trimmed}”`;
}

/** A clause that can follow "because". */
export function describeDoubt(doubt: Doubt): string {
  switch (doubt.kind) {
    case 'open':
      return 'a submission needs a look';
    case 'not found':
      return 'your download lacks work that the worksheet lists';
    case 'no link':
      return 'the link of the assignment is missing';
    case 'whole class':
      return 'your download has nobody’s work for this assignment';
    case 'group work':
      return `${quote(doubt.sign)} looks like group work`;
    case 'partner':
      return `${quote(doubt.sign)} may be work with a partner`;
    case 'whole group':
      return `your download has nobody from ${quote(doubt.sign)}`;
    case 'other group':
      return `your download seems to cover only some groups, such as ${quote(doubt.sign)}`;
    case 'note':
      return `the class list says ${quote(doubt.sign)}`;
  }
}

/** One sentence for each kind of doubt. The table has the reason for each student. */
export function warnAboutDoubts(all: readonly { student: Student; doubt: Doubt }[]): readonly string[] {
  return [...groupBy(all, ({ doubt }) => doubt.kind).values()].map((group) => {
    const names = listSome(group.map(({ student }) => student.name));
    const reason = describeDoubt(group[0].doubt);
    const isShared = group.every(({ doubt }) => describeDoubt(doubt) === reason);
    const cause = isShared ? `, because ${reason}` : `. For ${group[0].student.name}, for example, ${reason}`;
    return `There is no new grade for ${names}${cause}.`;
  });
}
