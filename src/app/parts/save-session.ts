/** Downloads a session as a file that the page and the command line can run. */
import type { SessionFile } from '../../core/scenario/types.ts';
import { download, fileName } from '../widgets/download.ts';

interface NamedRun {
  readonly scenario: { readonly id: string };
  readonly seed: number;
}

/** @param cursor the moment at which the page opens the file */
export function saveSession({ scenario, seed }: NamedRun, cursor: number, file: SessionFile): void {
  const name = fileName(scenario.id, `seed ${seed}`);
  const saved = { ...file, session: { ...file.session, cursor } };
  download(`${name}.json`, `${JSON.stringify(saved, null, 2)}\n`, 'application/json');
}
