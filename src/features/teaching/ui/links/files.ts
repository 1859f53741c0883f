/** A submission that is picked or dropped is graded, as its link would be. */
import * as v from 'valibot';
import { readUserFile } from '../../../../app/controls/files/file-kind.ts';
import type { FileLinks } from '../../../../app/shell/bar/open-files.ts';

export const links: FileLinks = {
  async open(_page, file, tell) {
    const json = await readUserFile(file);
    if (json.kind !== 'session' || !v.is(v.object({ handIn: v.unknown() }), json.value)) return false;
    const { checkHandIn, hasTurns } = await import('../../../course/challenges/model/hand-in.ts');
    const { fitsIntoLink, handInHash } = await import('../../../course/challenges/model/hand-in-link.ts');
    const read = checkHandIn(json.value);
    // A hand-in from the sandbox is a session, and opens there.
    if (read.ok && !hasTurns(read)) return false;
    if (read.ok && fitsIntoLink(read.value)) location.assign(handInHash(read.value));
    else
      tell({ tone: 'problem', text: `${file.name} is a submission. Add it under Teach, Grade submissions.` });
    return true;
  },
};
