/** The calls that check a user's file without opening it, so that a refusal changes nothing on the page. */

import { getManifest } from '../../assembly/loaded.ts';
import { known } from '../../assembly/on-demand/known.ts';
import { loadRowParser } from '../../assembly/on-demand/load.ts';
import { parseRows } from '../../assembly/workload.ts';
import type { Declaration } from '../../core/kernel/operation.ts';
import { defineCall, type Problem } from '../open/call.ts';
import type { OpenSession } from '../open/open-session.ts';
import { loadRestart } from '../run/restart.ts';
import type { RestartWith, SessionSource } from '../run/sources.ts';
import { loadSession } from './load-session.ts';

export const fileService = (session: OpenSession) => ({
  /** The operations that rows may hold. */
  declaration: defineCall({ full: (): Declaration => known.application, local: 'same' }),
  /** Checks the rows against the open scenario, or against `fallback` if none is open yet. */
  checkRows: defineCall({
    async full(file: NonNullable<RestartWith['file']>, fallback: SessionSource): Promise<Problem | null> {
      await loadRowParser();
      const rows = parseRows({ ...file, application: known.application });
      if (!rows.ok) return { problem: rows.problem };
      const open = session.branches.all.length > 0 ? session.run.session : await loadSession(fallback);
      if ('problem' in open) return open;
      const { spec, title } = getManifest(open.scenario.protocol.id);
      if (spec?.values)
        return {
          problem: `the sandbox runs ${title}, which has no ledger, so choose another protocol first`,
        };
      const restarted = await loadRestart(open, { file }, []);
      if (!('problem' in restarted)) return null;
      return { problem: `the sandbox’s scenario cannot run these rows: ${restarted.problem}` };
    },
    local: 'same',
  }),
  checkSource: defineCall({ full: checkSource, local: 'same' }),
});

async function checkSource(source: SessionSource): Promise<Problem | null> {
  const read = await loadSession(source);
  if ('problem' in read) return read;
  const { branches: saved, ...opened } = read;
  if (saved === undefined) return null;
  const { readBranches } = await import('../branches/restore.ts');
  const branches = await readBranches(opened, saved);
  return 'problem' in branches ? branches : null;
}
