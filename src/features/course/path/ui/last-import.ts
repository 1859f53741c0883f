/**
 * Tells every tab that progress was imported. A game that is open, or waits for Back, must then be read
 * again, or its next move would overwrite the imported one.
 */
import { createSharedEntries } from './shared-entries.ts';

const imports = createSharedEntries<number>({ prefix: 'quorumscope.import.', parse: Number, print: String });

export function noteImport(): void {
  imports.save('last', Date.now());
}

/** The time of the last import; undefined if there was none. */
export function useLastImport(): number | undefined {
  return imports.useEntries(({ last }) => last);
}
