/** What the screen "Embed a run" makes of a pasted link. */

import { isMailed } from '../../../../app/routes/features.ts';
import { linkForSharing } from '../../../../app/routes/for-sharing.ts';
import { screenForHash } from '../../../../app/routes/screens.ts';
import { repairHash, unescapeLink } from '../../../../core/scenario/links/repair.ts';
import { accept, type Checked, refuse } from '../../../../core/scenario/problem.ts';
import { textInLink } from '../../../course/path/model/file-link.ts';
import { NO_EMBED } from '../../../deck/ui/route.ts';

/** Only the hash is taken, so the preview never loads another site. It holds no notes or answers. */
export function readEmbeddedHash(pasted: string): Checked<string> {
  const [given] = /#.+/.exec(pasted.trim()) ?? [];
  if (given === undefined)
    return refuse('expected a link that contains “#”. You can copy one from “Share” in the menu');
  const hash = repairHash(given, isMailed);
  if (screenForHash(hash) === 'deck') return refuse(NO_EMBED);
  if (/[?&;]key=/.test(unescapeLink(hash)))
    return refuse('expected the students’ link, found the teacher’s link, which shows the answers');
  // The notes cannot be removed from a file that cannot be read.
  const file = /[?&;]file=/.test(hash) ? textInLink(hash) : null;
  return file?.ok === false ? file : accept(linkForSharing(hash));
}
