/** The branches of the open session as its file holds them. ../branches/restore.ts opens them again. */
import type { SavedBranch } from '../../core/scenario/types.ts';
import type { PageSession } from '../run/page-session.ts';
import { isSameRun, sessionFile } from '../run/session-data.ts';
import type { Branches, KeptBranch } from './branches.ts';

export function savedBranches({ all, current }: Branches): readonly SavedBranch[] {
  const open = current.run.session;
  return all
    .filter((branch) => branch === current || !isComparison(branch, open))
    .map((branch): SavedBranch => {
      const { id, from, forkedCursor, seen, run, past } = branch;
      const [first] = past;
      const isOther = from !== null && first !== undefined && !isSameRun(first.session, run.session);
      return {
        id,
        ...(from !== null && { from, cursor: forkedCursor }),
        ...(isOther && { title: first.act.first }),
        ...(branch !== current && { seen, run: differences(run.session, open) }),
      };
    });
}

/** True for a branch that only repeats the open one under another protocol. A link names it in `beside`. */
function isComparison({ plays }: KeptBranch, open: PageSession): boolean {
  return plays !== undefined && isSameRun(plays, open);
}

function differences(session: PageSession, open: PageSession): object {
  const { scenario, seed, commands, notes } = sessionFile(session).session;
  const isSame = isSameRun(session, open) && session.fromCatalogue === open.fromCatalogue;
  return {
    ...(!isSame && { scenario, seed }),
    commands,
    ...(notes && { notes }),
    ...(session.edition !== open.edition && { edition: session.edition }),
  };
}
