/** Downloads the open session as a file that the page and the command line can run. */
import type { SessionFile } from '../../core/scenario/types.ts';
import type { RunInfo } from '../../session/open/run-info.ts';
import { toSessionFile } from '../routes/session-link.ts';
import { download, fileName } from '../widgets/download.ts';

export function saveSession(info: RunInfo, file: SessionFile = toSessionFile(info)): void {
  const name = fileName(info.scenario.id, `seed ${info.seed}`);
  download(`${name}.json`, `${JSON.stringify(file, null, 2)}\n`, 'application/json');
}
